/**
 * With one OCP, an OBProxy serves `coupons` and runs on a host of `logistics`, whose move-out deletes that host. Moveout
 * cannot see the OBProxy's takeover, so only the wording of its steps protects the host.
 */

import { expect, it } from 'vitest';
import { waitAndExpect } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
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
  "makes an OBProxy's takeover wait for the cluster on its host, which moves out after $title",
  ({ moveLogisticsOut }) =>
    runTrial({ requests: [{ migrations: TWO_CLUSTERS.clusters }], hasSingleOcp: true }, async (trial) => {
      await addProxy(trial, { serves: ['coupons'], onHostOf: LOGISTICS });
      const id = await trial.request({ hasCanary: true });
      await trial.waitMinutes(1);
      await trial.hz.moveProxiesOut([PROXY_NAME]);
      await waitAndExpect(trial, ['moved-out', 'open']);
      await trial.useConsole('sh', 'takeover');

      const procedure = trial.world.slack.messages.find(
        (message) => readTopic(message)?.kind === 'proxy-procedure',
      );
      const [earlierSteps, takeoverStep] = procedure?.blocks.split('*Take it over*') ?? [];
      expect(earlierSteps).not.toContain(LOGISTICS);
      expect(takeoverStep).toContain(`\`${LOGISTICS}\`, wait for that cluster too`);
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
