/** `moveout simulate-ocp`: serves two simulated OCPs over HTTP, and prints the settings for connecting to them. */
import { mkdir } from 'node:fs/promises';
import { ConfigError } from '../config/env.ts';
import { formatEnvLine } from '../config/env-file.ts';
import { readOcpServerConfig } from '../config/simulator-config.ts';
import { formatError } from '../lib/errors.ts';
import { createLogger, writeToStderr } from '../observability/logger.ts';
import { getOcpSettingName } from '../ocp/http/connection.ts';
import { getErrorCode } from '../ports/errors.ts';
import { openOcpSimulators } from '../simulators/ocp/factory.ts';
import { CREDENTIAL_EXPORT_PATH } from '../simulators/ocp/operations/credentials.ts';
import { startOcpServer } from '../simulators/ocp/server/server.ts';
import { isExpectedError } from './internal-error.ts';

/** Starts both servers. If that fails, prints the reason and exits. */
export async function runSimulateOcp(): Promise<void> {
  await startServers().catch((error: unknown) => {
    if (!isExpectedError(error)) throw error;
    process.stderr.write(`${formatStartupError(error)}\n`);
    process.exit(1);
  });
}

function formatStartupError(error: unknown): string {
  if (error instanceof ConfigError) return error.message;
  const summary = `The OCP simulator did not start: ${formatError(error).replace(/\.?$/, '.')}`;
  return getErrorCode(error) === 'EADDRINUSE'
    ? `${summary} Set OCP_PORT to a free port. The port after it must be free too.`
    : summary;
}

async function startServers(): Promise<void> {
  const config = readOcpServerConfig();
  const { OCP_USERNAME: username, OCP_PASSWORD: password, OCP_DATA_DIR: folder, OCP_PORT: port } = config;
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => process.exit(0));

  if (folder !== undefined) await mkdir(folder, { recursive: true });
  const { hz, sh } = await openOcpSimulators({
    folder,
    inventory: config.MOVEOUT_INVENTORY,
    subtaskDurationMs: config.MOVEOUT_OCP_PACE_MS,
    clock: { now: () => new Date() },
    log: createLogger('info', writeToStderr),
  });

  // With port 0, the system chooses a free port for each server.
  const settings = ['OCP_NAMES=hz,sh'];
  for (const [index, simulator] of [hz, sh].entries()) {
    simulator.start();
    const { url } = await startOcpServer({
      backend: simulator,
      logins: { user: { username, password } },
      host: config.OCP_HOST,
      port: port === 0 ? 0 : port + index,
    });

    const ocpSettings = {
      URL: url,
      USERNAME: username,
      PASSWORD: password,
      CREDENTIAL_EXPORT: `${CREDENTIAL_EXPORT_PATH}?clusterId={clusterId}`,
    };
    for (const [name, value] of Object.entries(ocpSettings)) {
      settings.push(formatEnvLine(getOcpSettingName(simulator.name, name), value));
    }
  }

  // Only the settings go to standard output, so that they can be redirected to a file.
  process.stderr.write(
    'Two simulated OCPs are running. Press Ctrl+C to stop them. Give Moveout these settings:\n',
  );
  process.stdout.write(`${settings.join('\n')}\n`);
}
