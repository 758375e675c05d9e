/**
 * What a request's OBProxy still needs. The OBProxy `odp` has two servers and serves `payments`, which migrates from
 * OCP hz to OCP sh. It has at most one of these follow-ups:
 *
 * - `obproxy-requested`: Moveout has asked a user to move it out, and has not seen that happen.
 * - `obproxy-left-behind`: the source still has it, although its cluster has left.
 * - `obproxy-out`: no OCP lists it, which is expected for now.
 * - `obproxy-unmanaged`: no OCP lists it, and the request has stalled or ended. Only this one pages.
 * - `obproxy-mismatch`: an OCP lists it, but no single OCP runs all of its servers and has all of its clusters.
 *
 * A check can find it `PROXY_IN_SOURCE`, `PROXY_IN_NO_OCP` or `PROXY_BACK_IN_SOURCE`, each with `payments` in hz, or
 * `PROXY_IN_TARGET`, where sh runs both servers and has `payments`. Without a check, it counts as in the source.
 * `MOVE_OUT_REQUESTED` is the event with which Moveout asks for its move-out.
 */
import { describe, expect, it } from 'vitest';
import type { ProxyCheck, ProxySpec } from '../../../../src/domain/cluster/proxy.ts';
import type { RequestSpec } from '../../../../src/domain/events/events.ts';
import type { FollowUpKind } from '../../../../src/domain/events/follow-up-ref.ts';
import { listFollowUps, listProxiedClusters } from '../../../../src/domain/follow-up/open-follow-ups.ts';
import { listClustersInSource } from '../../../../src/domain/follow-up/proxy-follow-ups.ts';
import { listUnapprovedResults } from '../../../../src/domain/request/unapproved-results.ts';
import {
  listServersIn,
  MOVE_OUT_REQUESTED,
  PROXY,
  PROXY_BACK_IN_SOURCE,
  PROXY_IN_NO_OCP,
  PROXY_IN_SOURCE,
  PROXY_IN_TARGET,
} from '../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import { GRACE, PAYMENTS, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

/** A cluster that is not part of the request. */
const OUTSIDER = 'search:1006';
const SHARED_PROXY: ProxySpec = { ...PROXY, serves: [PAYMENTS, OUTSIDER] };

function approveWithProxy(spec: Partial<RequestSpec> = {}): RequestBuilder {
  return buildRequest({ proxies: [PROXY], ...spec }).approve();
}

function seeProxy(builder: RequestBuilder, check: ProxyCheck, proxy = PROXY.name): RequestBuilder {
  return builder.recordLifecycle({ type: 'proxy-checked', proxy, check });
}

function closeFollowUp(builder: RequestBuilder, kind: FollowUpKind, proxy = PROXY.name): RequestBuilder {
  const followUps = [{ kind, proxy }];
  return builder.recordLifecycle({ type: 'follow-ups-closed', followUps, reason: 'Agreed' }, GRACE);
}

/** Checks the OBProxy's follow-up, and that it pages only if it is `obproxy-unmanaged`. */
function expectFollowUp({ request }: RequestBuilder, expected: FollowUpKind | undefined): void {
  const followUp = listFollowUps(request).find(({ proxy }) => proxy === PROXY.name);
  const isPaging = listUnapprovedResults(request).some(({ proxy }) => proxy === PROXY.name);

  expect({ kind: followUp?.kind, isPaging }).toEqual({
    kind: expected,
    isPaging: expected === 'obproxy-unmanaged',
  });
}

describe('an OBProxy that the source lists', () => {
  it('needs nothing before its first check, while nothing has moved', () => {
    expectFollowUp(approveWithProxy(), undefined);
  });

  it('needs nothing if the request is canceled before Moveout has asked for its move-out', () => {
    expectFollowUp(seeProxy(approveWithProxy(), PROXY_IN_SOURCE).cancel(), undefined);
  });

  it('is left behind as soon as its cluster has moved out', () => {
    expectFollowUp(approveWithProxy().moveOut(), 'obproxy-left-behind');
  });

  it('is still left behind after its cluster has been migrated', () => {
    const builder = approveWithProxy().moveOut().takeOver().end('migrated');

    expectFollowUp(seeProxy(builder, PROXY_IN_SOURCE), 'obproxy-left-behind');
  });

  it('is left behind if a check finds its cluster in the target after a handed-off move-out', () => {
    const builder = approveWithProxy().startTask('move-out').end('handed-off');

    expectFollowUp(builder.check({ ocps: ['sh'] }), 'obproxy-left-behind');
  });

  it('needs nothing once a rollback has returned its cluster', () => {
    expectFollowUp(approveWithProxy().moveOut().end('rolled-back'), undefined);
  });

  it('needs nothing once a check finds its cluster back in the source after a hand-off', () => {
    const builder = approveWithProxy().moveOut().end('handed-off');

    expectFollowUp(builder.check({ ocps: ['hz'] }), undefined);
  });

  it('stays requested after a cancellation, because a user may still move it out as asked', () => {
    const builder = approveWithProxy().record(MOVE_OUT_REQUESTED).cancel();

    expectFollowUp(seeProxy(builder, PROXY_IN_SOURCE), 'obproxy-requested');
  });

  it('stays requested if it reappears while Moveout still waits, because one list may have been wrong', () => {
    const builder = approveWithProxy().record(MOVE_OUT_REQUESTED);
    seeProxy(builder, PROXY_IN_NO_OCP);
    seeProxy(builder, PROXY_BACK_IN_SOURCE);

    expectFollowUp(builder.cancel(), 'obproxy-requested');
  });

  it('is done if it has moved out, and is back with its cluster after a cancellation', () => {
    const builder = approveWithProxy().record(MOVE_OUT_REQUESTED);
    seeProxy(builder, PROXY_IN_NO_OCP).cancel();

    expectFollowUp(seeProxy(builder, PROXY_BACK_IN_SOURCE), undefined);
  });

  it('is done once a user confirms that it has stayed, despite the request to move it out', () => {
    const builder = approveWithProxy().record(MOVE_OUT_REQUESTED).cancel();

    expectFollowUp(closeFollowUp(builder, 'obproxy-requested'), undefined);
  });

  it('is requested again if Moveout asks anew after Resume, although a user had closed that follow-up', () => {
    const builder = approveWithProxy().record(MOVE_OUT_REQUESTED).pause();
    closeFollowUp(builder, 'obproxy-requested');

    expectFollowUp(builder.resume().record(MOVE_OUT_REQUESTED), 'obproxy-requested');
  });

  it('is a mismatch if the target lists its servers too', () => {
    const servers = [...listServersIn('hz'), ...listServersIn('sh')];

    expectFollowUp(seeProxy(approveWithProxy(), { ...PROXY_IN_SOURCE, servers }), 'obproxy-mismatch');
  });
});

describe('an OBProxy that no OCP lists', () => {
  const moveProxyOut = (spec?: Partial<RequestSpec>) => seeProxy(approveWithProxy(spec), PROXY_IN_NO_OCP);

  it('does not page while its cluster is on its way', () => {
    expectFollowUp(moveProxyOut().moveOut(), 'obproxy-out');
  });

  it('does not page between two migrations', () => {
    expectFollowUp(moveProxyOut(TWO_MIGRATIONS).migrate(), 'obproxy-out');
  });

  it('does not page during a pause, while a migration is ready to start', () => {
    expectFollowUp(moveProxyOut().pause(), 'obproxy-out');
  });

  it('does not page after a request without a target, because an OCP that Moveout cannot see may have it', () => {
    expectFollowUp(moveProxyOut({ target: undefined }).cancel(), 'obproxy-out');
  });

  it('pages while a migration is stalled, even if another one waits', () => {
    expectFollowUp(moveProxyOut(TWO_MIGRATIONS).moveOut().stall({ reason: 'rejected' }), 'obproxy-unmanaged');
  });

  // The request has only this one, so it cannot go on, as in a stall.
  it('pages if every migration is blocked', () => {
    expectFollowUp(moveProxyOut().stall({ reason: 'blocked' }), 'obproxy-unmanaged');
  });

  it('pages after the last migration', () => {
    expectFollowUp(moveProxyOut().migrate(), 'obproxy-unmanaged');
  });

  it('pages after a cancellation, even if a user had confirmed that it stayed in the source', () => {
    const builder = approveWithProxy().record(MOVE_OUT_REQUESTED).cancel();
    closeFollowUp(builder, 'obproxy-requested');

    expectFollowUp(seeProxy(builder, PROXY_IN_NO_OCP), 'obproxy-unmanaged');
  });

  it('stops paging once a user closes its follow-up', () => {
    expectFollowUp(closeFollowUp(moveProxyOut().cancel(), 'obproxy-unmanaged'), undefined);
  });
});

describe('an OBProxy that another OCP lists', () => {
  const AHEAD_OF_OUTSIDER: ProxyCheck = {
    ...PROXY_IN_TARGET,
    clusters: [
      { ocp: 'sh', key: PAYMENTS },
      { ocp: 'hz', key: OUTSIDER },
    ],
  };

  it('is done once the OCP that has its cluster runs all of its servers', () => {
    expectFollowUp(seeProxy(approveWithProxy().migrate(), PROXY_IN_TARGET), undefined);
  });

  it('is a mismatch while one of its two servers is missing', () => {
    const servers = listServersIn('sh').slice(1);

    expectFollowUp(seeProxy(approveWithProxy(), { ...PROXY_IN_TARGET, servers }), 'obproxy-mismatch');
  });

  it('is a mismatch while its servers are listed but do not run', () => {
    const servers = listServersIn('sh', 'UNAVAILABLE');

    expectFollowUp(seeProxy(approveWithProxy(), { ...PROXY_IN_TARGET, servers }), 'obproxy-mismatch');
  });

  it('is a mismatch if its servers run in a third OCP, while the target has its cluster', () => {
    const servers = listServersIn('bj');

    expectFollowUp(seeProxy(approveWithProxy(), { ...PROXY_IN_TARGET, servers }), 'obproxy-mismatch');
  });

  it('is a mismatch while its requested cluster is in no OCP', () => {
    expectFollowUp(seeProxy(approveWithProxy(), { ...PROXY_IN_TARGET, clusters: [] }), 'obproxy-mismatch');
  });

  it('is a mismatch while the source still has a cluster that it serves, even one outside the request', () => {
    const builder = approveWithProxy({ proxies: [SHARED_PROXY] });

    expectFollowUp(seeProxy(builder, AHEAD_OF_OUTSIDER), 'obproxy-mismatch');
  });

  it('is done although the source still has a metadata cluster that it serves, because that never moves', () => {
    const builder = approveWithProxy({ proxies: [{ ...SHARED_PROXY, metadataClusters: [OUTSIDER] }] });

    expectFollowUp(seeProxy(builder, AHEAD_OF_OUTSIDER), undefined);
  });

  it('is done although no OCP lists its cluster outside the request, which may have been deleted', () => {
    const builder = approveWithProxy({ proxies: [SHARED_PROXY] });

    expectFollowUp(
      seeProxy(builder, { ...PROXY_IN_TARGET, clusters: [{ ocp: 'sh', key: PAYMENTS }] }),
      undefined,
    );
  });
});

describe('two OBProxies, one for each cluster of a request,', () => {
  const LOYALTY_PROXY: ProxySpec = {
    ...PROXY,
    name: 'odp-loyalty',
    servers: [{ ip: '10.0.8.1', sqlPort: 2883 }],
    serves: ['loyalty:1001'],
    requestedClusters: ['loyalty:1001'],
  };
  const approveWithBoth = () => approveWithProxy({ ...TWO_MIGRATIONS, proxies: [PROXY, LOYALTY_PROXY] });

  // Only the second migration's cluster, `loyalty`, has moved out.
  it('are left behind only where their own cluster has left', () => {
    const { request } = approveWithBoth().nextMigration().moveOut();

    expect(listFollowUps(request)).toEqual([{ kind: 'obproxy-left-behind', proxy: 'odp-loyalty', ocps: [] }]);
  });

  // `odp` has no check, so it is only requested, which is less urgent.
  it('each get the follow-up of their own check', () => {
    const builder = approveWithBoth().record({ ...MOVE_OUT_REQUESTED, proxies: ['odp', 'odp-loyalty'] });

    seeProxy(builder, PROXY_IN_NO_OCP, 'odp-loyalty');

    expect(listFollowUps(builder.request)).toEqual([
      { kind: 'obproxy-out', proxy: 'odp-loyalty', ocps: [] },
      { kind: 'obproxy-requested', proxy: 'odp', ocps: [] },
    ]);
  });

  it("keep one's follow-up open when a user closes the same kind for the other", () => {
    const builder = approveWithBoth().record({ ...MOVE_OUT_REQUESTED, proxies: ['odp', 'odp-loyalty'] });

    closeFollowUp(builder, 'obproxy-requested', 'odp');

    expect(listFollowUps(builder.request)).toEqual([
      { kind: 'obproxy-requested', proxy: 'odp-loyalty', ocps: [] },
    ]);
  });
});

describe('the clusters of an OBProxy', () => {
  it('are no longer named as in the source once they have moved out, even if its last check is older', () => {
    const clusters = [PAYMENTS, OUTSIDER].map((key) => ({ ocp: 'hz', key }));
    const builder = seeProxy(approveWithProxy({ proxies: [SHARED_PROXY] }), { ...PROXY_IN_SOURCE, clusters });

    builder.moveOut();

    expect(listClustersInSource(builder.request, SHARED_PROXY)).toEqual([OUTSIDER]);
  });

  it('all count as using an OBProxy while it is out, because the source no longer shows those links', () => {
    const { request } = seeProxy(approveWithProxy({ proxies: [SHARED_PROXY] }), PROXY_IN_NO_OCP);

    expect(listProxiedClusters(request)).toEqual([PAYMENTS, OUTSIDER]);
  });

  it('are no longer remembered as using an OBProxy once its takeover has closed its follow-up', () => {
    const { request } = seeProxy(approveWithProxy({ proxies: [SHARED_PROXY] }), PROXY_IN_TARGET);

    expect(listProxiedClusters(request)).toEqual([]);
  });
});
