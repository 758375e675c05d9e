/** Two requests have migrated clusters to OCP sh: one `payments` and `loyalty`, and the other `cards`. */
import { mapValues } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import type { ClusterSpec } from '../../../../src/domain/cluster/cluster-spec.ts';
import {
  checkFollowUps,
  getRecheckDelayMs,
  isAwaitingSecondRead,
} from '../../../../src/engine/follow-up/follow-up-checker.ts';
import { requireRequest } from '../../../../src/engine/request/request-lookup.ts';
import { createIdleEngine } from '../../../support/app/idle-engine.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildRequest, type RequestBuilder } from '../../../support/domain/request-builder.ts';
import {
  atMinute,
  buildClusterWithOwnHost,
  CARDS,
  LOYALTY,
  PAYMENTS,
  TWO_MIGRATIONS,
} from '../../../support/domain/requests.ts';

function toTargetEntry({ id, name, obClusterId, hostsToDelete }: ClusterSpec) {
  const addresses = hostsToDelete.map(({ address }) => address);
  return { ...ORDERS_CLUSTER, ocp: 'sh', id, name, obClusterId, addresses };
}

/** Returns a function that checks both requests while sh lists the given clusters, and describes each request. */
async function createChecker(migrate = (builder: RequestBuilder) => builder.migrate()) {
  const first = buildRequest(TWO_MIGRATIONS).approve();
  const second = buildRequest(
    { migrations: [[buildClusterWithOwnHost(3, 'cards')]] },
    { id: 'MO-000000' },
  ).approve();
  migrate(first);
  migrate(first.nextMigration());
  migrate(second);

  const { engine, monotonicClock, hz, sh } = await createIdleEngine(second, [first]);
  const entries = [first, second].flatMap(({ spec }) => spec.migrations.flat()).map(toTargetEntry);
  hz.listClusters = async () => [ORDERS_CLUSTER];
  sh.listHosts = async () => [];

  async function describeRequest({ id }: RequestBuilder) {
    const request = await requireRequest(engine, id);
    return {
      locations: mapValues(request.checks, (check) => check?.ocps),
      isWaiting: isAwaitingSecondRead(engine, id),
      recheckDelayMs: getRecheckDelayMs(engine, request),
    };
  }

  return async ({ minute, listed }: { minute: number; listed: readonly string[] }) => {
    monotonicClock.now = () => atMinute(minute);
    sh.listClusters = async () => entries.filter((entry) => listed.includes(getClusterKey(entry)));
    await checkFollowUps(engine);
    return Promise.all([first, second].map(describeRequest));
  };
}

describe('the follow-up checks of two requests', () => {
  it("store a cluster's first result only in its own request", async () => {
    const check = await createChecker((builder) => builder.moveOut().takeOver().end('migrated'));

    const results = await check({ minute: 0, listed: [PAYMENTS, LOYALTY, CARDS] });

    expect(results.map(({ locations }) => locations)).toEqual([
      { [PAYMENTS]: ['sh'], [LOYALTY]: ['sh'] },
      { [CARDS]: ['sh'] },
    ]);
  });

  it('await a second read only for the request whose cluster has vanished', async () => {
    const check = await createChecker();

    expect(await check({ minute: 0, listed: [PAYMENTS, CARDS] })).toMatchObject([
      { isWaiting: true, recheckDelayMs: 60_000 },
      { isWaiting: false, recheckDelayMs: undefined },
    ]);
  });

  it('confirm the loss of each cluster a minute after that cluster has vanished', async () => {
    const check = await createChecker();
    await check({ minute: 0, listed: [PAYMENTS, CARDS] });
    await check({ minute: 0.5, listed: [PAYMENTS] });

    expect(await check({ minute: 1, listed: [PAYMENTS] })).toMatchObject([
      { locations: { [PAYMENTS]: ['sh'], [LOYALTY]: [] } },
      { locations: { [CARDS]: ['sh'] } },
    ]);
    expect(await check({ minute: 1.5, listed: [PAYMENTS] })).toMatchObject([
      { locations: { [PAYMENTS]: ['sh'], [LOYALTY]: [] } },
      { locations: { [CARDS]: [] } },
    ]);
  });
});
