/** When passwords are used, replaced and deleted. Every story checks that none of them leaks. */

import { assert, expect, it, vi } from 'vitest';
import { fetchProvidedPasswords } from '../../src/engine/secrets/password-provider.ts';
import { deleteStaleSecrets } from '../../src/engine/secrets/request-secrets.ts';
import { PreconditionError, StorageError } from '../../src/ports/errors.ts';
import { buildRequest, PAYMENTS } from '../fixtures/requests.ts';
import { SECOND, sleep } from '../simulation/virtual-time.ts';
import { PASSWORDS } from '../simulation/world/changes.ts';
import { APPROVER, USER_IDS } from '../simulation/world/slack.ts';
import { patch, reject, respondWith, type Variation, when } from './ocp-variation.ts';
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

it('keeps the entered password if the one from the password command does not work either', () =>
  runStory({ hasPasswordCommand: true }, async (story) => {
    vi.spyOn(story.world.bot.passwordCommand, 'run').mockResolvedValue('outdated');
    story.vary({ PreCheck: cannotConnect });
    await story.request();
    await expectState(story, 'blocked');
    expect((await story.loadSecrets())['root@sys']).toEqual({ [PAYMENTS]: PASSWORDS.initial });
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

it('keeps the secrets of an unreadable request at startup, and those that it cannot decrypt', () =>
  runStory({}, async (story) => {
    const id = await story.submit();
    const { requestStore, secretStore } = story.getContext();
    const read = () => Promise.reject(new StorageError('The file is damaged.'));
    await deleteStaleSecrets({ secretStore, requestStore: { ...requestStore, read } });
    await secretStore.put('MO-ORPHAN', '{}');
    await deleteStaleSecrets({ requestStore, secretStore: { ...secretStore, get: async () => undefined } });
    expect(await secretStore.listIds()).toEqual([id, 'MO-ORPHAN']);
  }));

it.each([
  { failing: 'root@sys', proxied: [], known: {}, isMissing: true },
  { failing: 'proxyro@sys', proxied: [], known: {}, isMissing: false },
  { failing: 'proxyro@sys', proxied: [PAYMENTS], known: {}, isMissing: true },
  { failing: 'proxyro@sys', proxied: [PAYMENTS], known: { [PAYMENTS]: 'typed' }, isMissing: false },
])(
  'reports a failed password command only if the password is needed: %j',
  async ({ failing, proxied, known, isMissing }) => {
    const { missing } = await fetchProvidedPasswords(
      async (_ocp, _cluster, account) => {
        if (account === failing) throw new PreconditionError('No such entry.');
        return 'provided';
      },
      { source: 'hz', proxied },
      buildRequest([]).spec.migrations.flat(),
      { 'proxyro@sys': known },
    );
    expect(PAYMENTS in missing).toBe(isMissing);
  },
);

it.each<[string, string, Variation, object]>([
  ['counts a wrong one as a guess', 'wrong', {}, { hasGuess: true }],
  [
    'counts a probable guess although the other hosts do not respond',
    'wrong',
    { PreCheck: ({ body }) => (body.address.endsWith('.11') ? cannotConnect() : '<html>') },
    { hasGuess: true },
  ],
  [
    'counts no guess if it fits another cluster',
    PASSWORDS.initial,
    { PreCheck: when(({ body }) => body.address.startsWith('10.20.1.'), cannotConnect) },
    { hasGuess: false, wrongPasswords: [{ cluster: PAYMENTS }] },
  ],
  [
    'adds the warnings of the precheck',
    PASSWORDS.initial,
    { PreCheck: patch(() => ({ conflictServiceNames: ['pay'] })) },
    {
      migrations: [
        [
          {
            warnings: expect.arrayContaining([
              { code: 'service-name-conflict', ocp: 'sh', serviceNames: ['pay'] },
            ]),
          },
        ],
        [{}],
      ],
    },
  ],
])('checks an entered password without returning stored ones, and %s', (_, password, variation, expected) =>
  runStory({ clusters: ['payments', 'billing'] }, async (story) => {
    const requestId = await story.submit();
    const { migrations } = story.getRequest().spec;
    const { checkSecrets, fetchTargetRequirements } = story.getEngine();
    const { takeoverRequirements } = await fetchTargetRequirements('sh', []);
    const passwords = [{ account: 'root@sys', clusters: [PAYMENTS], isRequired: true }] as const;
    const secrets = { 'root@sys': { [PAYMENTS]: password, 'billing:1010': password } };
    story.vary(variation);
    const result = await checkSecrets({
      requestId,
      migrations,
      secrets,
      prompts: { ...takeoverRequirements, passwords },
    });
    expect(result).toMatchObject(expected);
    expect(result.secrets.key).toBeUndefined();
  }),
);
