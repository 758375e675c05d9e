/** When passwords are used, replaced and deleted. Every story checks that none of them leaks. */

import { assert, expect, it, vi } from 'vitest';
import { deleteStaleSecrets } from '../../src/engine/secrets/request-secrets.ts';
import { PreconditionError, StorageError } from '../../src/ports/errors.ts';
import { PAYMENTS } from '../fixtures/requests.ts';
import { SECOND, sleep } from '../simulation/virtual-time.ts';
import { PASSWORDS } from '../simulation/world/changes.ts';
import { APPROVER, USER_IDS } from '../simulation/world/slack.ts';
import { reject, respondWith, type Variation, when } from './ocp-variation.ts';
import { expectState, runStory, stallOnRejectedTakeover } from './story.ts';

const cannotConnect = reject(500, 'OBE11101', 'Check the password, the allowlist and the network.');
const rejectProxyro = reject(400, 'OBE11406', 'Wrong proxyro account.');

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

it('stores no password that comes with a denied action', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    const before = await story.loadSecrets();
    await story.attempt('retry', {
      user: USER_IDS.stranger,
      secrets: { 'root@sys': { [PAYMENTS]: 'a guess' } },
    });
    expect(await story.loadSecrets()).toEqual(before);
  }));

it.each<[string, Variation, { required: string[]; hasCredential: boolean }]>([
  [
    'nothing after an uncertain rejection',
    { takeOver: cannotConnect },
    { required: [], hasCredential: true },
  ],
  [
    'a password that the precheck rejects',
    { PreCheck: when(({ since }) => since('moveOut') > 0, rejectProxyro) },
    { required: ['proxyro@sys'], hasCredential: true },
  ],
  [
    'a password that the takeover rejects',
    { takeOver: rejectProxyro },
    { required: ['proxyro@sys'], hasCredential: true },
  ],
  [
    'a rejected SSH credential',
    { takeOver: reject(400, 'CRD08003', 'No.') },
    { required: [], hasCredential: false },
  ],
])('asks again for %s', (_, variation, expected) =>
  runStory({ clusters: ['logistics'] }, async (story) => {
    story.vary(variation);
    await story.request();
    await expectState(story, 'rejected');
    const confirmation = await story.getEngine().prepareAction(story.getRequest(), APPROVER, 'retry');
    assert('prompts' in confirmation);
    const { passwords, chosenHostSettings } = confirmation.prompts;
    expect({
      required: passwords.filter(({ isRequired }) => isRequired).map(({ account }) => account),
      hasCredential: chosenHostSettings?.credentialId !== undefined,
    }).toEqual(expected);
  }),
);

it.each([cannotConnect, () => '<html>'])(
  'tries the next host if the precheck fails for the first (%#)',
  (respond) =>
    runStory({}, async (story) => {
      story.vary({ 'PreCheck|takeOver': when(({ body }) => body.address === '10.20.1.11', respond) });
      await story.request();
      await expectState(story, 'migrated');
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

it('stalls if the password has changed and the password command fails', () =>
  runStory({ hasPasswordCommand: true }, async (story) => {
    vi.spyOn(story.world.bot.passwordCommand, 'run').mockRejectedValue(
      new PreconditionError('The vault is sealed.'),
    );
    story.on('moved-out', { do: 'change', change: 'password' });
    await story.request();
    await expectState(story, 'rejected');
    expect(story.getStatus().problems).toMatchObject([{ code: 'credentials-rejected' }]);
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
    story.vary({ log: respondWith({ log: `No space left on /home (${PASSWORDS.initial})` }) });
    await story.cause({ do: failure, ocp: 'sh' });
    await story.request();
    await expectState(story, 'task-failed');
    expect(JSON.stringify(story.getStatus().problems).includes('/home')).toBe(isQuoted);
  }),
);

it('keeps the secrets of a request that is unreadable at startup', () =>
  runStory({}, async (story) => {
    const id = await story.submit();
    const { requestStore, secretStore } = story.getContext();
    const read = () => Promise.reject(new StorageError('The file is damaged.'));
    await deleteStaleSecrets({ secretStore, requestStore: { ...requestStore, read } });
    expect(await secretStore.listIds()).toEqual([id]);
  }));
