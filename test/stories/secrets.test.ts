/**
 * When passwords are used, replaced and deleted. Every story also fails if a cluster's password reaches the log, Slack
 * or a file in plain text.
 */

import { describe, expect, it, vi } from 'vitest';
import { rejectWith, respondWith } from '../support/stories/ocp-variation.ts';
import { runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { PASSWORDS } from '../support/world/changes.ts';

describe('the stored secrets', () => {
  it.each([
    {
      title: 'all stay after a takeover that cannot connect, which may be the fault of the network',
      // Moveout goes by the code, not by the text. OBE11101 means "cannot connect".
      rejection: rejectWith(500, 'OBE11101', 'Check the password.'),
      remaining: ['hosts', 'proxyro@sys', 'root@sys', 'strategies'],
    },
    {
      title: 'lose a proxyro password that the takeover clearly rejects',
      // OBE11406 means a wrong proxyro password, and nothing else.
      rejection: rejectWith(400, 'OBE11406', 'Check the password.'),
      remaining: ['hosts', 'root@sys', 'strategies'],
    },
  ])('$title, and are deleted at the end', ({ rejection, remaining }) =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story, rejection);

      // A restart deletes secrets that belong to no request, but not those of a stalled one.
      const { put, listIds } = story.getContext().secretStore;
      await put('MO-ORPHAN', '{}');
      await story.restart();
      expect(Object.keys(await story.loadSecrets()).sort()).toEqual(remaining);

      await story.click('retry');
      await waitAndExpect(story, ['migrated']);
      expect(await listIds()).toEqual([]);
    }),
  );

  it('are not used again once their password is outdated, until an operator enters the new one', () =>
    runStory({}, async (story) => {
      story.on('approved', { do: 'change', change: 'password' });
      await story.request();

      // A precheck, which counts as a write, may try each of the three hosts once. More logins could lock the account.
      await waitAndExpect(story, ['blocked'], { minutes: 60 });
      expect(story.world.journal.list('write').length).toBeLessThanOrEqual(3);

      // The click enters the current password.
      await story.click('retry-blocked');
      await waitAndExpect(story, ['migrated']);
    }));

  it('are not overwritten, and nothing starts, while they cannot be decrypted', () =>
    runStory({ hasPasswordCommand: true }, async (story) => {
      await story.submit();
      const before = await story.loadSecrets();

      // The store returns nothing for secrets that it cannot decrypt.
      const get = vi.spyOn(story.getContext().secretStore, 'get').mockResolvedValue(undefined);
      await story.click('approve');
      await story.waitMinutes(4);
      expect(story.listOperations()).toEqual([]);

      get.mockRestore();
      expect(await story.loadSecrets()).toEqual(before);
    }));
});

describe("the log of a takeover's failed step", () => {
  it("is quoted without the cluster's passwords if that step is the host check", () =>
    runStory({ clusters: ['logistics'] }, async (story) => {
      // The approval stores a proxyro password of its own, and the variation makes the target accept it.
      story.vary({
        log: respondWith({ log: `No space left on /home (${PASSWORDS.initial}, of-proxyro)` }),
        'PreCheck|takeOver': ({ body, forward }) => forward({ ...body, proxyroPassword: PASSWORDS.initial }),
      });
      // The clock check is part of the host check, which is the takeover's step that fails.
      await story.cause({ do: 'fail-clock-check', ocp: 'sh' });
      await story.submit();
      await story.tryAction('approve', { secrets: { 'proxyro@sys': { 'logistics:1005': 'of-proxyro' } } });

      await waitAndExpect(story, ['task-failed']);

      expect(JSON.stringify(story.getStatus().problems)).toContain('No space left on /home');
      expect(JSON.stringify(story.getStatus())).not.toContain(PASSWORDS.initial);
      expect(JSON.stringify(story.getStatus())).not.toContain('of-proxyro');
    }));

  it('is not even read for a later step, which may have logged the passwords in any form', () =>
    runStory({}, async (story) => {
      // The log of a failed move-out is read, which also shows that the pattern is right.
      const listLogReads = story.watchCalls(/\/log$/);
      await story.cause({ do: 'fail-task', ocp: 'hz' });
      await story.request();
      await waitAndExpect(story, ['task-failed']);
      const moveOutLogReads = listLogReads();

      await story.repair();
      await story.cause({ do: 'fail-task', ocp: 'sh' });
      await story.click('retry');

      await waitAndExpect(story, ['task-failed']);
      expect(story.getStatus().problems).toMatchObject([{ operation: 'takeover', ocp: 'sh' }]);
      expect(listLogReads()).toEqual(moveOutLogReads);
    }));
});
