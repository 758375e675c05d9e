/** The turn of `payments`, whose two OBProxies must both move out first. */
import { describe, expect, it } from 'vitest';
import type { ProxySpec } from '../../../../../src/domain/cluster/proxy.ts';
import type { RequestSpec } from '../../../../../src/domain/events/events.ts';
import { toMoveOutRequestEvent } from '../../../../../src/domain/step-rules/proxies.ts';
import { createIdleEngine } from '../../../../support/app/idle-engine.ts';
import { buildCalendar } from '../../../../support/domain/calendars.ts';
import { ORDERS_CLUSTER, PAYMENTS_CLUSTER } from '../../../../support/domain/clusters.ts';
import { managing, objecting } from '../../../../support/domain/ocp-states.ts';
import { LOYALTY_PROXY, MOVE_OUT_REQUESTED, PROXY } from '../../../../support/domain/proxies.ts';
import { buildRequest, type RequestBuilder } from '../../../../support/domain/request-builder.ts';
import { CARDS, isoAtMinute, PAYMENTS, THREE_MIGRATIONS } from '../../../../support/domain/requests.ts';
import { READS_AGAIN } from '../effects.ts';
import {
  JUST_APPROVED,
  NEXT_PASS,
  READY_TO_MOVE_OUT,
  type StepSituation,
  withEvents,
} from '../situations.ts';
import { runPasses, testSteps } from '../step-cases.ts';
import { StepRunner } from '../step-runner.ts';

const WEB_PROXY: ProxySpec = { ...PROXY, name: 'web', servers: [{ ip: '10.0.7.1', sqlPort: 2883 }] };

function withListedProxies(...proxies: ProxySpec[]): StepSituation {
  return { spec: { proxies: [PROXY, WEB_PROXY] }, hz: { ...managing(), overrides: { proxies } } };
}

const SLOW_PRECHECK: StepSituation = { ...withListedProxies(PROXY, WEB_PROXY), readSeconds: 60 };

describe('a migration whose OBProxies move first', () => {
  testSteps([
    {
      title: 'records the one that has left unasked',
      given: withListedProxies(PROXY),
      effects: [{ type: 'proxies-found-gone', proxies: ['web'] }],
    },
    {
      title: 'then asks only for the other one',
      given: withListedProxies(PROXY),
      later: [NEXT_PASS],
      effects: [{ type: 'proxy-move-out-requested', proxies: ['odp'] }],
    },
    {
      title: 'records both before it starts, if both have left unasked',
      given: withListedProxies(),
      effects: [{ type: 'proxies-found-gone', proxies: ['odp', 'web'] }],
    },
    {
      title: 'only ends its wait if they have left as asked',
      given: withEvents(withListedProxies(), { ...MOVE_OUT_REQUESTED, proxies: ['odp', 'web'] }),
      effects: ['proxies-left'],
    },
    {
      title: 'does not ask if a quick precheck fails',
      given: { ...withListedProxies(PROXY, WEB_PROXY), sh: objecting('before-move-out') },
      effects: [{ type: 'stalled', reason: 'blocked' }],
    },
    {
      title: 'is blocked if the first has left and the second is newly linked to the metadata cluster',
      given: {
        spec: { proxies: [PROXY, WEB_PROXY] },
        events: [{ type: 'proxies-found-gone', proxies: ['odp'] }],
        hz: {
          clusters: [PAYMENTS_CLUSTER, { ...ORDERS_CLUSTER, id: 3, name: 'ocp_meta', obClusterId: 1 }],
          overrides: { proxies: [{ ...WEB_PROXY, serves: [PAYMENTS, 'ocp_meta:1'] }] },
        },
      },
      effects: [
        {
          type: 'stalled',
          reason: 'blocked',
          failure: { cause: { code: 'proxy-serves-metadata', proxy: 'web', cluster: 'ocp_meta:1' } },
        },
      ],
    },
    {
      title: 'reads again after a slow precheck, and then asks',
      given: SLOW_PRECHECK,
      effects: [READS_AGAIN, 'proxy-move-out-requested'],
    },
    {
      title: 'does not ask if the cluster has become busy during a slow precheck',
      given: {
        ...SLOW_PRECHECK,
        onNewReads: { hz: { ...SLOW_PRECHECK.hz, ...managing({ status: 'OPERATING' }) } },
      },
      effects: [READS_AGAIN, { type: 'stalled', reason: 'blocked' }],
    },
    {
      title: 'does not ask for one that has left during a slow precheck',
      given: { ...SLOW_PRECHECK, onNewReads: withListedProxies(PROXY) },
      effects: [READS_AGAIN],
    },
    {
      title: 'does not ask if someone has moved the cluster out during a slow precheck',
      given: { ...SLOW_PRECHECK, onNewReads: { hz: { ...SLOW_PRECHECK.hz, clusters: [] } } },
      effects: [READS_AGAIN],
    },
    {
      title: 'asks for one that is back in the source by the last reads, instead of moving the cluster out',
      given: withEvents(
        { ...READY_TO_MOVE_OUT, ...withListedProxies(), onNewReads: withListedProxies(PROXY) },
        { type: 'proxies-found-gone', proxies: ['odp', 'web'] },
      ),
      effects: [READS_AGAIN, { type: 'proxy-move-out-requested', proxies: ['odp'] }],
    },
  ]);

  it('does not ask if the shutdown begins during the precheck', async () => {
    const { engine, scheduler } = await createIdleEngine();
    const runner = new StepRunner(engine);
    scheduler.isStopped.mockImplementation(() => runner.precheck.mock.calls.length > 0);

    await runner.runPass(withListedProxies(PROXY, WEB_PROXY));

    expect(runner.effects).toEqual([]);
  });
});

describe('the request for a move-out, at 10:30,', () => {
  /** The group has the first and the last of three migrations. */
  function approveGroup(spec: Partial<RequestSpec> = {}): RequestBuilder {
    const proxies = [{ ...PROXY, requestedClusters: [PAYMENTS, CARDS] }, LOYALTY_PROXY];
    return buildRequest({ ...THREE_MIGRATIONS, proxies, ...spec }).approve();
  }

  async function describeRequest({ request }: RequestBuilder) {
    const { context } = await runPasses({ given: JUST_APPROVED });
    const calendar = buildCalendar({ offPeak: 'Mon-Sun 10:00-15:00' });
    return toMoveOutRequestEvent({ ...context, request, calendar }, [PROXY.name]);
  }

  it('guesses 15 minutes for each cluster of its own group', async () => {
    expect(await describeRequest(approveGroup())).toMatchObject({
      migrationIndexes: [0, 2],
      groupDurationMs: 30 * 60_000,
    });
  });

  it('uses the duration of a finished migration instead, and does not count that one', async () => {
    const builder = approveGroup().nextMigration().nextMigration();
    builder.moveOut().waitMinutes(7).takeOver().end('migrated');

    expect(await describeRequest(builder)).toMatchObject({ groupDurationMs: 7 * 60_000 });
  });

  it('has the end of the off-peak hours only if the request keeps to them', async () => {
    const offPeak = approveGroup({ start: { kind: 'off-peak' } });

    expect(await describeRequest(offPeak)).toMatchObject({ offPeakEndsAt: isoAtMinute(5 * 60) });
    expect(await describeRequest(approveGroup())).toMatchObject({ offPeakEndsAt: undefined });
  });
});
