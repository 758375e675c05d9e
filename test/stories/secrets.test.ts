/** When passwords are used, replaced and deleted. Every story checks that none of them leaks. */

import { expect, it, vi } from 'vitest';
import { SECOND, sleep } from '../simulation/virtual-time.ts';
import { PASSWORDS } from '../simulation/world/changes.ts';
import { reject, respondWith } from './ocp-variation.ts';
import { expectState, runStory, stallOnRejectedTakeover } from './story.ts';

it('deletes each secret after its last use, and at startup those without a request', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    await story.getContext().secretStore.put('MO-ORPHAN', '{}');
    await story.restart();
    expect(await story.getContext().secretStore.listIds()).not.toContain('MO-ORPHAN');
    expect(Object.keys(await story.loadSecrets()).sort()).toEqual(['hosts', 'proxyro@sys', 'root@sys']);
    await story.attempt('retry');
    await expectState(story, 'migrated');
    expect(await story.loadSecrets()).toEqual({});
  }));

it.each([
  ['nothing after an uncertain rejection', 500, 'OBE11101', 'hosts,proxyro@sys,root@sys'],
  ['a password that the takeover rejects', 400, 'OBE11406', 'hosts,root@sys'],
])('deletes %s', (_, status, code, remaining) =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story, reject(status, code, 'Check the password.'));
    expect(
      Object.keys(await story.loadSecrets())
        .sort()
        .join(),
    ).toBe(remaining);
  }),
);

it('stops logging in with an outdated password, and starts once an operator enters the new one', () =>
  runStory({}, async (story) => {
    story.on('approved', { do: 'change', change: 'password' });
    await story.request();
    await expectState(story, 'blocked', { afterMinutes: 60 });
    // Each of the three hosts may be tried once. More logins could lock the account.
    expect(story.world.journal.list('write').length).toBeLessThanOrEqual(3);
    await story.click('retry-blocked');
    await expectState(story, 'migrated');
  }));

it('gets a changed password from the password command, and does not depend on it after the move-out', () =>
  runStory({ hasPasswordCommand: true }, async (story) => {
    story.on('approved', { do: 'change', change: 'password' });
    await story.request();
    await sleep(10 * SECOND);
    expect(story.listOperations()).toEqual(['hz moveOut']);
    const readPassword = vi.spyOn(story.world.bot.passwordCommand, 'run');
    await expectState(story, 'migrated');
    expect(readPassword).not.toHaveBeenCalled();
  }));

it('neither starts nor overwrites secrets that it cannot decrypt', () =>
  runStory({ hasPasswordCommand: true }, async (story) => {
    await story.submit();
    const before = await story.loadSecrets();
    const get = vi.spyOn(story.getContext().secretStore, 'get').mockResolvedValue(undefined);
    await story.click('approve');
    await story.waitMinutes(4);
    expect(story.listOperations()).toEqual([]);
    get.mockRestore();
    expect(await story.loadSecrets()).toEqual(before);
  }));

it.each([
  ['fail-clock-check', 'logistics', true],
  ['fail-task', 'payments', false],
] as const)("reveals no password from a takeover's log after %s", (failure, cluster, isQuoted) =>
  runStory({ clusters: [cluster] }, async (story) => {
    story.vary({
      log: respondWith({ log: `No space left on /home (${PASSWORDS.initial}, of-proxyro)` }),
      'PreCheck|takeOver': ({ body, forward }) => forward({ ...body, proxyroPassword: PASSWORDS.initial }),
    });
    await story.cause({ do: failure, ocp: 'sh' });
    await story.submit();
    await story.attempt('approve', { secrets: { 'proxyro@sys': { 'logistics:1005': 'of-proxyro' } } });
    await expectState(story, 'task-failed');
    expect(JSON.stringify(story.getStatus().problems).includes('/home')).toBe(isQuoted);
    if (isQuoted) expect(JSON.stringify(story.getStatus())).not.toContain('of-proxyro');
  }),
);
