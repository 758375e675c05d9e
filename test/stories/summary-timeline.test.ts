/** What a reader of the summary learns the next morning. All faults happen to the real engine. */

import { describe, expect, it } from 'vitest';
import { filterObjects } from '../../src/simulators/slack/shared/json.ts';
import { flattenBlocks } from '../support/slack/block-text.ts';
import { rejectCall, rejectWith, respondIf } from '../support/stories/ocp-variation.ts';
import { breakOcp, skipBackups, waitAndExpect } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { now } from '../support/system/virtual-time.ts';
import { PASSWORDS } from '../support/world/changes.ts';

/** Returns the items of the summary's sections about the hosts and the timeline. */
async function readSummary(trial: Trial) {
  const text = flattenBlocks(
    filterObjects(JSON.parse(await trial.slack.ask(`history ${trial.getStatus().id}`))),
  );
  const listItems = (title: string) => text.split(`\n${title}\n`)[1]?.split('\n\n')[0]?.split('\n') ?? [];
  return { hosts: listItems('Hosts'), timeline: listItems('Timeline') };
}

const matchEach = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));

describe('the summary', () => {
  it('has both failures of a takeover, the decisions and the hosts that the return has added back', () =>
    runTrial({}, async (trial) => {
      await trial.cause({ do: 'fail-clock-check', ocp: 'sh' });
      await trial.request();
      await waitAndExpect(trial, ['task-failed']);
      await trial.click('retry');
      await waitAndExpect(trial, ['task-failed']);
      await trial.click('roll-back');
      await waitAndExpect(trial, ['rolled-back']);

      expect(await readSummary(trial)).toEqual({
        hosts: matchEach(/Deleted from OCP hz, and added back: payments-a1, payments-b1, and payments-c1$/),
        timeline: matchEach(
          /stalled for 3m.*clock check/,
          /retried/,
          /stalled for 3m.*clock check/,
          /roll back/,
        ),
      });
    }));

  it("names only the standby's hosts after the return of a half-moved pair", () =>
    runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
      trial.vary({
        'hz .*moveOut': respondIf(({ secondsSince }) => secondsSince('moveOut') >= 0, rejectCall),
      });
      await trial.request();
      await waitAndExpect(trial, ['rejected']);
      await trial.click('roll-back');
      await waitAndExpect(trial, ['rolled-back']);

      const { hosts, timeline } = await readSummary(trial);

      const standbyHosts = trial.getRequest().spec.migrations[0]?.[0]?.hostsToDelete.map(({ name }) => name);
      expect(hosts.join().match(/orders[\w-]+/g)).toEqual(standbyHosts);
      expect(timeline).toEqual(matchEach(/\(orders:1002\): OCP hz did not accept the move-out/, /roll back/));
    }));

  it("has a batch's offline host, outage and skipped backups, each with its cluster", () =>
    runTrial({ requests: [{ migrations: ['logistics', 'payments', 'loyalty'] }] }, async (trial) => {
      await trial.cause({ do: 'fail-task', ocp: 'hz' });
      await trial.request();
      await waitAndExpect(trial, ['task-failed', 'open', 'open']);
      await trial.hz.bringHostsOnline();
      await trial.click('retry');
      // The retry continues its task, so the next move-out is that of `payments`.
      trial.on('move-out-accepted', { ...breakOcp('sh', 'refused'), seconds: 600 });
      await trial.waitMinutes(15);
      await skipBackups(trial);

      expect((await readSummary(trial)).timeline).toEqual(
        matchEach(
          /logistics was stalled.* offline/,
          /retried/,
          /payments was stalled.*cannot read OCP sh\.$/,
          /loyalty was stalled.*Backups are off/,
          /without the missing backups of loyalty/,
        ),
      );
    }));

  it('has one line for a move-out that is rejected for two hours, with a different error text each time', () =>
    runTrial({}, async (trial) => {
      trial.vary({ moveOut: () => rejectWith(400, 'OBE19999', `Task ${now()} is running.`)() });
      await trial.request();
      await waitAndExpect(trial, ['not-migrated'], { minutes: 135 });

      expect((await readSummary(trial)).timeline).toEqual(matchEach(/blocked 1\d times/));
    }));

  it("quotes OCP's refusal of a backup strategy without the advice that was stored with it", () =>
    runTrial({}, async (trial) => {
      trial.vary({ 'sh POST .*tenants.*backupStrategy': rejectWith(403, '403', 'Access is denied.') });
      await trial.request();
      await waitAndExpect(trial, ['backups-failed'], { minutes: 8 });
      expect(trial.readCard()).toContain('administrator to grant it');

      const [line] = (await readSummary(trial)).timeline;

      expect(line).toContain('Access is denied');
      expect(line).not.toContain('administrator');
    }));

  it('quotes no password that OCP has echoed', () =>
    runTrial({}, async (trial) => {
      trial.vary({ 'sh .*takeOver': rejectWith(400, 'OBE19999', `Cannot use ${PASSWORDS.initial} here.`) });
      await trial.request();
      await waitAndExpect(trial, ['rejected']);

      const [line] = (await readSummary(trial)).timeline;

      expect(line).toContain('Cannot use');
      expect(line).not.toContain(PASSWORDS.initial);
    }));
});
