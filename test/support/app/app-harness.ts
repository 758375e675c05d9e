/** Runs the whole bot in the test process: a real Bolt app against the Slack and OCP simulators. */

import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runShutdownHooks, type ShutdownHook, startMoveout } from '../../../src/app/app.ts';
import { refreshFollowUps } from '../../../src/app/engine.ts';
import { openOcps } from '../../../src/app/ocp-factory.ts';
import type { AppTimeouts } from '../../../src/app/timeouts.ts';
import { DEFAULT_APP_TIMEOUTS } from '../../../src/app/timeouts.ts';
import { loadConfig } from '../../../src/config/config.ts';
import { listFollowUps } from '../../../src/domain/follow-up/open-follow-ups.ts';
import { DAY_MS, getLastMorning } from '../../../src/domain/schedule/calendar.ts';
import type { RequestPhase, RequestStatus } from '../../../src/domain/status/status.ts';
import type { EngineContext } from '../../../src/engine/context.ts';
import { getRequestStatus } from '../../../src/engine/status-reader.ts';
import { formatError } from '../../../src/lib/errors.ts';
import { createLogger } from '../../../src/observability/logger.ts';
import type { OcpClient } from '../../../src/ports/ocp-client.ts';
import { createDemoPanelFactory, openOcpSimulators } from '../../../src/simulators/ocp/factory.ts';
import type { OcpSimulator } from '../../../src/simulators/ocp/simulator.ts';
import type { MessageSnapshot } from '../../../src/simulators/slack/shared/protocol.ts';
import { type SlackSimulator, startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { exampleWorkspace, type WorkspaceSeed } from '../../../src/simulators/slack/workspace-seed.ts';
import { ENCRYPTION_KEY } from '../ocp/example-secrets.ts';
import { toIdleHostInventory } from '../ocp/target-inventory.ts';
import { getMessageText } from '../slack/block-text.ts';
import { getRequestId, waitForCardAction } from '../slack/card-driver.ts';
import { SlackSimulatorControls } from '../slack/control-client.ts';
import { CHANNEL, FIELDS, FORM_CALLBACK_ID, NO_TARGET } from '../slack/ids.ts';
import type { ModalDriver } from '../slack/modal-driver.ts';
import { UserDriver } from '../slack/user-driver.ts';
import { createScratchDirectory } from '../system/scratch-directory.ts';
import { BUSY_MACHINE_ACK_MS, type WaitOptions, waitUntil } from '../system/wait-until.ts';
import { createFaultInjector } from './fault-injector.ts';
import { memoizeOcpReads } from './memoized-reads.ts';
import { reconcileUntilIdle } from './reconciliation.ts';
import { fetchWithoutDeadline, startWithoutPongDeadline } from './slack-deadlines.ts';

const FAST_TIMEOUTS = {
  ...DEFAULT_APP_TIMEOUTS,
  taskPollMs: 20,
  stalledPollMs: 100,
  retryDelayMs: 50,
  strategyRetryMs: 50,
  stallAfterMs: 2_000,
  debounceMs: 1_000,
  unmanagedStallAfterMs: 2_000,
  warnAfterMs: 500,
  hostDeletionRepeatMs: 100,
  recoveryGraceMs: 200,
  progressIntervalMs: 300,
  cardRefreshMs: 1_000,
  monitorCacheMs: 50,
};

export interface AppHarnessOptions {
  /** Extra environment variables, such as `MOVEOUT_APPROVALS`. */
  readonly env?: Readonly<Record<string, string>>;
  /** Leaves OCP sh out, so that the bot knows only OCP hz. */
  readonly hasSingleOcp?: true;
  /** Wraps each simulated OCP client to change its behavior for the whole test. */
  readonly wrapOcp?: (ocp: OcpClient) => OcpClient;
  /** Lets node-cron schedule the hourly check. By default, the test triggers it. */
  readonly useRealCron?: true;
  /** Overrides for the shortened test timeouts. */
  readonly timeouts?: Partial<AppTimeouts>;
  /** The bot reaches Slack only through this HTTP proxy. */
  readonly proxy?: URL;
  /** The Slack workspace. Defaults to the example. */
  readonly seed?: WorkspaceSeed;
  /** The time at which the bot's clock starts. Defaults to now. */
  readonly startTime?: Date;
}

/** The running bot with its Slack and OCP simulators. */
export type AppHarness = Awaited<ReturnType<typeof startAppHarness>>;

/** Starts the bot and the simulators. The caller must call `stop`. */
export async function startAppHarness({
  env = {},
  hasSingleOcp,
  wrapOcp = (ocp) => ocp,
  useRealCron,
  timeouts,
  proxy,
  seed = exampleWorkspace,
  startTime,
}: AppHarnessOptions = {}) {
  const manifest = await readFile('manifest.yml', 'utf8');
  const slack = await startSlackSimulator({
    ackMs: BUSY_MACHINE_ACK_MS,
    manifest,
    seed,
    pageDir: 'dist/page',
  });
  const { botToken, appToken, apiUrl } = slack;
  // A custom `fetch` would bypass the proxy.
  const transport = proxy
    ? { proxy: { url: proxy.href, except: undefined } }
    : { fetch: fetchWithoutDeadline };
  const dataDir = await createScratchDirectory();
  const logLines: string[] = [];
  const fatalErrors: string[] = [];
  const config = loadConfig(env);
  const log = createLogger('debug', (line) => logLines.push(line), config.secrets);
  const faults = createFaultInjector();
  let sourceOcp: OcpSimulator | undefined;
  function getSourceOcp(): OcpSimulator {
    if (sourceOcp === undefined) throw new Error('This harness has no OCP simulator.');
    return sourceOcp;
  }
  const getOcpState = () => getSourceOcp().state();
  let engine: EngineContext | undefined;
  let clockOffsetMs = startTime === undefined ? 0 : startTime.getTime() - Date.now();
  const clock = { now: () => new Date(Date.now() + clockOffsetMs) };
  let runHourlyCheck: () => unknown = () => undefined;

  const shutdownHooks: ShutdownHook[] = [];
  const stop = () => runShutdownHooks(shutdownHooks, log);
  const scheduleHourly = (check: () => unknown) => {
    runHourlyCheck = check;
    return () => undefined;
  };
  async function start(channel = CHANNEL) {
    const { context, createPanel } = await startMoveout({
      ocpPanelUrl: slack.ocpPanelUrl,
      config,
      shutdownHooks,
      slack: { botToken, appToken, apiUrl, ...transport },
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
        if (config.ocps.length > 0) return openOcps(config, log, directory, clock);
        const { hz, sh } = await openOcpSimulators({
          ...config,
          folder: directory,
          toTargetInventory: toIdleHostInventory,
          subtaskDurationMs: 5,
          clock,
          log,
        });
        sourceOcp = hz;
        hz.start();
        sh.start();
        return {
          ocps: (hasSingleOcp ? [hz] : [hz, sh])
            .map(memoizeOcpReads)
            .map(wrapOcp)
            .map((client) => faults.wrap(client.name, client)),
          createPanel: createDemoPanelFactory({ hz, sh }, config.inventory),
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
    engine = context;
    const loadFollowUps = async () => (await context.requestStore.listActive()).flatMap(listFollowUps);
    const checkFollowUps = () => refreshFollowUps(context);
    if (createPanel !== undefined) slack.showOcpPanel(createPanel({ loadFollowUps, checkFollowUps }));
  }

  async function getStatus(request: MessageSnapshot | string): Promise<RequestStatus> {
    const id = typeof request === 'string' ? request : getRequestId(request);
    const stored = await engine?.requestStore.read(id);
    if (engine === undefined || stored === undefined) throw new Error(`There is no request ${id}.`);
    return getRequestStatus(engine, stored.request);
  }

  /** Waits until a request is in a phase, or its status satisfies a predicate. */
  function waitForStatus(
    request: MessageSnapshot | string,
    expected: RequestPhase | ((status: RequestStatus) => boolean),
    waitOptions?: WaitOptions,
  ): Promise<RequestStatus> {
    return waitUntil(
      async () => {
        const status = await getStatus(request);
        const isMatch = typeof expected === 'string' ? status.phase === expected : expected(status);
        return isMatch ? status : undefined;
      },
      async () =>
        `The status never matched ${expected}:\n${JSON.stringify(await getStatus(request), null, 2)}`,
      waitOptions,
    );
  }

  await startWithoutPongDeadline(start);
  const controls = new SlackSimulatorControls(slack.url);
  return {
    ...createUserDrivers(slack),
    /** Records the bot's calls to the OCP simulators and injects faults into them. */
    faults,
    controls,
    slack,
    dataDir,
    getSourceOcp,
    /** Returns the status of a request, given its card or ID. The card in Slack may lag behind it. */
    getStatus,
    waitForStatus,
    /** Waits until this many clusters are done. Each gets its own time limit, because a busy machine slows them all. */
    async waitForMigrations(
      card: MessageSnapshot,
      clusterCount: number,
      waitOptions: WaitOptions = { intervalMs: 250 },
    ): Promise<void> {
      for (let count = 1; count <= clusterCount; count += 1) {
        await waitForStatus(card, ({ progress }) => progress.done >= count, waitOptions);
      }
    },
    /** Makes the bot reconcile and publish a request again, and waits until it has nothing left to do for it. */
    async reconcile(card: MessageSnapshot): Promise<void> {
      if (engine === undefined) throw new Error('The bot is not running.');
      await reconcileUntilIdle(engine, getRequestId(card));
    },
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
      await startWithoutPongDeadline(() => start(channel));
    },
    async stop() {
      await stop();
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

/** Runs `/moveout` with the arguments, and returns the form, notice or cluster picker once it has loaded. */
export function openForm(user: UserDriver, args = '', channel = CHANNEL): Promise<ModalDriver> {
  return user.openModal(new RegExp(`^${FORM_CALLBACK_ID}`), () =>
    user.runCommand(`/moveout ${args}`.trim(), channel),
  );
}

/** Waits until the topmost modal is the request form, ready to be filled in. */
export function waitForForm(user: UserDriver): Promise<ModalDriver> {
  return user.waitForView((modal) => modal.hasField(FIELDS.phrase));
}

/** Opens the request form for a cluster and selects a move-out without a target. */
export async function openMoveOutForm(
  user: UserDriver,
  cluster: string,
  channel = CHANNEL,
): Promise<ModalDriver> {
  const form = await openForm(user, cluster, channel);
  // The target is the only field if OCP sh cannot take over the cluster.
  return selectNoTarget(await form.waitFor(() => form.listFieldIds().length > 0));
}

/** Selects clusters by name prefix in the picker. Returns the modal, which then shows the request form. */
export async function selectClusters(user: UserDriver, ...clusters: readonly string[]): Promise<ModalDriver> {
  const picker = await openForm(user);
  for (const cluster of clusters) await picker.check(FIELDS.picker, new RegExp(`^${cluster}`));
  await picker.submit();
  return picker;
}

/** Selects a target OCP by name, and waits until the form has been updated for it. */
export function selectTarget(form: ModalDriver, target: string): Promise<ModalDriver> {
  return form.waitForChange(() => form.select(FIELDS.target, target));
}

/** Selects a move-out without a target, if the form offers that choice. */
export async function selectNoTarget(form: ModalDriver): Promise<ModalDriver> {
  if (!form.hasField(FIELDS.target)) return form;
  await selectTarget(form, NO_TARGET);
  return form.waitFor(() => form.hasField(FIELDS.phrase) && !form.hasField(FIELDS.rootPassword));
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
  await form.refresh();
  if (form.hasField(FIELDS.key)) await form.type(FIELDS.key, key);
  await form.type(FIELDS.reason, reason);
  await form.selectUsers(FIELDS.approvers, approvers);
  await form.type(FIELDS.phrase, phrase);
}

/** Requests a move-out and returns the request's card. */
export async function submitMoveOutForm(
  user: UserDriver,
  cluster: string,
  input: Parameters<typeof fillRequestForm>[1] = {},
): Promise<MessageSnapshot> {
  const form = await openMoveOutForm(user, cluster);
  await fillRequestForm(form, input);
  await form.submit();
  if (Object.keys(form.errors).length > 0) {
    throw new Error(`The form was rejected: ${JSON.stringify(form.errors)}`);
  }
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
  const form = await waitForForm(user);
  // The field is absent if a password program supplies the password.
  if (form.hasField(FIELDS.rootPassword)) await form.type(FIELDS.rootPassword, password);
  if (form.hasField(FIELDS.proxyroPassword)) await form.type(FIELDS.proxyroPassword, proxyro);
  if (form.hasField(FIELDS.credential)) await form.select(FIELDS.credential, new RegExp(`^${credential}$`));
  if (form.hasField(FIELDS.exported)) await form.check(FIELDS.exported);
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
