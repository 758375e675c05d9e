/** The Moveout process: the real composition root, connected to the simulated world. It can be killed at any call. */

import type { RunningApp } from '../../../src/app/app.ts';
import { type AppOptions, type ShutdownHook, startMoveout } from '../../../src/app/app.ts';
import { openOcps } from '../../../src/app/ocp-factory.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { OperationalError } from '../../../src/ports/errors.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import type { LogFields, Logger, PasswordProvider } from '../../../src/ports/runtime.ts';
import type { StorageBackend } from '../../../src/ports/storage.ts';
import { CREDENTIAL_EXPORT_PATH } from '../../../src/simulators/ocp/operations/credentials.ts';
import { CHANNEL } from '../slack/ids.ts';
import { HOUR, MINUTE, now, SECOND, sleep } from '../system/virtual-time.ts';
import { getPassword } from './changes.ts';
import { type Faults, PlantedError } from './faults.ts';
import type { Journal } from './journal.ts';
import type { OcpNetwork } from './ocp-network.ts';
import { CALENDARS, type OcpName, type Setup, START_TIME } from './scenario.ts';
import { ADMIN, type FakeSlack } from './slack.ts';
import { createSecretStore, type Storage } from './storage.ts';

/** The secrets in Moveout's settings. */
export const LOGINS = {
  botToken: 'xoxb-simulated',
  appToken: 'xapp-simulated',
  ocpPassword: 'ocp-login-password',
};
const LATENCY_MS = { storage: 5, ocp: 20, slack: 80 };
const RESTART_DELAY_MS = 5 * SECOND;

interface Surroundings {
  readonly setup: Setup;
  readonly journal: Journal;
  readonly faults: Faults;
  readonly network: OcpNetwork;
  readonly slack: FakeSlack;
  readonly storage: Storage;
}

interface Process {
  readonly shutdownHooks: ShutdownHook[];
  /** Set once the process is ready. */
  app?: RunningApp;
  runHourlyCheck?: () => unknown;
}

export function createBot(world: Surroundings) {
  const { setup, journal, faults, network, slack, storage } = world;
  const settings = {
    removedOcps: new Set<OcpName>(setup.hasSingleOcp ? ['sh'] : []),
    clockOffsetMs: 0,
    /** A night of waiting is simulated with fewer ticks. */
    tickMs: SECOND,
    /** The process is killed when this many moments before or after a call have passed. 0 means never. */
    crashCountdown: 0,
  };
  const clock = { now: () => new Date(Date.parse(START_TIME) + now() + settings.clockOffsetMs) };
  const passwordCommand = { run: async (clusterKey: string) => getPassword(world, clusterKey) };
  let current: Process | undefined;

  function kill(downMs = RESTART_DELAY_MS): void {
    if (current === undefined) return;
    // This only stops the timers. Whatever else the hooks wait for never happens.
    for (const hook of current.shutdownHooks) void hook();
    current = undefined;
    journal.add('process', { state: 'killed' });
    setTimeout(() => void start(), downMs);
  }

  /** No call of a killed process returns, so none of its code runs again. One that is under way still arrives. */
  async function call<T>(process: Process, latencyMs: number, send: () => T | Promise<T>): Promise<T> {
    await passCrashPoint(process);
    await sleep(latencyMs);
    try {
      return await send();
    } finally {
      await passCrashPoint(process);
    }
  }

  function passCrashPoint(process: Process): Promise<never> | undefined {
    if (process === current && settings.crashCountdown > 0 && --settings.crashCountdown === 0) kill();
    return process === current ? undefined : hang();
  }

  function connect(process: Process): Pick<AppOptions, 'slack' | 'createOcpTransport' | 'connectStorage'> {
    const backend: StorageBackend = {
      location: storage.backend.location,
      read: (path) => storage.backend.read(path),
      list: (folder) => storage.backend.list(folder),
      write: (path, content) => call(process, LATENCY_MS.storage, () => storage.backend.write(path, content)),
      remove: (path) => call(process, LATENCY_MS.storage, () => storage.backend.remove(path)),
    };
    return {
      slack: {
        botToken: LOGINS.botToken,
        appToken: LOGINS.appToken,
        fetch(url, init) {
          const method = String(url).split('/').at(-1) ?? '';
          // Socket Mode never connects. Users call the engine directly.
          if (method === 'apps.connections.open') return hang();
          return call(process, LATENCY_MS.slack, () => slack.call(method, init?.body));
        },
      },
      createOcpTransport: ({ name }) => ({
        send: (request, timeoutMs) =>
          call(process, LATENCY_MS.ocp, () => network.send(name as OcpName, request, timeoutMs)),
        close: async () => undefined,
      }),
      connectStorage: async () => ({
        backend,
        secretStore: createSecretStore(backend),
        isKeyMissing: async () => false,
        lease: {
          async acquire() {
            while (!storage.isReachable()) await sleep(SECOND);
          },
          isHeld: () => storage.isLeaseHeld(),
          hasBeenHeld: () => true,
          release: async () => undefined,
        },
        close: async () => undefined,
      }),
    };
  }

  /** Adds a password command that runs no program, and a place for a bug, to the real clients. */
  const openOcpsWithExtras: typeof openOcps = async (...args) => {
    const pool = await openOcps(...args);
    const withBug = (ocp: OcpClient): OcpClient => ({
      ...ocp,
      fetchTask: (id) =>
        faults.list('bug').some(({ mode }) => mode === 'engine')
          ? Promise.reject(new PlantedError())
          : ocp.fetchTask(id),
    });
    const readPassword: PasswordProvider = (_ocp, cluster) => passwordCommand.run(getClusterKey(cluster));
    return { ...pool, ocps: pool.ocps.map(withBug), ...(setup.hasPasswordCommand && { readPassword }) };
  };

  function createTimers(process: Process): Pick<AppOptions, 'startTicker' | 'scheduleHourly'> {
    return {
      startTicker: (tick) => repeat(tick, () => settings.tickMs),
      scheduleHourly(check) {
        process.runHourlyCheck = check;
        return repeat(check, () => HOUR - (clock.now().getTime() % HOUR));
      },
    };
  }

  function createLog(process: Process): Logger {
    const write =
      (level: string) =>
      (message: string, fields: LogFields = {}) => {
        if (process === current) {
          journal.add('log', { level, text: `${message} ${JSON.stringify(fields)}`, fields });
        }
      };
    return { debug: () => undefined, info: write('info'), warn: write('warn'), error: write('error') };
  }

  async function start(): Promise<void> {
    const process: Process = { shutdownHooks: [] };
    current = process;
    try {
      const config = loadConfig(createEnvironment(setup, settings.removedOcps));
      process.app = await startMoveout({
        config,
        channel: CHANNEL,
        storageLocation: 'memory',
        log: createLog(process),
        shutdownHooks: process.shutdownHooks,
        clock,
        openOcps: openOcpsWithExtras,
        ...connect(process),
        ...createTimers(process),
      });
      if (process === current) journal.add('process', { state: 'ready' });
    } catch (error) {
      if (!(error instanceof OperationalError)) createLog(process).error(String(error));
      if (process === current) kill();
    }
  }

  return {
    settings,
    clock,
    passwordCommand,
    start,
    kill,
    /** Lets minutes or days pass. The longer the wait, the fewer ticks it has, down to one in five minutes. */
    async runFor(durationMs: number): Promise<void> {
      const tickMs = Math.min(Math.max(durationMs / 60, SECOND), 5 * MINUTE);
      settings.tickMs = tickMs;
      await sleep(durationMs - tickMs);
      settings.tickMs = SECOND;
      await sleep(tickMs);
    },
    /** Returns what a Slack listener would call, or `undefined` while no process is ready. */
    getEngine: () => current?.app?.engine,
    /** Returns the engine's stores and state, for the invariants to inspect. */
    getContext: () => current?.app?.context,
    runHourlyCheck: () => void current?.runHourlyCheck?.(),
  };
}

function hang(): Promise<never> {
  return new Promise(() => undefined);
}

/** Like `setInterval`, with a delay that may change. Returns the function that stops it. */
function repeat(callback: () => unknown, getDelayMs: () => number): () => void {
  let timer = setTimeout(function run() {
    timer = setTimeout(run, getDelayMs());
    callback();
  }, getDelayMs());
  return () => clearTimeout(timer);
}

function createEnvironment(setup: Setup, removedOcps: ReadonlySet<OcpName>): Record<string, string> {
  const allNames: readonly OcpName[] = setup.hasThirdOcp ? ['hz', 'sh', 'bj'] : ['hz', 'sh'];
  const names = allNames.filter((name) => !removedOcps.has(name));
  const exportSetting = setup.isExportedInConsole
    ? 'console'
    : `${CREDENTIAL_EXPORT_PATH}?clusterId={clusterId}`;
  const ocpSettings = names.flatMap((name) =>
    Object.entries({
      URL: `https://${name}.invalid`,
      USERNAME: 'moveout',
      PASSWORD: LOGINS.ocpPassword,
      CREDENTIAL_EXPORT: exportSetting,
    }).map(([suffix, value]) => [`OCP_${name.toUpperCase()}_${suffix}`, value]),
  );
  return {
    SLACK_BOT_TOKEN: LOGINS.botToken,
    SLACK_APP_TOKEN: LOGINS.appToken,
    MOVEOUT_CHANNEL: CHANNEL,
    MOVEOUT_ADMINS: ADMIN,
    MOVEOUT_APPROVAL_TTL: '1h',
    OCP_NAMES: names.join(),
    ...Object.fromEntries(ocpSettings),
    ...(setup.calendar && CALENDARS[setup.calendar]),
  };
}
