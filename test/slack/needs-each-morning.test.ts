/** What the thread says at nine in the morning, and until when. */
import { expect, it } from 'vitest';
import type { KeptCluster } from '../../src/request/cluster-record.ts';
import { type Need, needsOf } from '../../src/request/needs.ts';
import type { CheckedCluster } from '../../src/run/check-needs.ts';
import { morningAfter } from '../../src/slack/thread/needs-each-morning.ts';
import { ADA, first, GRACE, KEPT, LEAVES, requestAfter, TIMES } from '../support/example-request.ts';

const REQUEST = requestAfter([
  { type: 'approved' },
  ...first(...LEAVES, { type: 'ended', outcome: 'moved-out' }),
]);
const LEFT: KeptCluster = { ...KEPT, locations: { hz: false }, leftAt: REQUEST.endedAt };
const ALONE: Need = { kind: 'unmanaged' };

/** `days` after the end, at a quarter past nine. */
function said(
  days: number,
  change: Partial<KeptCluster> | undefined,
  needs: readonly Need[] = [],
  isUnconfirmed = false,
) {
  const now = new Date(`2026-11-${String(2 + days).padStart(2, '0')}T09:15:00Z`);
  const checked: CheckedCluster[] =
    change === undefined ? [] : [{ kept: { ...LEFT, ...change }, needs, at: now, isUnconfirmed }];
  return morningAfter(REQUEST, REQUEST.endedAt ?? '', { now, times: TIMES, checked }, ['U0ADMIN']);
}

it.each<[string, ReturnType<typeof said>, unknown]>([
  ['on the same day', said(0, {}, [ALONE]), undefined],
  [
    'what is missing',
    said(1, {}, [ALONE]),
    { isLast: false, text: expect.stringMatching(`^<@${ADA}> <@${GRACE}> <@U0ADMIN>\n⚠`) },
  ],
  ['for a week', said(7, {}, [ALONE]), { isLast: false, text: expect.any(String) }],
  ['and no longer', said(9, {}, [ALONE]), { isLast: false, text: undefined }],
  ['that all is well', said(1, {}), { isLast: true, text: expect.stringMatching(/^✅/) }],
  ['nothing before the second look, if a list has just changed', said(1, {}, [], true), undefined],
  ['nothing when another OCP has it', said(1, { externalOcp: { ocp: 'ocp-bj', by: ADA } }), { isLast: true }],
  [
    'nothing while people still move it',
    said(1, { handoff: { by: ADA }, locations: { hz: true } }),
    { isLast: false },
  ],
  ['nothing when another request has moved it since', said(1, { request: 'MO-BBBBBB' }), { isLast: true }],
  ['nothing of what it does not know', said(1, undefined), { isLast: true }],
])('says %s', (_, morning, expected) => {
  expect(morning).toEqual(expected);
});

it('the record of the example needs an OCP', () => {
  expect(needsOf(LEFT, { ocps: [], isCertain: true, backups: new Map() })).toEqual([ALONE]);
});
