/** Which credential imports a request has, and who may resolve them. */
import { expect, it } from 'vitest';
import {
  decideImportAction,
  listCredentialImports,
} from '../../../src/domain/follow-up/credential-import.ts';
import type { EventBody, MigrationEvent } from '../../../src/domain/request/events.ts';
import {
  buildRequest,
  GRACE,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  PAYMENTS,
  TAKEOVER_EVENTS,
  TWO_MIGRATIONS,
} from '../../fixtures/requests.ts';

const APPROVED: EventBody = { type: 'approved' };
const MIGRATED: MigrationEvent = { type: 'ended', outcome: 'migrated' };
const ROLLED_BACK: MigrationEvent = { type: 'ended', outcome: 'rolled-back' };
const HANDED_OFF: MigrationEvent = { type: 'ended', outcome: 'handed-off' };
const FIRST_MIGRATED = [APPROVED, ...inFirstMigration(...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, MIGRATED)];
const SECOND_MIGRATED: EventBody = { ...MIGRATED, migration: 1 };
const RESOLVED: EventBody = {
  type: 'credential-import-resolved',
  ocp: 'sh',
  clusters: [PAYMENTS],
  resolution: 'done',
};
const CLICK = { requestId: 'MO-7K3F2A', ocp: 'sh', versionToken: '1', resolution: 'done' } as const;
const OPERATOR = { id: GRACE, isAdmin: false };

it.each<[string, MigrationEvent[], string[]]>([
  ['is still running', [...MOVE_OUT_EVENTS], []],
  ['succeeded', [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, MIGRATED], ['sh']],
  ['was rolled back after the move-out', [...MOVE_OUT_EVENTS, ROLLED_BACK], ['hz']],
  ['was rolled back before the cluster left', [...MOVE_OUT_EVENTS.slice(0, 2), ROLLED_BACK], []],
  ['only moved the cluster out', [...MOVE_OUT_EVENTS, { type: 'ended', outcome: 'moved-out' }], []],
  ['was handed off in the source', [...MOVE_OUT_EVENTS.slice(0, 2), HANDED_OFF], []],
  ['was handed off after the takeover', [...MOVE_OUT_EVENTS, ...TAKEOVER_EVENTS, HANDED_OFF], ['sh']],
])('lists the OCPs that need credentials if the migration %s', (_, events, ocps) => {
  const request = buildRequest([APPROVED, ...inFirstMigration(...events)]);
  expect(listCredentialImports(request).map(({ ocp }) => ocp)).toEqual(ocps);
});

it('has an import without files if the credentials were exported in the console', () => {
  const request = buildRequest(FIRST_MIGRATED, { exportedInConsole: true });
  expect(listCredentialImports(request)).toMatchObject([{ ocp: 'sh', files: [], isExportedInConsole: true }]);
});

it('opens again for the clusters that arrive after it was marked as done', () => {
  const events = [...FIRST_MIGRATED, RESOLVED];
  expect(listCredentialImports(buildRequest(events, TWO_MIGRATIONS))).toEqual([]);
  expect(listCredentialImports(buildRequest([...events, SECOND_MIGRATED], TWO_MIGRATIONS))).toMatchObject([
    { clusters: [{ name: 'loyalty' }] },
  ]);
});

it('resolves exactly the clusters that the user was shown', () => {
  const decide = (...events: EventBody[]) =>
    decideImportAction(buildRequest([...FIRST_MIGRATED, ...events], TWO_MIGRATIONS), CLICK, OPERATOR);
  expect(decide()).toMatchObject({ event: RESOLVED });
  expect(decide(RESOLVED)).toEqual({ denial: 'already-resolved' });
  expect(decide(SECOND_MIGRATED)).toEqual({ denial: 'more-clusters-arrived' });
  expect(decide(RESOLVED, SECOND_MIGRATED)).toEqual({ denial: 'more-clusters-arrived' });
});

it('denies a user who is not an operator', () => {
  const outsider = { ...OPERATOR, notApprover: 'not-in-channel', notRequester: 'not-in-channel' } as const;
  expect(decideImportAction(buildRequest(FIRST_MIGRATED), CLICK, outsider)).toEqual({
    denial: 'not-in-channel',
  });
});
