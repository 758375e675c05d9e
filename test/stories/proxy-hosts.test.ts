/**
 * With one OCP, an OBProxy serves `coupons` and runs on a host of `logistics`, whose move-out deletes that host. Moveout
 * cannot see the OBProxy's takeover, so only the wording of its steps protects the host.
 */

import { expect, it } from 'vitest';
import { waitAndExpect } from '../support/stories/story.ts';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';
import { readTopic } from '../support/world/slack.ts';
import {
  addProxy,
  confirmProxy,
  getProxyFollowUps,
  LOGISTICS,
  PROXY_NAME,
  TWO_CLUSTERS,
  takeOverProxy,
} from './proxy-steps.ts';

const SINGLE_OCP: Conditions = { requests: [{ migrations: TWO_CLUSTERS.clusters }], hasSingleOcp: true };

/** Requests both clusters, moves the OBProxy out, and takes `coupons` over. Returns the paused request's ID. */
async function pauseAfterCoupons(trial: Trial): Promise<string> {
  await addProxy(trial, { serves: ['coupons'], onHostOf: LOGISTICS });
  const id = await trial.request({ hasCanary: true });
  await trial.waitMinutes(1);
  await trial.hz.moveProxiesOut([PROXY_NAME]);
  await waitAndExpect(trial, ['moved-out', 'open']);
  await trial.useConsole('sh', 'takeover');
  return id;
}

async function resumeAndRetry(trial: Trial): Promise<void> {
  await trial.cause({ do: 'fail-task', ocp: 'hz' });
  await trial.decide('resume');
  await trial.repair();
  await trial.decide('retry');
}

async function cancelAndSchedule(trial: Trial): Promise<void> {
  await trial.decide('cancel');
  await trial.request({ migrations: ['logistics'], startsInMinutes: 10 });
  await trial.waitMinutes(15);
}

it.each<{ title: string; moveLogisticsOut: (trial: Trial) => Promise<unknown> }>([
  { title: 'a pause', moveLogisticsOut: (trial) => trial.decide('resume') },
  { title: 'a retry of its task', moveLogisticsOut: resumeAndRetry },
  { title: 'a new request', moveLogisticsOut: cancelAndSchedule },
])(
  "tells users to wait for the cluster on an OBProxy's host, which moves out after $title",
  ({ moveLogisticsOut }) =>
    runTrial(SINGLE_OCP, async (trial) => {
      const id = await pauseAfterCoupons(trial);

      const procedure = trial.world.slack.messages.find(
        (message) => readTopic(message)?.kind === 'proxy-procedure',
      );
      const [earlierSteps, takeoverStep] = procedure?.blocks.split('*Take it over*') ?? [];
      expect(earlierSteps).not.toContain(LOGISTICS);
      expect(takeoverStep).toContain(`must wait for \`${LOGISTICS}\``);
      expect(takeoverStep).toContain('runbook');
      expect(takeoverStep).not.toMatch(/skip/i);
      expect(trial.readCard()).toContain('Step 5');

      await moveLogisticsOut(trial);
      expect(trial.listStates().at(-1)).toBe('moved-out');
      expect(trial.hz.state().hosts.filter(({ name }) => name.startsWith('logistics'))).toEqual([]);

      await trial.useConsole('sh', 'takeover');
      await takeOverProxy(trial, 'sh');
      expect(getProxyFollowUps(trial, id)).toEqual({ [PROXY_NAME]: 'due' });
      await confirmProxy(trial, id);
    }),
);

it('points to step 5 after a cancellation, and keeps the host if that cluster is requested again after step 6', () =>
  runTrial(SINGLE_OCP, async (trial) => {
    await pauseAfterCoupons(trial);
    await trial.decide('cancel');
    expect(trial.readCard()).toMatch(/Step 5 .*says what to do if logistics will stay in OCP hz/);

    await takeOverProxy(trial, 'sh');
    await confirmProxy(trial);

    expect(await trial.complete(await trial.openForm('logistics'))).toBeUndefined();
    expect(await trial.decide('approve')).toMatchObject({
      phase: 'completed',
      hosts: { retained: [{ name: 'logistics-c1' }] },
    });
  }));
