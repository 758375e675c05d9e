/** The standby of `orders` has no backup strategy. Its primary and `payments` have some. */

import { describe, expect, it } from 'vitest';
import { breakOcp, UNTIL_REPAIRED } from '../support/stories/story.ts';
import { listStrategies } from '../support/world/presence.ts';
import { runStall, type StallCase, type TrueLacks } from './lack-steps.ts';

const PAYMENTS = 'payments:1001';
const PRIMARY = 'orders:1002';
const STANDBY = 'orders:1003';

const FAILED_STANDBY: StallCase = {
  title: "a standby's takeover fails",
  request: { migrations: ['orders'] },
  steps: [{ on: 'takeover-sent', nth: 2, do: 'fail-clock-check', ocp: 'sh' }],
};

describe('the card, the alert and /moveout status', () => {
  it.each<StallCase & { lacks: TrueLacks }>([
    { ...FAILED_STANDBY, lacks: { [STANDBY]: 'ocp', [PRIMARY]: 'backups' } },
    {
      title: 'the disk is full after the takeover',
      request: { migrations: ['payments'] },
      steps: [{ on: 'takeover-succeeded', do: 'storage', mode: 'full', ...UNTIL_REPAIRED }],
      lacks: { [PAYMENTS]: 'backups' },
    },
    {
      title: "an internal error hides the end of the primary's move-out",
      request: { migrations: ['orders'] },
      steps: [{ on: 'move-out-accepted', nth: 2, do: 'bug', mode: 'engine', ...UNTIL_REPAIRED }],
      lacks: { [STANDBY]: 'ocp', [PRIMARY]: 'ocp' },
    },
    {
      title: 'someone moves a waiting cluster out in the console',
      request: { migrations: ['payments'], startsInMinutes: 60 },
      steps: [{ on: 'approved', do: 'console', ocp: 'hz', action: 'move-out' }],
      lacks: { [PAYMENTS]: 'ocp' },
    },
    {
      title: 'someone takes the cluster over in a third OCP',
      request: { migrations: ['payments'] },
      conditions: { hasThirdOcp: true },
      steps: [
        { on: 'moved-out', ...breakOcp('sh', 'forbidden', 'writes') },
        { on: 'stalled', do: 'console', ocp: 'bj', action: 'takeover' },
      ],
      lacks: { [PAYMENTS]: 'backups' },
    },
    {
      title: 'two OCPs manage the primary, and none its standby',
      request: { migrations: ['orders'] },
      steps: [
        ...FAILED_STANDBY.steps,
        { on: 'stalled', do: 'console', ocp: 'hz', action: 'second-takeover', cluster: PRIMARY },
      ],
      lacks: { [STANDBY]: 'ocp', [PRIMARY]: 'backups' },
    },
    {
      title: 'a plain batch stalls after its first cluster has left',
      request: { migrations: ['payments', 'logistics'], hasNoTarget: true },
      conditions: { hasSingleOcp: true },
      steps: [{ on: 'move-out-sent', nth: 2, do: 'fail-task', ocp: 'hz' }],
      lacks: { [PAYMENTS]: 'ocp' },
    },
    {
      title: 'a plain batch stalls after more clusters have left than a headline names',
      request: { migrations: ['payments', 'orders', 'logistics'], hasNoTarget: true },
      steps: [{ on: 'move-out-sent', nth: 4, do: 'fail-task', ocp: 'hz' }],
      lacks: { [PAYMENTS]: 'ocp', [STANDBY]: 'ocp', [PRIMARY]: 'ocp' },
    },
    {
      title: "the source falls silent during the primary's move-out",
      request: { migrations: ['orders'] },
      steps: [{ on: 'move-out-accepted', nth: 2, ...breakOcp('hz', 'refused') }],
      lacks: { [STANDBY]: 'ocp', [PRIMARY]: 'ocp' },
    },
    {
      title: 'a batch pauses after a hand-off while the target is down',
      request: { migrations: ['payments', 'logistics'] },
      steps: [
        { on: 'moved-out', ...breakOcp('sh', 'refused') },
        { on: 'stalled', after: 10, do: 'click', button: 'hand-off' },
      ],
      lacks: { [PAYMENTS]: 'ocp' },
    },
    {
      title: "a batch pauses after the hand-off of a standby's takeover",
      request: { migrations: ['orders', 'logistics'] },
      steps: [...FAILED_STANDBY.steps, { on: 'stalled', after: 10, do: 'click', button: 'hand-off' }],
      lacks: { [STANDBY]: 'ocp', [PRIMARY]: 'backups' },
    },
  ])('name what each cluster lacks when $title', ({ lacks, ...stall }) =>
    runStall(stall, (trueLacks) => expect(trueLacks).toEqual(lacks)),
  );

  it("promise the primary's backups, which Moveout recreates once the standby's takeover is retried", () =>
    runStall(FAILED_STANDBY, async (_, trial) => {
      expect(trial.readCard()).toContain('not yet recreated');

      await trial.repair();
      await trial.decide('retry');

      expect(listStrategies(trial.sh.state(), PRIMARY)).toHaveLength(1);
      expect(trial.readCard()).not.toContain('not yet recreated');
    }));
});
