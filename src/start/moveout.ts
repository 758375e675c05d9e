/** Starts Moveout: opens the data, waits for the lease, and connects OCPs and Slack. */
import pTimeout from 'p-timeout';
import moveout from '../../package.json' with { type: 'json' };
import { aboutRequest, type Log, logDecisions } from '../monitoring/log.ts';
import { advanceHeldUp, advanceNext } from '../run/advance.ts';
import { advanceRequest } from '../run/advance-request.ts';
import { pauseAfterGap, SIGN_EVERY_MS } from '../run/after-a-gap.ts';
import { cachedBy } from '../run/cache.ts';
import { checkAllClusters } from '../run/check-needs.ts';
import { describeError, SetupError } from '../run/errors.ts';
import { createInternalErrors } from '../run/internal-errors.ts';
import { forgetStaleSecrets } from '../run/keep-and-delete-secrets.ts';
import { createLoop, everyHour, type LoopOptions } from '../run/loop.ts';
import type { Clock } from '../run/ports.ts';
import { PACE, type Pace } from '../run/waiting-times.ts';
import { readPastMoves, type World } from '../run/world.ts';
import type { Config } from '../settings/config.ts';
import type { Bot } from '../slack/bot.ts';
import { registerCard } from '../slack/card/listeners.ts';
import { registerCommands } from '../slack/commands/commands.ts';
import { createApp, reportFaults } from '../slack/connection/app.ts';
import { createBoltLogger, type SlackAccess, SlackClient, signIn } from '../slack/connection/clients.ts';
import { createQueue } from '../slack/connection/queue.ts';
import { reportError } from '../slack/errors.ts';
import { registerForm } from '../slack/form/listeners.ts';
import { registerHome } from '../slack/home/app-home.ts';
import { createPeople } from '../slack/people/read-people.ts';
import { createDelivery } from '../slack/thread/direct-messages.ts';
import { createPublish } from '../slack/thread/publish.ts';
import type { Files } from '../store/files.ts';
import { openData } from '../store/open-data.ts';
import { openRecords } from '../store/records.ts';
import { openRequests } from '../store/requests.ts';
import { openVault } from '../store/seal-secrets.ts';
import { signedFiles } from '../store/signed-files.ts';
import { signsOfLife } from '../store/signs-of-life.ts';
import { checkupsOf } from './doctor.ts';
import { healthChecks, openMonitor } from './health-checks.ts';
import { type OpenedOcps, ocpThrough, onlyWithLease, openOcps, steadyClock } from './open-ocps.ts';
import { passwordCommand } from './run-password-command.ts';

export interface Start {
  readonly config: Config;
  readonly slack: SlackAccess;
  readonly channel: string;
  /** A folder, or the URL of a database. */
  readonly data: string;
  readonly log: Log;
  /** The start adds here how to stop what it has begun, so that {@link stopAll} also works after a failed start. */
  readonly stops: Stop[];
  /** It cannot go on: another process works on the data now, or Slack refuses the token. */
  ends?(error: unknown): void;
  /** Only tests set the following: other OCPs, and shorter times. */
  readonly openOcps?: typeof openOcps;
  readonly pace?: Pace | undefined;
  readonly slackMinuteMs?: number | undefined;
  readonly clock?: Clock | undefined;
  readonly beats?: LoopOptions['beats'];
  readonly hours?: typeof everyHour;
}

const ADVANCE = { vote: advanceRequest, next: advanceNext, 'held up': advanceHeldUp };
const SILENT_MS = 3_000;

export type Stop = () => unknown;

/** Throws when something cannot be used; the message says what and what to do. */
export async function startMoveout(given: Start): Promise<OpenedOcps> {
  const { config, slack, log, channel, stops, pace = PACE } = given;
  const clock = given.clock ?? { now: () => new Date() };
  const secret = config.key ?? slack.botToken;
  const unsigned = await openData(given.data, { secret });
  stops.push(unsigned.close);
  const files = signedFiles(unsigned.files, config.key);
  const { lease } = unsigned;
  // No request is reconciled before `loop` exists.
  const jobs = { publish: (id: string): void => loop.publish(id) };
  const internalErrors = createInternalErrors({ log, steady: steadyClock, jobs });
  const { metrics, checks, close } = await openMonitor(
    config,
    { files, lease },
    { log, internalErrors },
    pace.health,
  );
  stops.push(close);
  await lease.acquire({
    waits: (why) => log.info(`waiting: ${why}`, { data: files.place }),
    lost: () => given.ends?.(new SetupError('Another one works on its data now.')),
  });
  const { damaged, ...stores } = await openStores(files, secret, log);
  const opened = await (given.openOcps ?? openOcps)(config, log, files.place, clock);
  stops.push(opened.stop);
  const logger = createBoltLogger(log);
  const guarded = onlyWithLease(lease.isOurs, metrics.timed);
  // Also works without the lease: a person who waits must read why nothing was saved.
  const interactive = new SlackClient({ ...slack, logger }, metrics.timed);
  const clients = { interactive, background: new SlackClient({ ...slack, logger }, guarded, 20_000) };
  const stopped = new AbortController();
  const identity = signIn(clients.interactive, log, stopped.signal);
  // Faults are handled where `identity` is awaited. Without this line, Node.js would end the process before that.
  identity.catch(() => undefined);

  const reconcile: LoopOptions['pass'] = (lane, id) =>
    internalErrors.track(lane, id, () => (lane === 'publish' ? publish(id) : ADVANCE[lane](world, id)));
  const loop = createLoop({
    pass: (lane, id) => aboutRequest(id, () => reconcile(lane, id)),
    clock,
    steady: steadyClock,
    beats: given.beats,
  });
  const world: World = {
    ...stores,
    log,
    internalErrors,
    ocps: opened.ocps.map((ocp) => ocpThrough(guarded, ocp)),
    people: createPeople(clients.interactive, {
      ...config,
      channel,
      identity,
      onError: (error) => internalErrors.report('user lookup', error),
    }),
    delivery: createDelivery(clients.background),
    jobs: loop,
    clock,
    steady: steadyClock,
    pace,
    times: config,
    readPassword:
      config.passwordCommand === undefined ? opened.readPassword : passwordCommand(config.passwordCommand),
    admins: config.admins,
    explain: (about) => log.info('next step', about),
    seen: new Map(),
    checked: new Map(),
    pastMoves: new Map(),
  };

  const queue = createQueue(clients.background, given.slackMinuteMs);
  const { app, connections } = createApp({ ...slack, logger, log, identity });
  stops.push(loop.stop, queue.stop, async () => {
    // From now on, a fault of the connection no longer ends the process.
    stopped.abort();
    await app.stop();
  });
  /** Links to cards, each asked for once. The key has the card's own channel, since MOVEOUT_CHANNEL may have changed. */
  const links = cachedBy(Number.POSITIVE_INFINITY, async (card) => {
    const [place = '', message_ts = ''] = card.split(' ');
    return (await interactive.chat.getPermalink({ channel: place, message_ts })).permalink;
  });
  const bot: Bot = {
    // What people look at may be two seconds old.
    world: { ...world, ocps: world.ocps.map((ocp) => ({ ...ocp, ...ocp.recent })) },
    clients,
    log,
    channel,
    approvals: config.approvals,
    approvers: config.approvers,
    checkups: checkupsOf({ clients, channel, files, opened, connections, config }),
    openViews: new Map(),
    wrongPasswords: new Map(),
    async cardLink(id) {
      const { card } = await stores.store.cursor(id);
      const skipLink = (error: unknown) => void reportError(bot, 'card link', error, { request: id });
      return card && links(`${card.channel} ${card.ts}`).catch(skipLink);
    },
  };
  const publish = createPublish(bot, queue);
  registerCommands(app, bot);
  registerForm(app, bot);
  registerCard(app, bot);
  registerHome(app, bot);
  reportFaults(app, bot);

  await forgetStaleSecrets(world);
  // Before a request is woken. If it fails now, each part repeats it before it begins.
  const giveSign = () =>
    pauseAfterGap(world).catch((error: unknown) => internalErrors.report('heartbeat', error));
  await giveSign();
  const signing = setInterval(() => void giveSign(), SIGN_EVERY_MS).unref();
  stops.push(() => clearInterval(signing));
  // Practice must not take the clicks of a Moveout that works.
  const connection = identity
    .then(() => app.start())
    .then(() => (config.isPractice ? connections.requireNoOther() : undefined));
  // A refused token ends the start, or later the process. If Slack does not answer, Moveout starts and tries again.
  let isStarted = false;
  connection.catch((error: unknown) => {
    if (isStarted && !stopped.signal.aborted) given.ends?.(error);
  });
  await pTimeout(connection, { milliseconds: SILENT_MS, message: false });
  isStarted = true;
  const look = () =>
    checkAllClusters(world).catch((error: unknown) => internalErrors.report('follow-up check', error));
  // The first cards know then what clusters need, and how long a move takes.
  const history = readPastMoves(world).catch((error: unknown) => internalErrors.report('history', error));
  const first = Promise.all([look(), history]);
  await pTimeout(first, { milliseconds: SILENT_MS, message: false });
  stops.push((given.hours ?? everyHour)(look, config.calendar.timezone));
  const active = await world.store.active();
  for (const { request } of active) loop.wake(request.id);
  metrics.countRequests(world.store);
  // The OCPs of `bot.world` share each answer for two seconds, so health checks add few calls.
  checks.push(...healthChecks(bot, damaged, connections));
  log.info('ready', { version: moveout.version, requests: active.length, data: files.place });
  return opened;
}

export async function stopAll(stops: Stop[], log: Log): Promise<void> {
  for (const stop of stops.splice(0).reverse())
    try {
      await stop();
    } catch (error) {
      log.error('could not stop cleanly', describeError(error));
    }
}

async function openStores(files: Files, secret: string, log: Log) {
  /** Each is logged once; health shows them until the next start. */
  const damaged = new Set<string>();
  const leftOut = ({ message }: Error) => {
    if (!damaged.has(message)) log.error('a file is left out', { why: message });
    damaged.add(message);
  };
  const store = await openRequests(files, leftOut, (...stored) => logDecisions(log, ...stored));
  return {
    damaged,
    store,
    ...(await openRecords(files, leftOut)),
    vault: openVault(files, secret),
    signs: signsOfLife(files),
  };
}
