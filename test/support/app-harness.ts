/** Runs the whole bot in the test process: a real Bolt app against the Slack and OCP simulators. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runShutdownHooks, type ShutdownHook, startMoveout } from '../../src/app/app.ts';
import { openOcps } from '../../src/app/ocp-factory.ts';
import { loadConfig } from '../../src/config/config.ts';
import { DAY_MS, getLastMorning } from '../../src/domain/schedule/calendar.ts';
import { DEFAULT_TIMEOUTS, type Timeouts } from '../../src/engine/timeouts.ts';
import { formatError } from '../../src/lib/errors.ts';
import { createLogger } from '../../src/observability/logger.ts';
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import { type ConsoleAction, listConsoleActions } from '../../src/simulators/ocp/console-actions.ts';
import { openOcpSimulators } from '../../src/simulators/ocp/factory.ts';
import type { OcpSimulator } from '../../src/simulators/ocp/simulator.ts';
import type { MessageSnapshot } from '../../src/simulators/slack/shared/protocol.ts';
import { type SlackSimulator, startSlackSimulator } from '../../src/simulators/slack/simulator.ts';
import { createFaultInjector } from './fault-injector.ts';
import { saveBlockSamples } from './slack/block-samples.ts';
import { getMessageText } from './slack/block-text.ts';
import { waitForCardAction } from './slack/card-driver.ts';
import { SlackSimulatorControls } from './slack/control-client.ts';
import type { ModalDriver } from './slack/modal-driver.ts';
import { UserDriver } from './slack/user-driver.ts';
import { waitUntil } from './wait-until.ts';

export const ENCRYPTION_KEY = 'Correct-Horse-7-Battery';
export const CHANNEL = 'C0ONCALL';
const FAST_TIMEOUTS = {
  ...DEFAULT_TIMEOUTS,
  taskPollMs: 20,
  stalledPollMs: 100,
  retryDelayMs: 50,
  stallAfterMs: 2_000,
  debounceMs: 1_000,
  unmanagedStallAfterMs: 2_000,
  warnAfterMs: 500,
  recoveryGraceMs: 200,
  cardRefreshMs: 1_000,
  healthCacheMs: 50,
};

/** How a test configures the bot and its simulators. */
export interface AppHarnessOptions {
  /** Extra environment variables, such as `MOVEOUT_APPROVALS`. */
  readonly env?: Readonly<Record<string, string>>;
  /** Wraps each simulated OCP client to change its behavior for the whole test. */
  readonly wrapOcp?: (ocp: OcpClient) => OcpClient;
  /** OCP clients to configure in addition to the simulators. */
  readonly otherOcps?: readonly OcpClient[];
  /** Lets node-cron schedule the hourly check. By default, the test triggers it. */
  readonly useRealCron?: true;
  /** Overrides for the shortened test timeouts. */
  readonly timeouts?: Partial<Timeouts>;
  /** The bot reaches Slack only through this HTTP proxy. */
  readonly proxy?: URL;
}

/** The running bot with its Slack and OCP simulators. */
export type AppHarness = Awaited<ReturnType<typeof startAppHarness>>;

/** Starts the bot and the simulators. The caller must call `stop`. */
export async function startAppHarness({
  env = {},
  wrapOcp = (ocp) => ocp,
  otherOcps = [],
  useRealCron,
  timeouts,
  proxy,
}: AppHarnessOptions = {}) {
  const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
  const { botToken, appToken, apiUrl } = slack;
  const dataDir = await mkdtemp(join(tmpdir(), 'moveout-test-'));
  const logLines: string[] = [];
  const fatalErrors: string[] = [];
  const config = loadConfig(env);
  const log = createLogger('debug', (line) => logLines.push(line), config.secrets);
  const faults = createFaultInjector();
  let sourceOcp: OcpSimulator | undefined;
  function getOcpState() {
    if (sourceOcp === undefined) throw new Error('This harness has no OCP simulator.');
    return sourceOcp.state();
  }
  let consoleActions: () => readonly ConsoleAction[] = () => [];
  let clockOffsetMs = 0;
  const clock = { now: () => new Date(Date.now() + clockOffsetMs) };
  let runHourlyCheck: () => unknown = () => undefined;

  const shutdownHooks: ShutdownHook[] = [];
  const stop = () => runShutdownHooks(shutdownHooks, log);
  const scheduleHourly = (check: () => unknown) => {
    runHourlyCheck = check;
    return () => undefined;
  };
  async function start(channel = CHANNEL) {
    await startMoveout({
      config,
      shutdownHooks,
      slack: { botToken, appToken, apiUrl, ...(proxy && { proxy: { url: proxy.href, except: undefined } }) },
      channel,
      storageLocation: dataDir,
      log,
      timeouts: { ...FAST_TIMEOUTS, ...timeouts },
      slackRateLimitWindowMs: 300,
      clock,
      ...(!useRealCron && { scheduleHourly }),
      startTicker(tick) {
        const timer = setInterval(tick, 10);
        return () => clearInterval(timer);
      },
      onFatalError: (error) => fatalErrors.push(formatError(error)),
      async openOcps(_config, _log, directory) {
        if (config.ocps.length > 0) {
          const opened = await openOcps(config, log, directory, clock);
          consoleActions = opened.listConsoleActions ?? consoleActions;
          return opened;
        }
        const { hz, sh } = await openOcpSimulators({
          ...config,
          folder: directory,
          subtaskDurationMs: 5,
          clock,
          log,
        });
        sourceOcp = hz;
        consoleActions = () => listConsoleActions([hz, sh]);
        hz.start();
        sh.start();
        return {
          ocps: [...[hz.ocp, sh.ocp].map(wrapOcp), ...otherOcps].map((client) =>
            faults.wrap(client.name, client),
          ),
          stop: async () => {
            await hz.stop();
            await sh.stop();
          },
        };
      },
    }).catch(async (error: unknown) => {
      await stop();
      throw error;
    });
  }

  await start();
  const controls = new SlackSimulatorControls(slack.url);
  return {
    ...createUserDrivers(slack),
    /** Records the bot's calls to the OCP simulators and injects faults into them. */
    faults,
    controls,
    slack,
    dataDir,
    /** Returns the log output so far. */
    log: () => logLines.join(''),
    /** The errors that made the bot shut itself down. */
    fatalErrors,
    /** Advances the clock to 09:00 on the next day and runs the hourly check. */
    async advanceToNextMorning(): Promise<void> {
      const next = new Date(clock.now().getTime() + DAY_MS);
      clockOffsetMs = getLastMorning(next, config.calendar.timezone).getTime() - Date.now();
      // A fresh heartbeat keeps the bot from treating the clock jump as downtime.
      await writeFile(join(dataDir, 'alive.json'), JSON.stringify({ id: 'alive', at: clock.now() }));
      await runHourlyCheck();
    },
    /** Runs the pending OCP console actions whose label matches, and returns their labels. */
    async runConsoleActions(labelPattern = /./): Promise<readonly string[]> {
      const actions = consoleActions().filter(({ label }) => labelPattern.test(label));
      for (const { run } of actions) await run();
      return actions.map(({ label }) => label);
    },
    /** Returns the state of OCP `hz`. */
    getOcpState,
    /** Lists the names of a cluster's hosts that are still in OCP `hz`. */
    listHostNames: (cluster: string) =>
      getOcpState().hosts.flatMap(({ name }) => (name.startsWith(`${cluster}-`) ? [name] : [])),
    /** Lists the clusters in OCP `hz`. */
    listClusters: async () => (await sourceOcp?.ocp.listClusters()) ?? [],
    setHostStatus: async (id: number, status: string) => sourceOcp?.setHostStatus(id, status),
    /** Restarts the bot on the same data. */
    async restart(channel?: string, whileStopped: () => unknown = () => undefined) {
      await stop();
      await whileStopped();
      await start(channel);
    },
    async stop() {
      await stop();
      await saveBlockSamples([
        ...(await controls.listCalls()).map(({ args }) => args),
        ...(await controls.listAcks()),
      ]);
      await slack.stop();
      await rm(dataDir, { recursive: true, force: true });
    },
  };
}

function createUserDrivers({ url }: SlackSimulator) {
  return {
    ada: new UserDriver(url, 'U0ADA'),
    grace: new UserDriver(url, 'U0GRACE'),
    linus: new UserDriver(url, 'U0LINUS'),
    guest: new UserDriver(url, 'U0GUEST'),
    /** A full member who is not in the channel. */
    olga: new UserDriver(url, 'U0OUTSIDE'),
  };
}

/** Opens the request form for a cluster and selects a move-out without a target. */
export async function openMoveOutForm(
  user: UserDriver,
  cluster: string,
  channel = CHANNEL,
): Promise<ModalDriver> {
  await user.runCommand(`/moveout ${cluster}`, channel);
  // The form has no input fields yet if OCP sh cannot take over the cluster.
  return selectNoTarget(await user.waitForView(/take it over myself|Type move out/));
}

/** Selects clusters by name prefix in the picker. Returns the modal, which then shows the request form. */
export async function selectClusters(user: UserDriver, ...clusters: readonly string[]): Promise<ModalDriver> {
  await user.runCommand('/moveout');
  const picker = await user.waitForView(/\[Next\]/);
  for (const cluster of clusters) await picker.check(new RegExp(`^${cluster}`));
  await picker.submit();
  return picker;
}

/** Selects a move-out without a target, if the form offers that choice. */
export async function selectNoTarget(form: ModalDriver): Promise<ModalDriver> {
  if (!/take it over myself/.test(form.text())) return form;
  await form.select('I take it over myself', { label: 'To' });
  return form.waitForText(/\[x\] I take it over myself/);
}

/** Fills in the fields that every request form has. `approvers` holds the approvers' user IDs. */
export async function fillRequestForm(
  form: ModalDriver,
  {
    approvers = ['U0GRACE'],
    reason = 'It moves to the new OCP',
    key = ENCRYPTION_KEY,
    phrase = 'move out',
  } = {},
): Promise<void> {
  if (/Encryption key/.test(form.text())) await form.type(/Encryption key/, key);
  await form.type('Reason', reason);
  await form.selectUsers(/^Ask/, approvers);
  await form.type(CONFIRMATION_LABEL, phrase);
}

const CONFIRMATION_LABEL = /Type move out/;
const PROXYRO_PASSWORD_LABEL = /Password of proxyro@sys/;
const EXPORTED_LABEL = /I exported the credentials/;
const ROOT_PASSWORD_LABEL = /^Password of root@sys$/;

/** Requests a move-out and returns the request's card. */
export async function submitMoveOutForm(
  user: UserDriver,
  cluster: string,
  input: Parameters<typeof fillRequestForm>[1] = {},
): Promise<MessageSnapshot> {
  const form = await openMoveOutForm(user, cluster);
  await fillRequestForm(form, input);
  await form.submit();
  if (Object.keys(form.errors).length > 0)
    throw new Error(`The form was rejected: ${JSON.stringify(form.errors)}`);
  return waitForCardAction(user, 'approve', cluster);
}

type MigrationFormInput = Parameters<typeof fillRequestForm>[1] &
  Partial<Readonly<Record<'password' | 'credential' | 'proxyro', string>>>;

/** Completes and submits the open form, keeping the preselected target (OCP sh). */
export async function submitMigrationForm(
  user: UserDriver,
  {
    password = 'example-sys',
    credential = 'ops-ssh',
    proxyro = 'example-sys',
    ...input
  }: MigrationFormInput = {},
): Promise<ModalDriver> {
  const form = await user.waitForView(CONFIRMATION_LABEL);
  // The field is absent if a password program supplies the password.
  if (/root@sys/.test(form.text())) await form.type(ROOT_PASSWORD_LABEL, password);
  if (/Applications reach/.test(form.text())) await form.select('directly');
  if (PROXYRO_PASSWORD_LABEL.test(form.text())) await form.type(PROXYRO_PASSWORD_LABEL, proxyro);
  if (/SSH credential/.test(form.text())) await form.select(credential);
  if (EXPORTED_LABEL.test(form.text())) await form.check(EXPORTED_LABEL);
  await fillRequestForm(form, input);
  await form.submit();
  return form;
}

/** Runs `action` and returns the text of the ephemeral messages that the user receives afterward. */
export async function captureEphemeralReply(
  user: UserDriver,
  action: () => Promise<unknown>,
  channel = CHANNEL,
): Promise<string> {
  const previousCount = (await user.fetchMessages(channel)).filter(
    ({ ephemeral }) => ephemeral === true,
  ).length;
  await action();
  return waitUntil(
    async () => {
      const replies = (await user.fetchMessages(channel)).filter(({ ephemeral }) => ephemeral === true);
      return replies.length > previousCount
        ? replies.slice(previousCount).map(getMessageText).join('\n')
        : undefined;
    },
    () => `${user.id} received no ephemeral reply.`,
  );
}
