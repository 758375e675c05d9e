/** Mistakes in the Slack setup: what the checks, the startup log and Slack users are told. */

import { readFile } from 'node:fs/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createSlackChecks } from '../../src/app/slack-checks.ts';
import { createSlackClients } from '../../src/cli/doctor.ts';
import { loadConfig } from '../../src/config/config.ts';
import { runChecks } from '../../src/lib/diagnostics.ts';
import { startSlackSimulator } from '../../src/simulators/slack/simulator.ts';
import { exampleWorkspace } from '../../src/simulators/slack/workspace-seed.ts';
import type { SlackConnectionConfig } from '../../src/slack/client/web-client.ts';
import { CHANNEL, captureEphemeralReply, openForm, submitMoveOutForm } from '../support/app/app-harness.ts';
import { serveExampleOcps, startApp } from '../support/app/test-app.ts';
import { startStubOcpServer } from '../support/ocp/stub-server.ts';
import { clickCardAction } from '../support/slack/card-driver.ts';
import { SlackSimulatorControls } from '../support/slack/control-client.ts';
import { RawSocketClient } from '../support/slack/simulator-harness.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { startHttpProxy } from '../support/system/http-proxy.ts';
import { createGate, watchTimeouts } from '../support/system/timeout-control.ts';

const MANIFEST = await readFile('manifest.yml', 'utf8');
const CHANNEL_ADVICE = 'Invite @Moveout, or check MOVEOUT_CHANNEL';

describe('the Slack checks', () => {
  async function startSlack() {
    const slack = await startSlackSimulator({ manifest: MANIFEST });
    onTestFinished(slack.stop);
    return slack;
  }

  /** Returns the message of each failed check by its name. */
  async function findFailures(access: SlackConnectionConfig) {
    const config = loadConfig({ MOVEOUT_APPROVERS: 'S0DBA' });
    const checks = createSlackChecks({ ...createSlackClients(access), channel: CHANNEL, config });
    const failures = (await runChecks(checks, String)).filter(({ kind }) => kind === 'failed');
    return Object.fromEntries(failures.map(({ name, message }) => [name, message]));
  }

  const GROUPS = 'User groups in MOVEOUT_APPROVERS';
  it.each<[string, (controls: SlackSimulatorControls) => Promise<void>, string, RegExp]>([
    [
      'an uninstalled app',
      (controls) => controls.setApp({ bot_token: 'account_inactive' }),
      'Slack bot token',
      /SLACK_BOT_TOKEN.*app is installed/,
    ],
    [
      'a revoked app token',
      (controls) => controls.setApp({ app_token: 'invalid_auth' }),
      'Slack app token',
      /SLACK_APP_TOKEN.*Basic Information/,
    ],
    [
      'an app token without its scope',
      (controls) => controls.setApp({ app_token: 'missing_scope' }),
      'Slack app token',
      /SLACK_APP_TOKEN.*connections:write/,
    ],
    [
      'Socket Mode turned off',
      (controls) =>
        controls.setManifest(MANIFEST.replace('socket_mode_enabled: true', 'socket_mode_enabled: false')),
      'Slack app token',
      /Socket Mode is off/,
    ],
    [
      'a missing scope',
      (controls) => controls.setManifest(MANIFEST.replace('- files:write', '')),
      'Slack permissions',
      /files:write.*bot token scopes/,
    ],
    [
      'an archived channel',
      (controls) => controls.setArchived(CHANNEL, true),
      'Slack channel',
      /MOVEOUT_CHANNEL/,
    ],
    [
      'a plan without user groups',
      (controls) => controls.setApp({ usergroups: false }),
      GROUPS,
      /paid Slack plan/,
    ],
    [
      'an unknown user group',
      (controls) =>
        controls.injectFault({ kind: 'fail', method: 'usergroups.users.list', error: 'no_such_subteam' }),
      GROUPS,
      /S0DBA.*MOVEOUT_APPROVERS/,
    ],
  ])('report %s once, with its fix', async (_, breakSetup, check, fix) => {
    const slack = await startSlack();
    await breakSetup(new SlackSimulatorControls(slack.url));
    expect(await findFailures(slack)).toEqual({ [check]: expect.stringMatching(fix) });
  });

  it('report a proxy that requires a login, unless NO_PROXY bypasses it', async () => {
    const proxy = await startHttpProxy('refuse');
    onTestFinished(proxy.stop);
    const access = { ...(await startSlack()), proxy: { url: proxy.url.href, except: 'example.com' } };
    expect(await findFailures(access)).toEqual({
      'Slack bot token': expect.stringMatching(/407.*HTTPS_PROXY/),
    });
    access.proxy.except += ',127.0.0.1';
    expect(await findFailures(access)).toEqual({});
  });

  it('report a certificate that is not trusted', async () => {
    const [cert, key] = await Promise.all(
      ['cert', 'key'].map((name) => readFile(`test/fixtures/tls/localhost-${name}.pem`)),
    );
    const { port } = await startStubOcpServer({}, { cert, key });
    const apiUrl = `https://127.0.0.1:${port}/api/`;
    expect(await findFailures({ botToken: 'xoxb-1', appToken: 'xapp-1', apiUrl })).toEqual({
      'Slack bot token': expect.stringContaining('NODE_EXTRA_CA_CERTS'),
    });
  });
});

describe('a running bot', () => {
  it.each([
    ['a mistyped channel ID', 'C0TYPO'],
    ['a private channel without the bot', 'G0SECRET'],
  ])('starts with %s, and gives the fix in the log and in Slack', async (_, channel) => {
    const secret = {
      id: 'G0SECRET',
      name: 'secret',
      kind: 'private',
      topic: '',
      members: ['U0ADA'],
    } as const;
    const app = await startApp({
      seed: { ...exampleWorkspace, channels: [...exampleWorkspace.channels, secret] },
    });
    const { ada } = app;
    expect(app.log()).not.toContain('setup check failed');
    await app.restart(channel);
    await expect.poll(app.log).toContain(CHANNEL_ADVICE);
    for (const command of ['/moveout list', '/moveout doctor'])
      expect(await captureEphemeralReply(ada, () => ada.runCommand(command))).toContain(CHANNEL_ADVICE);
    expect((await openForm(ada, 'payments')).text()).toContain(CHANNEL_ADVICE);
  });

  it('logs each OCP that it cannot read, after it is ready', async () => {
    const tokens = { SLACK_BOT_TOKEN: 'xoxb-1', SLACK_APP_TOKEN: 'xapp-1', MOVEOUT_CHANNEL: CHANNEL };
    const env = {
      ...tokens,
      ...(await serveExampleOcps()),
      OCP_SH_PASSWORD: 'Wrong-Secret-7',
    };
    const app = await startApp({ env });
    await expect.poll(app.log).toMatch(/"ready".*setup check failed[^\n]*OCP sh[^\n]*OCP_SH_PASSWORD/s);
    expect(app.log().match(/setup check failed/g)).toHaveLength(1);
  });

  it.each([
    ['valid', '"connected to Slack"'],
    ['invalid_auth', 'fatal: .*SLACK_APP_TOKEN'],
  ] as const)(
    'starts without Slack, and reports its late response to an app token that is %s',
    async (app_token, outcome) => {
      const app = await startApp();
      expect(app.log()).toMatch(/"ready".*"slack":"connected"/);
      expect(app.log()).not.toContain('connected to Slack');
      // Slack answers the first call for a connection only after startup has given up waiting for it.
      const expireStartupWait = watchTimeouts(3_000);
      const slackResponse = createGate();
      const realFetch = fetch;
      const slowFetch = vi.spyOn(globalThis, 'fetch').mockImplementation(async (url, init) => {
        if (String(url).endsWith('apps.connections.open')) {
          slowFetch.mockRestore();
          await expireStartupWait();
          await slackResponse.opened;
        }
        return realFetch(url, init);
      });
      onTestFinished(() => slowFetch.mockRestore());
      await app.restart();
      expect(app.log()).toMatch(/"ready".*"slack":"connecting".*\n.*"not connected to Slack/);
      await app.controls.setApp({ app_token });
      slackResponse.open();
      await expect.poll(() => `${app.log()} fatal: ${app.fatalErrors}`).toMatch(new RegExp(outcome));
    },
  );

  it('warns about another process on the same Slack app, in the log and in doctor', async () => {
    const app = await startApp();
    expect(app.log()).not.toContain('another process');
    const otherInstance = await RawSocketClient.connect(app.slack);
    await app.restart();
    await expect.poll(app.log).toContain('another process');
    await otherInstance.close();
    await app.grace.runCommand('/moveout doctor');
    await app.grace.waitForMessage(CHANNEL, /another connection.*hours/);
  });

  it('refuses to start practice mode while another process is connected', async () => {
    const app = await startApp({ env: { OCP_NAMES: 'example', MOVEOUT_PRACTICE: 'yes' } });
    const otherInstance = await RawSocketClient.connect(app.slack);
    await expect(app.restart()).rejects.toThrow('another connection');
    await otherInstance.close();
    await app.restart();
  });

  it('links to a card in its own channel after MOVEOUT_CHANNEL has changed, once Slack returns the link', async () => {
    const { ada, restart, controls } = await startApp();
    await submitMoveOutForm(ada, 'payments');
    await restart('G0DBA');
    await controls.injectFault({
      kind: 'fail',
      method: 'chat.getPermalink',
      error: 'message_not_found',
      times: 1,
    });
    const list = () => captureEphemeralReply(ada, () => ada.runCommand('/moveout status'));
    for (const text of [await list(), await list(), await list()]) expect(text).toContain('payments');
    const calls = (await controls.listCalls()).filter(({ method }) => method === 'chat.getPermalink');
    expect(calls).toMatchObject([{ ok: false }, { ok: true }]);
  });

  it('looks up no users at startup', async () => {
    const app = await startApp({ env: { MOVEOUT_APPROVERS: 'U0ADA,U0GRACE', MOVEOUT_ADMINS: 'U0LINUS' } });
    expect((await app.controls.listCalls()).map(({ method }) => method)).not.toContain('users.info');
  });

  it('logs that its tokens belong to different apps', async () => {
    const app = await startApp({ seed: { ...exampleWorkspace, appTokenAppId: 'A0OTHER' } });
    await expect.poll(app.log).toMatch(/SLACK_BOT_TOKEN.*A0MOVEOUT.*SLACK_APP_TOKEN.*A0OTHER/);
    expect(app.fatalErrors).toEqual([]);
  });

  it('works when installed org-wide, but not for guests or external users', async () => {
    const env = { MOVEOUT_APPROVERS: 'S0DBA' };
    const app = await startApp({ env, seed: { ...exampleWorkspace, orgId: 'E0HARBOUR' } });
    for (const user of [app.guest, new UserDriver(app.slack.url, 'U0STRANGER')])
      expect((await openForm(user, 'payments')).text()).toContain('Only full members');
    const card = await submitMoveOutForm(app.ada, 'payments');
    await clickCardAction(app.grace, card, 'approve');
    await app.waitForStatus(card, ({ approvedBy }) => approvedBy.includes(app.grace.id));
    expect(app.log()).not.toContain('setup check failed');
  });

  it('gives a user group in MOVEOUT_ADMINS no permission and no direct messages', async () => {
    const onCall = { id: 'S0ONCALL', handle: 'on-call', name: 'On call', members: ['U0OUTSIDE'] };
    const { ada, linus, olga, controls } = await startApp({
      env: { MOVEOUT_ADMINS: 'S0ONCALL,U0LINUS' },
      seed: { ...exampleWorkspace, usergroups: [onCall] },
    });
    const card = await submitMoveOutForm(ada, 'payments');
    expect((await olga.openHome()).text()).not.toContain('payments');
    await controls.setArchived(card.channel, true);
    await clickCardAction(linus, card, 'approve');
    await linus.waitForDirectMessage(/is_archived/);
    expect(await olga.fetchDirectMessages()).toEqual([]);
  });
});
