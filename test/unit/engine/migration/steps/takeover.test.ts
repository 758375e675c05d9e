/** A click observes the OCPs too, and may see `payments` back in hz just before sh is to take it over. */
import { describe, expect, it, vi } from 'vitest';
import type { TakeoverParams } from '../../../../../src/domain/observation/precheck.ts';
import { reconcileMigrations } from '../../../../../src/engine/migration/reconciler.ts';
import { handleAction } from '../../../../../src/engine/request/action-handler.ts';
import { addSecrets } from '../../../../../src/engine/secrets/request-secrets.ts';
import { buildReader } from '../../../../support/app/fake-reader.ts';
import { createIdleEngine, failWith, OCP_TIMEOUT_ERROR } from '../../../../support/app/idle-engine.ts';
import { PAYMENTS_CLUSTER, PAYMENTS_HOST } from '../../../../support/domain/clusters.ts';
import { UNREACHABLE_OCP } from '../../../../support/domain/ocp-states.ts';
import { buildRequest } from '../../../../support/domain/request-builder.ts';
import { GRACE, PAYMENTS } from '../../../../support/domain/requests.ts';

const BACK_IN_SOURCE = { clusters: [{ ...PAYMENTS_CLUSTER, id: 77 }] };

describe.each([
  { source: 'was unreachable', before: UNREACHABLE_OCP },
  { source: 'did not list the cluster', before: {} },
])('a takeover for which the source $source', ({ before }) => {
  it.each([
    { outcome: 'is sent if a click sees nothing', during: 'precheckTakeover', seen: {}, count: 1 },
    { outcome: 'waits after a sighting', during: 'precheckTakeover', seen: BACK_IN_SOURCE, count: 0 },
    { outcome: 'waits after a sighting', during: 'listClusters', seen: BACK_IN_SOURCE, count: 0 },
  ] as const)("$outcome during the target's $during", async ({ during, seen, count }) => {
    const { engine, id, hz, sh } = await createIdleEngine(buildRequest().approve().moveOut());
    await addSecrets(engine.secretStore, id, { 'root@sys': { [PAYMENTS]: 'root' } });
    const target = {
      ...buildReader({}).from('sh'),
      precheckTakeover: async ({ address }: TakeoverParams) => ({
        valid: true,
        objections: [],
        unknownHosts: [],
        cluster: address === PAYMENTS_HOST.address ? PAYMENTS_CLUSTER : undefined,
      }),
      takeOver: vi.fn(failWith(OCP_TIMEOUT_ERROR)),
    };

    // Only the click gets an answer from hz, which is unreachable afterward. Its button is outdated, so it is denied.
    async function clickAndRespond(params: TakeoverParams) {
      Object.assign(sh, target);
      Object.assign(hz, buildReader({ hz: seen }).from('hz'));
      await handleAction(engine, id, GRACE, { kind: 'roll-back', versionToken: '' });
      Object.assign(hz, buildReader({ hz: UNREACHABLE_OCP }).from('hz'));
      return target[during](params);
    }
    Object.assign(hz, buildReader({ hz: before }).from('hz'));
    Object.assign(sh, target, { [during]: clickAndRespond });

    await reconcileMigrations(engine, id, 'active');

    expect(target.takeOver).toHaveBeenCalledTimes(count);
  });
});
