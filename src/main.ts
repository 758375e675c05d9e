/** Starts Moveout: in a Slack workspace if its tokens are set, otherwise with a local Slack that runs in the browser. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createLog, type Log, maskerOf, toStderr } from './monitoring/log.ts';
import { describeError, isSystemError, OperationalError } from './run/errors.ts';
import { type Config, readConfig } from './settings/config.ts';
import { ConfigError } from './settings/environment.ts';
import { type Stop, startMoveout, stopAll } from './start/moveout.ts';
import type { OpenedOcps } from './start/open-ocps.ts';

/** Masks the secrets of the configuration, once it is read. */
let masked = maskerOf([]);
/** Also masks them from then on. */
let fatalLog = createLog('error', toStderr);
let isStopping = false;

async function main(): Promise<void> {
  const config = readConfig();
  masked = maskerOf(config.secrets);
  const log = createLog(config.logLevel, toStderr, config.secrets);
  fatalLog = log;
  const stops: Stop[] = [];
  stopOnSignals(stops, log);
  try {
    await start(config, log, stops);
  } catch (error) {
    // A signal has stopped Moveout during the start. This error only follows from that.
    if (isStopping) return;
    await stopAll(stops, log);
    throw error;
  }
}

async function start(config: Config, log: Log, stops: Stop[]): Promise<void> {
  const ends = (error: unknown) => end('Moveout ends. ', error);
  // The local Slack and practice work in a new, temporary folder: a request there must never move a real cluster.
  const isReal = config.slack !== undefined && !config.isPractice;
  const data = isReal ? config.data : await mkdtemp(join(tmpdir(), 'moveout-'));
  if (!isReal) stops.push(() => rm(data, { recursive: true, force: true }));
  if (config.slack !== undefined) {
    const { slack, channel = '' } = config;
    return void (await startMoveout({ config, log, stops, ends, channel, data, slack }));
  }
  // Loaded only here: a bot with tokens never has it in memory.
  const { startBundledSlackSimulator } = await import('./simulators/slack/local-slack.ts');
  let opened: OpenedOcps | undefined;
  const slack = await startBundledSlackSimulator(config.localPort, () => opened?.byHand?.() ?? []);
  stops.push(slack.stop);
  opened = await startMoveout({ config, log, stops, ends, channel: slack.channel, data, slack });
  process.stdout.write(`Moveout with a local Slack: ${slack.url}\n`);
}

/** The first signal stops cleanly within five seconds, the second one at once. */
function stopOnSignals(stops: Stop[], log: Log): void {
  const onSignal = (signal: NodeJS.Signals) => {
    if (isStopping) process.exit(130);
    isStopping = true;
    log.info('stopping', { signal });
    setTimeout(() => process.exit(1), 4_500).unref();
    void stopAll(stops, log).then(() => process.exit(0));
  };
  process.on('SIGTERM', onSignal);
  process.on('SIGINT', onSignal);
}

/** Exits with a plain sentence. An internal error is first logged with its stack. */
function end(lead: string, error: unknown): void {
  const isExpected =
    error instanceof OperationalError || error instanceof ConfigError || isSystemError(error);
  if (!isExpected) fatalLog.error('internal error', { operation: 'process', ...describeError(error) });
  const reason = isExpected ? error.message : 'An internal error occurred. Its stack trace is logged above.';
  process.stderr.write(masked(`${lead}${reason}\n`));
  process.exit(1);
}

// With the default of 10 frames, an error thrown deep in a library may not reach our own code.
Error.stackTraceLimit = 30;
process.on('uncaughtException', (error) => {
  // Even an operational error is a bug if nothing handles it.
  end('Moveout ends. ', new Error('Uncaught exception', { cause: error }));
});

main().catch((error: unknown) => end(error instanceof ConfigError ? '' : 'Moveout did not start. ', error));
