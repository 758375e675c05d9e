/**
 * `moveout doctor`, run as the built program where the process matters, and otherwise in the test process. It exits
 * with 1 if a check fails. It changes nothing, so it skips each check that would need a write or a socket to Slack.
 */

import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { formatEnvLine } from '../../../src/config/env-file.ts';
import { type SlackSimulator, startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { FORMAT_VERSION } from '../../../src/storage/format-version.ts';
import { runDoctor, runDoctorInProcess } from '../../support/app/run-doctor.ts';
import { serveExampleOcps } from '../../support/app/test-app.ts';
import { buildRequestedEvent } from '../../support/domain/requests.ts';
import { spawnBot } from '../../support/process/bot-process.ts';
import { CHANNEL } from '../../support/slack/ids.ts';
import { snapshotDirectory } from '../../support/system/directory-snapshot.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { preload, startCommand } from './command.ts';

/** What only a real migration would show. `File access` is skipped too, because the service may run as another user. */
const UNTRIED_IN_OCPS = ['Other clusters', 'Access from OCP to the hosts', 'Other OCP operations'];

async function startSlack(): Promise<SlackSimulator> {
  const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
  onTestFinished(slack.stop);
  return slack;
}

/**
 * Returns a working setup with the OCPs hz and sh. Its data directory, inside `parent`, does not exist yet. Slack knows
 * the user U0ADA and the group S0DBA.
 */
async function createWorkingSetup() {
  const slack = await startSlack();
  const parent = await createTempDir();
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    MOVEOUT_CHANNEL: CHANNEL,
    MOVEOUT_APPROVERS: 'S0DBA,U0ADA',
    MOVEOUT_REQUESTERS: 'U0ADA',
    MOVEOUT_DATA_DIR: join(parent, 'moveout', 'data'),
    ...(await serveExampleOcps()),
  };
  return { env, parent };
}

describe('doctor with a working setup', () => {
  it('passes every check that only reads, skips the others, and creates nothing for a new installation', async () => {
    const { env, parent } = await createWorkingSetup();

    const report = await runDoctorInProcess(env);

    expect(report).toMatchObject({
      code: 0,
      failed: [],
      skipped: [
        'Slack connection',
        'Slack actions',
        'Storage write test',
        'Stored secrets and heartbeat',
        ...UNTRIED_IN_OCPS,
        'File access',
      ],
    });
    expect(report.passed).toEqual([
      'Configuration',
      'Slack bot token',
      'Slack permissions',
      'Slack app token',
      'Slack tokens match',
      'Slack channel',
      'User groups in MOVEOUT_APPROVERS',
      'Users in MOVEOUT_APPROVERS',
      'Users in MOVEOUT_REQUESTERS',
      `Storage (${env.MOVEOUT_DATA_DIR})`,
      'Key',
      'OCP hz',
      'OCP sh',
      'OCP addresses',
      'Takeover permission in OCP hz',
      'Takeover permission in OCP sh',
    ]);
    expect(report.output).toContain('new installation');
    expect(await readdir(parent)).toEqual([]);
  });

  it.each(['docs/installation.md', 'docs/operations.md'])(
    'passes with the arguments of each doctor command that %s shows',
    async (page) => {
      const { env, parent } = await createWorkingSetup();
      const envFile = join(parent, 'moveout.env');
      await writeFile(
        envFile,
        Object.entries(env)
          .map(([name, value]) => formatEnvLine(name, value))
          .join('\n'),
      );

      // Collect the commands from the page's shell examples, and make sure that none is missed.
      const script = (await readFile(page, 'utf8')).match(/```bash\n[^`]*```/g)?.join('\n') ?? '';
      // What follows the script, or the name of the image or service, is passed to Moveout.
      const commands = [...script.matchAll(/^(.*(?:dist\/main\.js| moveout)) (doctor.*?)(?: &&)?$/gm)];
      expect(commands).toHaveLength(script.match(/^.* doctor\b/gm)?.length ?? 1);

      // A command without `--env` runs in a container, which has its settings in the environment.
      const containerEnv = {
        ...env,
        NODE_ENV: 'production',
        MOVEOUT_METRICS_HOST: '0.0.0.0',
        MOVEOUT_METRICS_PORT: '9464',
      };
      const argumentLists = commands.map(([, , text = '']) => text.replace(/--env \S+/, '--env FILE'));

      for (const text of new Set(argumentLists)) {
        const args = text.split(' ').map((arg) => (arg === 'FILE' ? envFile : arg));
        const doctor = spawnBot(args.includes('--env') ? {} : containerEnv, { args });

        expect((await doctor.exited).code, doctor.stdout() + doctor.stderr()).toBe(0);
        expect(doctor.stdout()).toContain(`Storage (${env.MOVEOUT_DATA_DIR})`);
        expect(doctor.stdout()).not.toContain('is ignored');
      }
    },
  );

  it('opens no socket and changes no file next to a running bot', async (context) => {
    skipWithout(context, 'signals');

    // Both processes print the headers of their HTTP requests, which reveals a WebSocket handshake.
    const logRequests = `import { subscribe } from 'node:diagnostics_channel';
    subscribe('undici:client:sendHeaders', ({ headers }) => console.error(headers));`;
    const env = { ...(await createWorkingSetup()).env, ...preload(logRequests) };
    const websocketHandshake = /upgrade: websocket/i;
    const bot = await startCommand('start', env);
    await bot.waitForOutput(/"message":"ready"/);
    await bot.waitForOutput(websocketHandshake);

    // A suspended bot keeps its lease and its socket, so any change to the files would be doctor's.
    bot.kill('SIGSTOP');
    const before = await snapshotDirectory(env.MOVEOUT_DATA_DIR);

    const report = await runDoctor(env);

    expect(report).toMatchObject({ code: 0, failed: [] });
    expect(report.output).not.toContain('new installation');
    expect(report.stderr).toContain('POST /api/auth.test');
    expect(report.stderr).not.toMatch(websocketHandshake);
    expect(await snapshotDirectory(env.MOVEOUT_DATA_DIR)).toEqual(before);
  });

  it('checks only the configuration if there are no settings, because the demo simulates the rest', async () => {
    const report = await runDoctorInProcess({});

    expect(report).toMatchObject({
      code: 0,
      passed: ['Configuration'],
      skipped: ['Slack', 'Storage', 'OCPs', 'File access'],
    });
  });

  it('lists all skipped checks of a healthy setup in one line, right before the summary', async () => {
    const { output } = await runDoctorInProcess((await createWorkingSetup()).env);

    expect(output.match(/^skipped/gm)).toHaveLength(1);
    expect(output).toMatch(/^skipped .*\n\nChecks:/m);
  });

  it('skips the storage in practice mode, which keeps no data, and warns that MOVEOUT_DATA_DIR is ignored', async () => {
    const report = await runDoctorInProcess({
      ...(await createWorkingSetup()).env,
      MOVEOUT_PRACTICE: 'yes',
    });

    expect(report.output).toContain('MOVEOUT_DATA_DIR');
    expect(report).toMatchObject({
      code: 0,
      warnings: ['Configuration'],
      skipped: ['Slack connection', 'Slack actions', 'Storage', ...UNTRIED_IN_OCPS, 'File access'],
    });
  });
});

describe('doctor with a faulty setup', () => {
  it('fails the storage check for a record without a signature if a key is set, names it, and leaves it alone', async () => {
    const { env } = await createWorkingSetup();
    const directory = env.MOVEOUT_DATA_DIR;
    await mkdir(join(directory, 'active'), { recursive: true });
    await writeFile(join(directory, 'version'), String(FORMAT_VERSION));
    const record = {
      format: FORMAT_VERSION,
      id: 'MO-FORGED',
      events: [buildRequestedEvent()],
      cursor: { postedSeq: 0 },
    };
    await writeFile(join(directory, 'active', 'MO-FORGED.json'), JSON.stringify(record));
    const before = await snapshotDirectory(directory);

    const report = await runDoctorInProcess({ ...env, MOVEOUT_KEY_FILE: 'test/fixtures/data-key.txt' });

    expect(report).toMatchObject({ code: 1, failed: [`Storage (${directory})`] });
    expect(report.output).toMatch(/MO-FORGED.json.*not signed/);
    expect(await snapshotDirectory(directory)).toEqual(before);
  });

  it('reports several mistakes at once, each with its setting and without secrets', async () => {
    const { env, parent } = await createWorkingSetup();
    // The name of this file looks like a Slack token, so the report must mask it.
    await writeFile(join(parent, 'xoxb-1-file'), 'A file is in the way.');
    const mistakes = {
      MOVEOUT_CHANNEL: 'C0TYPO',
      MOVEOUT_DATA_DIR: join(parent, 'xoxb-1-file'),
      OCP_SH_PASSWORD: 'Wrong-Secret-7',
      OCP_HZ_URL: 'http://127.0.0.1:1',
    };

    const report = await runDoctorInProcess({ ...env, ...mistakes });

    expect(report).toMatchObject({
      code: 1,
      failed: ['Slack channel', `Storage (${join(parent, 'xoxb-***')})`, 'OCP hz', 'OCP sh'],
    });
    for (const setting of Object.keys(mistakes)) expect(report.output).toContain(setting);
    // These are parts of the wrong password, the OCPs' real one, and the two Slack tokens.
    expect(report.output).not.toMatch(/Wrong-Secret|Sesame|xoxb-\w|xapp-/);
  });

  it.each([
    { setting: 'OCP_HZ_URL', check: 'OCP hz' },
    { setting: 'OCP_HZ_PROXY', check: 'OCP hz' },
    { setting: 'SLACK_API_URL', check: 'Slack bot token' },
  ])(
    "names the fix, without OpenSSL's text, if $setting uses https for an http port",
    async ({ setting, check }) => {
      const { env } = await createWorkingSetup();
      const wrongUrl = `https://localhost:${new URL(env.SLACK_API_URL).port}`;

      const report = await runDoctorInProcess({ ...env, [setting]: wrongUrl });

      expect(report.failed).toEqual([check]);
      expect(report.output).not.toContain('SSL routines');
      expect(report.output).toMatch(new RegExp(`plain http.*${setting}`));
    },
  );

  it('names every invalid setting, and runs no other check', async () => {
    const report = await runDoctorInProcess({ MOVEOUT_APPROVALS: 'two', MOVEOUT_TIMEZONE: 'Mars' });

    expect(report).toMatchObject({ code: 1, failed: ['Configuration'], passed: [] });
    for (const setting of ['MOVEOUT_APPROVALS', 'MOVEOUT_TIMEZONE']) expect(report.output).toContain(setting);
  });

  it('names a user and a group that Slack does not know, each under its setting', async () => {
    // IDs of users begin with U, and those of groups with S. The groups of all settings are checked before the users.
    const lists = { MOVEOUT_REQUESTERS: 'U0ADA,U0TYPO', MOVEOUT_ADMINS: 'U0ADA,S0DBA,S0OLD' };

    const report = await runDoctorInProcess({ ...(await createWorkingSetup()).env, ...lists });

    expect(report).toMatchObject({
      failed: ['User groups in MOVEOUT_ADMINS', 'Users in MOVEOUT_REQUESTERS'],
      output: expect.stringMatching(/: S0OLD\..*: U0TYPO\./s),
    });
  });
});
