/** The standby `orders:1003` has left the source, and its primary `orders:1002` has not. */

import { assert, expect, it } from 'vitest';
import { rejectWith, respondIf } from '../support/stories/ocp-variation.ts';
import { UNTIL_REPAIRED, waitAndExpect } from '../support/stories/story.ts';
import { runTrial } from '../support/stories/trial.ts';
import { useConsole } from '../support/world/actors/console-user.ts';
import { findCommonManager } from '../support/world/presence.ts';
import type { Action } from '../support/world/scenario.ts';

it("lets a user retry the primary's move-out after a rejected login, although the source still manages it", () =>
  runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
    const rejectLogin = rejectWith(401, '401', 'Unauthorized');
    trial.vary({
      'hz .*moveOut': respondIf(({ secondsSince }) => secondsSince('moveOut') >= 0, rejectLogin),
    });
    await trial.request();
    await waitAndExpect(trial, ['rejected'], { minutes: 1 });
    trial.endVariation();

    const dialog = await trial.clickCard('retry');
    assert(dialog);
    expect(dialog.text()).toMatch(/moves \S*orders:1002\S* out once OCP hz answers/);
    expect(dialog.text()).not.toContain('does not manage');

    expect(await trial.complete(dialog)).toBeUndefined();
    await waitAndExpect(trial, ['migrated'], { minutes: 20 });
    expect(trial.listOperations()).toEqual(['hz moveOut', 'hz moveOut', 'sh takeOver', 'sh takeOver']);
  }));

it.each<{ cause: string; fault: Action }>([
  { cause: 'an internal error', fault: { do: 'bug', mode: 'engine', ...UNTIL_REPAIRED } },
  { cause: 'a full disk', fault: { do: 'storage', mode: 'full', ...UNTIL_REPAIRED } },
])('has both clusters in one OCP once a user has followed the advice about $cause', ({ fault }) =>
  runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
    const findManager = () => findCommonManager(trial.world.ocps.getStates(), ['orders:1002', 'orders:1003']);
    trial.on('move-out-accepted', fault);
    await trial.request();
    // The manual takeover is due after 15 minutes. The move-out has already deleted the standby's hosts.
    await trial.waitMinutes(17);
    expect(trial.readCard()).toContain('already manages its primary, even if that is OCP hz');

    // Against the advice, the user first tries the target, which refuses the standby.
    await useConsole(trial.world, { ocp: 'sh', action: 'takeover' });
    expect(trial.sh.state().tasks).toEqual([]);
    expect(findManager()).toBeUndefined();

    await trial.useConsole('hz', 'takeover');
    expect(findManager()).toBe('hz');

    // Moveout does not separate them when it works again.
    await trial.repair();
    await waitAndExpect(trial, ['rolled-back']);
    expect(findManager()).toBe('hz');
  }),
);
