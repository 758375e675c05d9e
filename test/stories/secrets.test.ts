/** When passwords are used, replaced and deleted. Every story checks that none of them leaks. */

import { expect, it, vi } from 'vitest';
import { rejectWith, respondWith } from '../support/stories/ocp-variation.ts';
import { runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { PASSWORDS } from '../support/world/changes.ts';

it.each([
  ['nothing after an uncertain rejection', 500, 'OBE11101', 'hosts,proxyro@sys,root@sys,strategies'],
  ['a password that the takeover rejects', 400, 'OBE11406', 'hosts,root@sys,strategies'],
])('deletes %s, orphans at startup, and the rest at the end', (_, status, code, remaining) =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story, rejectWith(status, code, 'Check the password.'));
    const { put, listIds } = story.getContext().secretStore;
    await put('MO-ORPHAN', '{}');
    await story.restart();
    expect(
      Object.keys(await story.loadSecrets())
        .sort()
        .join(),
    ).toBe(remaining);
    await story.click('retry');
    await waitAndExpect(story, ['migrated']);
    expect(await listIds()).toEqual([]);
  }),
);

it('stops logging in with an outdated password, and starts once an operator enters the new one', () =>
  runStory({}, async (story) => {
    story.on('approved', { do: 'change', change: 'password' });
    await story.request();
    await waitAndExpect(story, ['blocked'], { minutes: 60 });
    // Each of the three hosts may be tried once. More logins could lock the account.
    expect(story.world.journal.list('write').length).toBeLessThanOrEqual(3);
    await story.click('retry-blocked');
    await waitAndExpect(story, ['migrated']);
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
    await waitAndExpect(story, ['task-failed']);
    expect(JSON.stringify(story.getStatus().problems).includes('/home')).toBe(isQuoted);
    if (isQuoted) expect(JSON.stringify(story.getStatus())).not.toContain('of-proxyro');
  }),
);
