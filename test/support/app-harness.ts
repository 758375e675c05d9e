/** The whole bot in this process: a real Bolt App against a local Slack, and a local OCP. */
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

export interface AppHarnessOptions {
  /** Settings beside the defaults, such as `MOVEOUT_APPROVALS`. */
  readonly env?: Readonly<Record<string, string>>;
  /** What an OCP does otherwise all the time. */
  readonly wrapOcp?: (ocp: OcpClient) => OcpClient;
  /** OCPs beside the local one. */
  readonly otherOcps?: readonly OcpClient[];
  /** node-cron says when it is nine in the morning, and not the test. */
  readonly useRealCron?: true;
  /** Times that are not to be shortened as usual. */
  readonly timeouts?: Partial<Timeouts>;
  /** The bot reaches Slack only through this HTTP proxy. */
  readonly proxy?: URL;
}

export type AppHarness = Awaited<ReturnType<typeof startAppHarness>>;

/** `stop` ends everything; `restart` ends the bot and starts it on the same data. */
export async function startAppHarness({
  env = {},
  wrapOcp = (ocp) => ocp,
  otherOcps = [],
  useRealCron: cron,
  timeouts,
  proxy,
}: AppHarnessOptions = {}) {
  const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
  const { botToken, appToken, apiUrl } = slack;
  const dataDir = await mkdtemp(join(tmpdir(), 'moveout-test-'));
  const lines: string[] = [];
  const ends: string[] = [];
  const config = loadConfig(env);
  const log = createLogger('debug', (line) => lines.push(line), config.secrets);
  const faults = createFaultInjector();
  let ocp: OcpSimulator | undefined;
  function ocpState() {
    if (ocp === undefined) throw new Error('This scene has no local OCP.');
    return ocp.state();
  }
  let consoleActions: () => readonly ConsoleAction[] = () => [];
  let aheadMs = 0;
  const clock = { now: () => new Date(Date.now() + aheadMs) };
  let checkClusters: () => unknown = () => undefined;

  const stops: ShutdownHook[] = [];
  const stop = () => runShutdownHooks(stops, log);
  const hours = (look: () => unknown) => {
    checkClusters = look;
    return () => undefined;
  };
  async function start(channel = CHANNEL) {
    await startMoveout({
      config,
      shutdownHooks: stops,
      slack: { botToken, appToken, apiUrl, ...(proxy && { proxy: { url: proxy.href, except: undefined } }) },
      channel,
      storageLocation: dataDir,
      log,
      timeouts: { ...FAST_TIMEOUTS, ...timeouts },
      slackRateLimitWindowMs: 300,
      clock,
      ...(!cron && { scheduleHourly: hours }),
      startTicker(look) {
        const timer = setInterval(look, 10);
        return () => clearInterval(timer);
      },
      onFatalError: (error) => ends.push(formatError(error)),
      async openOcps(_config, _log, folder) {
        if (config.ocps.length > 0) {
          const opened = await openOcps(config, log, folder, clock);
          consoleActions = opened.listConsoleActions ?? consoleActions;
          return opened;
        }
        const { hz, sh } = await openOcpSimulators({ ...config, folder, ocpPaceMs: 5, clock, log });
        ocp = hz;
        consoleActions = () => listConsoleActions([hz, sh]);
        hz.start();
        sh.start();
        return {
          ocps: [...[hz.ocp, sh.ocp].map(wrapOcp), ...otherOcps].map((one) => faults.wrap(one.name, one)),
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
    /** Between the bot and the local OCPs: notes their calls, and lets them fail. */
    faults,
    controls,
    slack,
    dataDir,
    /** Everything that was logged. */
    log: () => lines.join(''),
    /** Why the bot ended by itself. */
    fatalErrors: ends,
    /** It is nine in the morning of the next day. */
    async advanceToNextMorning(): Promise<void> {
      const next = new Date(clock.now().getTime() + DAY_MS);
      aheadMs = getLastMorning(next, config.calendar.timezone).getTime() - Date.now();
      // The bot has worked all night, with a sign of life every minute.
      await writeFile(join(dataDir, 'alive.json'), JSON.stringify({ id: 'alive', at: clock.now() }));
      await checkClusters();
    },
    /** Does all that there is to do in the consoles of the local OCPs, or what is named; gives what it was. */
    async runConsoleActions(named = /./): Promise<readonly string[]> {
      const todo = consoleActions().filter(({ label }) => named.test(label));
      for (const { run } of todo) await run();
      return todo.map(({ label }) => label);
    },
    /** What OCP `hz` has stored. */
    getOcpState: ocpState,
    /** The hosts of a cluster that OCP `hz` still has, by name. */
    listHostNames: (cluster: string) =>
      ocpState().hosts.flatMap(({ name }) => (name.startsWith(`${cluster}-`) ? [name] : [])),
    /** Of OCP `hz`, as the next one. */
    listClusters: async () => (await ocp?.ocp.listClusters()) ?? [],
    setHostStatus: async (id: number, status: string) => ocp?.setHostStatus(id, status),
    async restart(channel?: string, meanwhile: () => unknown = () => undefined) {
      await stop();
      await meanwhile();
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

export async function openMoveOutForm(
  person: UserDriver,
  cluster: string,
  channel = CHANNEL,
): Promise<ModalDriver> {
  await person.runCommand(`/moveout ${cluster}`, channel);
  // Without its fields where OCP sh cannot take the cluster.
  return selectNoTarget(await person.waitForView(/take it over myself|Type move out/));
}

/** Chooses clusters by the beginnings of their names; gives the modal, which becomes their form. */
export async function selectClusters(
  person: UserDriver,
  ...clusters: readonly string[]
): Promise<ModalDriver> {
  await person.runCommand('/moveout');
  const picker = await person.waitForView(/\[Next\]/);
  for (const cluster of clusters) await picker.check(new RegExp(`^${cluster}`));
  await picker.submit();
  return picker;
}

export async function selectNoTarget(form: ModalDriver): Promise<ModalDriver> {
  if (!/take it over myself/.test(form.text())) return form;
  await form.select('I take it over myself', { label: 'To' });
  return form.waitForText(/\[x\] I take it over myself/);
}

export async function fillRequestForm(
  form: ModalDriver,
  { ask = ['U0GRACE'], reason = 'It moves to the new OCP', key = ENCRYPTION_KEY, phrase = 'move out' } = {},
): Promise<void> {
  if (/Encryption key/.test(form.text())) await form.type(/Encryption key/, key);
  await form.type('Reason', reason);
  await form.selectUsers(/^Ask/, ask);
  await form.type(CONFIRMATION_LABEL, phrase);
}

const CONFIRMATION_LABEL = /Type move out/;
const PROXYRO_PASSWORD_LABEL = /Password of proxyro@sys/;
const EXPORTED_LABEL = /I exported the credentials/;
const ROOT_PASSWORD_LABEL = /^Password of root@sys$/;

/** Asks for a move-out and gives its card; `ask` are the ids of those who are asked. */
export async function submitMoveOutForm(
  person: UserDriver,
  cluster: string,
  filled: Parameters<typeof fillRequestForm>[1] = {},
): Promise<MessageSnapshot> {
  const form = await openMoveOutForm(person, cluster);
  await fillRequestForm(form, filled);
  await form.submit();
  if (Object.keys(form.errors).length > 0)
    throw new Error(`The form was refused: ${JSON.stringify(form.errors)}`);
  return waitForCardAction(person, 'approve', cluster);
}

type MigrationFormInput = Parameters<typeof fillRequestForm>[1] &
  Partial<Readonly<Record<'password' | 'credential' | 'proxyro', string>>>;

/** Fills in the open form to the end; OCP sh stands in "To". */
export async function submitMigrationForm(
  person: UserDriver,
  {
    password = 'example-sys',
    credential = 'ops-ssh',
    proxyro = 'example-sys',
    ...filled
  }: MigrationFormInput = {},
): Promise<ModalDriver> {
  const form = await person.waitForView(CONFIRMATION_LABEL);
  // Of the clusters of the example a program knows it.
  if (/root@sys/.test(form.text())) await form.type(ROOT_PASSWORD_LABEL, password);
  if (/Applications reach/.test(form.text())) await form.select('directly');
  if (PROXYRO_PASSWORD_LABEL.test(form.text())) await form.type(PROXYRO_PASSWORD_LABEL, proxyro);
  if (/SSH credential/.test(form.text())) await form.select(credential);
  if (EXPORTED_LABEL.test(form.text())) await form.check(EXPORTED_LABEL);
  await fillRequestForm(form, filled);
  await form.submit();
  return form;
}

/** What the bot tells this person alone when something is done. */
export async function captureEphemeralReply(
  person: UserDriver,
  act: () => Promise<unknown>,
  channel = CHANNEL,
): Promise<string> {
  const before = (await person.fetchMessages(channel)).filter(({ ephemeral }) => ephemeral === true).length;
  await act();
  return waitUntil(
    async () => {
      const told = (await person.fetchMessages(channel)).filter(({ ephemeral }) => ephemeral === true);
      return told.length > before ? told.slice(before).map(getMessageText).join('\n') : undefined;
    },
    () => `${person.id} was told nothing.`,
  );
}
