/** When the follow-up of an OBProxy opens, when it is due, and what it affects. */
import { describe, expect, it } from 'vitest';
import { isDue } from '../../../../src/domain/follow-up/follow-up.ts';
import { listFollowUps, listProxiedClusters } from '../../../../src/domain/follow-up/open-follow-ups.ts';
import { listUnapprovedResults } from '../../../../src/domain/request/unapproved-results.ts';
import { LOYALTY_PROXY, MOVE_OUT_REQUESTED, PROXY, TWO_PROXIES } from '../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { GRACE, LOYALTY, PAYMENTS } from '../../../support/domain/requests.ts';

const approveBoth = () => buildRequest(TWO_PROXIES).approve();

function describeFollowUps({ request }: RequestBuilder): string[] {
  return listFollowUps(request)
    .filter(({ kind }) => kind === 'obproxy-move')
    .map((followUp) => `${followUp.proxy} ${isDue(followUp) ? 'is due' : 'waits'}`);
}

function closeFollowUp(builder: RequestBuilder, proxy: string): RequestBuilder {
  return builder.recordLifecycle(
    { type: 'follow-ups-closed', followUps: [{ kind: 'obproxy-move', proxy }], reason: '' },
    GRACE,
  );
}

describe("an OBProxy's follow-up", () => {
  it.each<{ title: string; history: RequestBuilder; expected: string[] }>([
    { title: 'does not open with the approval', history: approveBoth(), expected: [] },
    {
      title: 'does not open if the request is canceled before anything has moved',
      history: approveBoth().cancel(),
      expected: [],
    },
    {
      title: 'opens when Moveout asks for the move-out',
      history: approveBoth().record(MOVE_OUT_REQUESTED),
      expected: ['odp waits'],
    },
    {
      title: 'opens when Moveout finds the OBProxy gone',
      history: approveBoth().record({ type: 'proxies-found-gone', proxies: ['odp'] }),
      expected: ['odp waits'],
    },
    {
      title: 'opens when its own cluster leaves',
      history: approveBoth().nextMigration().moveOut(),
      expected: ['loyalty-proxy waits'],
    },
    {
      title: 'opens when a check finds that its cluster has left after a hand-off',
      history: approveBoth().startTask('move-out').end('handed-off').check(),
      expected: ['odp is due'],
    },
    {
      title: 'is not due during a stall',
      history: approveBoth().moveOut().stall({ reason: 'rejected' }),
      expected: ['odp waits'],
    },
    {
      title: 'is not due during a pause',
      history: approveBoth().record(MOVE_OUT_REQUESTED).pause(),
      expected: ['odp waits'],
    },
    {
      title: 'is due once its own migration has ended',
      history: approveBoth().migrate().nextMigration().moveOut(),
      expected: ['odp is due', 'loyalty-proxy waits'],
    },
    {
      title: 'is due after a cancellation, because a user may have moved it out as asked',
      history: approveBoth().record(MOVE_OUT_REQUESTED).cancel(),
      expected: ['odp is due'],
    },
    {
      title: 'is due after a rollback',
      history: approveBoth().moveOut().end('rolled-back'),
      expected: ['odp is due'],
    },
  ])('$title', ({ history, expected }) => {
    expect(describeFollowUps(history)).toEqual(expected);
  });

  it('waits for the last of its migrations', () => {
    const shared = { ...LOYALTY_PROXY, requestedClusters: [PAYMENTS, LOYALTY] };
    const builder = buildRequest({ ...TWO_PROXIES, proxies: [PROXY, shared] }).approve();

    expect(describeFollowUps(builder.migrate())).toEqual(['odp is due', 'loyalty-proxy waits']);
  });

  it("stays open when a user closes another OBProxy's", () => {
    const builder = closeFollowUp(approveBoth().migrateRest(), 'odp');

    expect(describeFollowUps(builder)).toEqual(['loyalty-proxy is due']);
  });

  it('reopens if Moveout asks for the move-out again, for a later migration of its group', () => {
    const builder = closeFollowUp(approveBoth().migrate(), 'odp').nextMigration();

    expect(describeFollowUps(builder.record(MOVE_OUT_REQUESTED))).toEqual(['odp is due']);
  });

  it('stays closed after a later check of its cluster', () => {
    expect(describeFollowUps(closeFollowUp(approveBoth().migrate(), 'odp').recheck())).toEqual([]);
  });

  it.each<{ title: string; history: RequestBuilder }>([
    { title: 'during a stall', history: approveBoth().moveOut().stall({ reason: 'rejected' }) },
    { title: 'after a cancellation', history: approveBoth().record(MOVE_OUT_REQUESTED).cancel() },
    { title: 'after the last migration', history: approveBoth().migrateRest() },
  ])('does not page $title', ({ history }) => {
    expect(listUnapprovedResults(history.request)).toEqual([]);
  });

  it('makes all of its clusters count as using an OBProxy until it is closed, even one outside the request', () => {
    const shared = { ...PROXY, serves: [PAYMENTS, 'search:1006'] };
    const builder = buildRequest({ ...TWO_PROXIES, proxies: [shared, LOYALTY_PROXY] })
      .approve()
      .migrateRest();

    expect(listProxiedClusters(builder.request)).toEqual([PAYMENTS, 'search:1006', LOYALTY]);
    expect(listProxiedClusters(closeFollowUp(builder, 'odp').request)).toEqual([LOYALTY]);
  });
});
