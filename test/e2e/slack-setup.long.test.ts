/** Mistakes in the Slack setup: what the checks, the startup log and Slack users are told. */

import { readFile } from 'node:fs/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createSlackClients } from '../../src/cli/doctor.ts';
import { loadConfig } from '../../src/config/config.ts';
import { createSlackChecks } from '../../src/doctor/slack-checks.ts';
import { runChecks } from '../../src/lib/diagnostics.ts';
import { startSlackSimulator } from '../../src/simulators/slack/simulator.ts';
import { exampleWorkspace } from '../../src/simulators/slack/workspace-seed.ts';
import type { SlackConnectionConfig } from '../../src/slack/client/web-client.ts';
import { captureEphemeralReply, openForm, submitMoveOutForm } from '../support/app/app-harness.ts';
import { serveExampleOcps, startApp } from '../support/app/test-app.ts';
import { startStubOcpServer } from '../support/ocp/stub-server.ts';
import { clickCardAction } from '../support/slack/card-driver.ts';
import { SlackSimulatorControls } from '../support/slack/control-client.ts';
import { CHANNEL } from '../support/slack/ids.ts';
import { MANIFEST, RawSocketClient } from '../support/slack/simulator-harness.ts';
import { UserDriver } from '../support/slack/user-driver.ts';
import { startHttpProxy } from '../support/system/http-proxy.ts';
import { createGate, watchTimeouts } from '../support/system/timeout-control.ts';
import { STARTUP_WAIT_MS, startPatiently } from './startup-wait.ts';

const CHANNEL_ADVICE = 'Invite @Moveout, or check MOVEOUT_CHANNEL';

describe('the Slack checks', () => {
  async function startSlack() {
    const slack = await startSlackSimulator({ manifest: MANIFEST });
    onTestFinished(slack.stop);
    return slack;
  }

  /** Runs the checks with the user group S0DBA as approvers. Returns each failed one's message by its name. */
  async function findFailures(access: SlackConnectionConfig) {
    const config = loadConfig({ MOVEOUT_APPROVERS: 'S0DBA' });
    const checks = createSlackChecks({ ...createSlackClients(access), channel: CHANNEL, config });
    const failures = (await runChecks(checks, String)).filter(({ kind }) => kind === 'failed');
    return Object.fromEntries(failures.map(({ name, message }) => [name, message]));
  }

  interface SlackSetupCase {
    readonly mistake: string;
    readonly breakSetup: (controls: SlackSimulatorControls) => Promise<void>;
    /** The only check that fails. */
    readonly check: string;
    /** What its message tells the user to look at. */
    readonly fix: RegExp;
  }

  it.each<SlackSetupCase>([
    {
      mistake: 'an uninstalled app',
      breakSetup: (controls) => controls.setApp({ bot_token: 'account_inactive' }),
      check: 'Slack bot token',
      fix: /SLACK_BOT_TOKEN.*app is installed/,
    },
    {
      mistake: 'a revoked app token',
      breakSetup: (controls) => controls.setApp({ app_token: 'invalid_auth' }),
      check: 'Slack app token',
      fix: /SLACK_APP_TOKEN.*Basic Information/,
    },
    {
      mistake: 'an app token without its scope',
      breakSetup: (controls) => controls.setApp({ app_token: 'missing_scope' }),
      check: 'Slack app token',
      fix: /SLACK_APP_TOKEN.*connections:write/,
    },
    {
      mistake: 'an app without Socket Mode',
      breakSetup: (controls) =>
        controls.setManifest(MANIFEST.replace('socket_mode_enabled: true', 'socket_mode_enabled: false')),
      check: 'Slack app token',
      fix: /Socket Mode is off/,
    },
    {
      mistake: 'a missing scope',
      breakSetup: (controls) => controls.setManifest(MANIFEST.replace('- files:write', '')),
      check: 'Slack permissions',
      fix: /files:write.*bot token scopes/,
    },
    {
      mistake: 'an archived channel',
      breakSetup: (controls) => controls.setArchived(CHANNEL, true),
      check: 'Slack channel',
      fix: /MOVEOUT_CHANNEL/,
    },
    {
      mistake: 'a plan without user groups',
      breakSetup: (controls) => controls.setApp({ usergroups: false }),
      check: 'User groups in MOVEOUT_APPROVERS',
      fix: /paid Slack plan/,
    },
    {
      mistake: 'an unknown user group',
      breakSetup: (controls) =>
        controls.injectFault({ kind: 'fail', method: 'usergroups.users.list', error: 'no_such_subteam' }),
      check: 'User groups in MOVEOUT_APPROVERS',
      fix: /S0DBA.*MOVEOUT_APPROVERS/,
    },
  ])('report $mistake in only one check, with its fix', async ({ breakSetup, check, fix }) => {
    const slack = await startSlack();
    await breakSetup(new SlackSimulatorControls(slack.url));

    expect(await findFailures(slack)).toEqual({ [check]: expect.stringMatching(fix) });
  });

  it('report a proxy that requires a login, unless NO_PROXY bypasses it', async () => {
    const proxy = await startHttpProxy('refuse');
    onTestFinished(proxy.stop);
    const access = { ...(await startSlack()), proxy: { url: proxy.url.href, except: 'example.com' } };

    // The proxy refuses with HTTP 407, "Proxy Authentication Required".
    expect(await findFailures(access)).toEqual({
      'Slack bot token': expect.stringMatching(/407.*HTTPS_PROXY/),
    });

    // The simulated Slack runs on 127.0.0.1.
    access.proxy.except += ',127.0.0.1';
    expect(await findFailures(access)).toEqual({});
  });

  it('report a certificate that is not trusted, and name the setting that adds its authority', async () => {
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
    { mistake: 'a mistyped channel ID', channel: 'C0TYPO' },
    { mistake: 'a private channel without the bot', channel: 'G0SECRET' },
  ])('starts with $mistake, and gives the fix in the log, the commands and the form', async ({ channel }) => {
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
    for (const command of ['/moveout list', '/moveout doctor']) {
      expect(await captureEphemeralReply(ada, () => ada.runCommand(command))).toContain(CHANNEL_ADVICE);
    }
    expect((await openForm(ada, 'payments')).text()).toContain(CHANNEL_ADVICE);
  });

  it('becomes ready despite a wrong OCP password, and then logs a failed check for only that OCP', async () => {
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

  /** Restarts a connected bot, which gives up waiting for Slack. Slack responds only once the test lets it. */
  async function restartBeforeSlackResponds() {
    const app = await startPatiently(startApp);
    expect(app.log()).toMatch(/"ready".*"slack":"connected"/);
    expect(app.log()).not.toContain('connected to Slack');

    const expireStartupWait = watchTimeouts(STARTUP_WAIT_MS);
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
    return { app, letSlackRespond: slackResponse.open };
  }

  it('starts without Slack, and logs the connection once Slack responds', async () => {
    const { app, letSlackRespond } = await restartBeforeSlackResponds();

    letSlackRespond();

    await expect.poll(app.log).toContain('"connected to Slack"');
  });

  it('starts without Slack, and fails with the name of the setting if Slack then rejects the app token', async () => {
    const { app, letSlackRespond } = await restartBeforeSlackResponds();

    await app.controls.setApp({ app_token: 'invalid_auth' });
    letSlackRespond();

    await expect.poll(() => app.fatalErrors).toContainEqual(expect.stringContaining('SLACK_APP_TOKEN'));
  });

  it('warns about another process on the same Slack app, in the log and in doctor', async () => {
    const app = await startApp();
    expect(app.log()).not.toContain('another process');

    const otherInstance = await RawSocketClient.connect(app.slack);
    await app.restart();
    await expect.poll(app.log).toContain('another process');

    // The other process would receive some of the commands, so it disconnects first. Doctor still reports it.
    await otherInstance.close();
    await app.grace.runCommand('/moveout doctor');
    // Its advice says that Slack may count a dead connection for about five hours.
    await app.grace.waitForMessage(CHANNEL, /another connection.*hours/);
  });

  it('refuses to start practice mode while another process is connected, whose clicks it could intercept', async () => {
    const app = await startApp({ env: { OCP_NAMES: 'example', MOVEOUT_PRACTICE: 'yes' } });
    const otherInstance = await RawSocketClient.connect(app.slack);

    await expect(startPatiently(app.restart)).rejects.toThrow('another connection');

    await otherInstance.close();
    await app.restart();
  });

  it('asks Slack for the link to a card in a new MOVEOUT_CHANNEL until it has one, and lists the request either way', async () => {
    const { ada, restart, reconcile, controls } = await startApp();
    const card = await submitMoveOutForm(ada, 'payments');
    await restart('G0DBA');
    // This posts the card again in the new channel.
    await reconcile(card);
    await controls.injectFault({
      kind: 'fail',
      method: 'chat.getPermalink',
      error: 'message_not_found',
      times: 1,
    });

    const fetchStatus = () => captureEphemeralReply(ada, () => ada.runCommand('/moveout status'));
    expect(await fetchStatus()).toContain('payments');
    expect(await fetchStatus()).toContain('payments');
    expect(await fetchStatus()).toContain('payments');

    // The first command gets no link, the second asks again, and the third reuses that link.
    const calls = (await controls.listCalls()).filter(({ method }) => method === 'chat.getPermalink');
    expect(calls).toMatchObject([{ ok: false }, { ok: true, args: { channel: 'G0DBA' } }]);
  });

  it('looks up no users at startup, not even the approvers and administrators that its settings name', async () => {
    const app = await startApp({ env: { MOVEOUT_APPROVERS: 'U0ADA,U0GRACE', MOVEOUT_ADMINS: 'U0LINUS' } });

    expect((await app.controls.listCalls()).map(({ method }) => method)).not.toContain('users.info');
  });

  it('keeps running if its two tokens belong to different apps, and logs the app of each', async () => {
    // The bot token belongs to the app A0MOVEOUT.
    const app = await startApp({ seed: { ...exampleWorkspace, appTokenAppId: 'A0OTHER' } });

    await expect.poll(app.log).toMatch(/SLACK_BOT_TOKEN.*A0MOVEOUT.*SLACK_APP_TOKEN.*A0OTHER/);
    expect(app.fatalErrors).toEqual([]);
  });

  it('works when installed org-wide, but not for guests or external users', async () => {
    const env = { MOVEOUT_APPROVERS: 'S0DBA' };
    const app = await startApp({ env, seed: { ...exampleWorkspace, orgId: 'E0HARBOUR' } });

    // In an org-wide installation, users have no team ID that would tell members from external users.
    for (const user of [app.guest, new UserDriver(app.slack.url, 'U0STRANGER')]) {
      expect((await openForm(user, 'payments')).text()).toContain('Only full members');
    }

    // Ada is a full member, and so is Grace, who is in the user group S0DBA.
    const card = await submitMoveOutForm(app.ada, 'payments');
    await clickCardAction(app.grace, card, 'approve');
    await app.waitForStatus(card, ({ approvedBy }) => approvedBy.includes(app.grace.id));
    expect(app.log()).not.toContain('setup check failed');
  });

  it('gives the members of a user group in MOVEOUT_ADMINS no permission and no direct messages', async () => {
    // Olga (U0OUTSIDE) is in the group but not in the channel. Linus is listed as an administrator himself.
    const onCall = { id: 'S0ONCALL', handle: 'on-call', name: 'On call', members: ['U0OUTSIDE'] };
    const { ada, linus, olga, controls } = await startApp({
      env: { MOVEOUT_ADMINS: 'S0ONCALL,U0LINUS' },
      seed: { ...exampleWorkspace, usergroups: [onCall] },
    });
    const card = await submitMoveOutForm(ada, 'payments');

    expect((await olga.openHome()).text()).not.toContain('payments');

    // Once the channel rejects messages, they go to the requester, the approvers and the administrators
    // directly.
    await controls.setArchived(card.channel, true);
    await clickCardAction(linus, card, 'approve');
    await linus.waitForDirectMessage(/is_archived/);
    expect(await olga.fetchDirectMessages()).toEqual([]);
  });
});
