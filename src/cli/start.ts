/** Starts Moveout: in a Slack workspace if its tokens are set, otherwise with a local Slack that runs in the browser. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runShutdownHooks, type ShutdownHook, startMoveout } from '../app/app.ts';
import type { OcpClientPool } from '../app/ocp-factory.ts';
import { type Config, loadConfig } from '../config/config.ts';
import { ConfigError } from '../config/env.ts';
import { createMasker } from '../lib/redaction.ts';
import { createLogger, writeToStderr } from '../observability/logger.ts';
import { describeError, isSystemError, OperationalError } from '../ports/errors.ts';
import type { Logger } from '../ports/runtime.ts';

/** Masks the secrets of the configuration, once it is read. */
let maskSecrets = createMasker([]);
/** Also masks them from then on. */
let fatalLogger = createLogger('error', writeToStderr);
let isStopping = false;

async function main(): Promise<void> {
  const config = loadConfig();
  maskSecrets = createMasker(config.secrets);
  const log = createLogger(config.logLevel, writeToStderr, config.secrets);
  fatalLogger = log;
  const stops: ShutdownHook[] = [];
  stopOnSignals(stops, log);
  try {
    await start(config, log, stops);
  } catch (error) {
    // A signal has stopped Moveout during the start. This error only follows from that.
    if (isStopping) return;
    await runShutdownHooks(stops, log);
    throw error;
  }
}

async function start(config: Config, log: Logger, stops: ShutdownHook[]): Promise<void> {
  const ends = (error: unknown) => exitWithError('Moveout ends. ', error);
  // The local Slack and practice work in a new, temporary folder: a request there must never move a real cluster.
  const isReal = config.slack !== undefined && !config.isPractice;
  const data = isReal ? config.data : await mkdtemp(join(tmpdir(), 'moveout-'));
  if (!isReal) stops.push(() => rm(data, { recursive: true, force: true }));
  if (config.slack !== undefined) {
    const { slack, channel = '' } = config;
    return void (await startMoveout({
      config,
      log,
      shutdownHooks: stops,
      onFatalError: ends,
      channel,
      storageLocation: data,
      slack,
    }));
  }
  // Loaded only here: a bot with tokens never has it in memory.
  const { startBundledSlackSimulator } = await import('../simulators/slack/simulator.ts');
  let opened: OcpClientPool | undefined;
  const slack = await startBundledSlackSimulator(
    config.localPort,
    () => opened?.listConsoleActions?.() ?? [],
  );
  stops.push(slack.stop);
  opened = await startMoveout({
    config,
    log,
    shutdownHooks: stops,
    onFatalError: ends,
    channel: slack.channel,
    storageLocation: data,
    slack,
  });
  process.stdout.write(`Moveout with a local Slack: ${slack.url}\n`);
}

/** The first signal stops cleanly within five seconds, the second one at once. */
function stopOnSignals(stops: ShutdownHook[], log: Logger): void {
  const onSignal = (signal: NodeJS.Signals) => {
    if (isStopping) process.exit(130);
    isStopping = true;
    log.info('stopping', { signal });
    setTimeout(() => process.exit(1), 4_500).unref();
    void runShutdownHooks(stops, log).then(() => process.exit(0));
  };
  process.on('SIGTERM', onSignal);
  process.on('SIGINT', onSignal);
}

/** Exits with a plain sentence. An internal error is first logged with its stack. */
function exitWithError(lead: string, error: unknown): void {
  const isExpected =
    error instanceof OperationalError || error instanceof ConfigError || isSystemError(error);
  if (!isExpected) fatalLogger.error('internal error', { operation: 'process', ...describeError(error) });
  const reason = isExpected ? error.message : 'An internal error occurred. Its stack trace is logged above.';
  process.stderr.write(maskSecrets(`${lead}${reason}\n`));
  process.exit(1);
}

// With the default of 10 frames, an error thrown deep in a library may not reach our own code.
Error.stackTraceLimit = 30;
process.on('uncaughtException', (error) => {
  // Even an operational error is a bug if nothing handles it.
  exitWithError('Moveout ends. ', new Error('Uncaught exception', { cause: error }));
});

main().catch((error: unknown) =>
  exitWithError(error instanceof ConfigError ? '' : 'Moveout did not start. ', error),
);
