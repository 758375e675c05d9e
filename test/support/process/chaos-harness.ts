/** The chaos environment: two OCP simulators over HTTP and a Slack simulator, which outlive the bot. */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openOcpSimulators } from '../../../src/simulators/ocp/factory.ts';
import { startSlackSimulator } from '../../../src/simulators/slack/simulator.ts';
import { buildInventory } from '../ocp/large-inventory.ts';
import { serveOcp } from '../ocp/ocp-harness.ts';
import { toIdleHostInventory } from '../ocp/target-inventory.ts';
import type { DatabaseServer } from '../storage/database-server.ts';
import { SILENT_LOG } from '../system/silent-log.ts';
import { BUSY_MACHINE_ACK_MS } from '../system/wait-until.ts';
import { spawnBot, type WatchedProcess } from './bot-process.ts';
import { buildPatchedBot } from './source-patch.ts';

const clock = { now: () => new Date() };
const user = { username: 'admin', password: 'password-of-the-ocps' };

export type ChaosHarness = Awaited<ReturnType<typeof startChaosHarness>>;

export interface ChaosHarnessOptions {
  /** Runs a leader and a standby on this database, instead of one bot on a directory. */
  readonly database?: DatabaseServer;
  /** Runs the bot with the waits in `test/support/process/fast-app.ts`, instead of the released build. */
  readonly hasShortWaits?: boolean;
}

/** Builds the bot with short waits into `dist` in the given directory. */
function buildFastBot(directory: string): Promise<void> {
  const patch = {
    file: 'src/cli/start.ts',
    search: "'../app/app.ts'",
    replacement: "'../../test/support/process/fast-app.ts'",
  };
  return buildPatchedBot(directory, patch);
}

/** Starts the environment with clusters `c1`, `c2`, ... in OCP `hz`. */
export async function startChaosHarness(
  clusterCount: number,
  { database, hasShortWaits = false }: ChaosHarnessOptions = {},
) {
  const directory = await mkdtemp(join(tmpdir(), 'moveout-chaos-'));
  if (hasShortWaits) await buildFastBot(directory);
  const inventory = join(directory, 'inventory.json');
  const names = Array.from({ length: clusterCount }, (_, index) => `c${index + 1}`);
  await writeFile(inventory, JSON.stringify(buildInventory(names)));
  const { hz, sh } = await openOcpSimulators({
    folder: directory,
    inventory,
    toTargetInventory: toIdleHostInventory,
    subtaskDurationMs: 150,
    clock,
    log: SILENT_LOG,
  });
  const [hzServer, shServer] = [await serveOcp(hz, user), await serveOcp(sh, user)];
  const slack = await startSlackSimulator({
    ackMs: BUSY_MACHINE_ACK_MS,
    manifest: await readFile('manifest.yml', 'utf8'),
  });
  const dataDir = join(directory, 'data');
  const storageEnv: Record<string, string> =
    database === undefined
      ? { MOVEOUT_DATA_DIR: dataDir }
      : { MOVEOUT_DATABASE_URL: await database.createDatabase() };
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    ...storageEnv,
    MOVEOUT_CHANNEL: slack.channel,
    OCP_NAMES: 'hz,sh',
    ...hzServer.settings,
    ...shServer.settings,
  };
  const bots = new Set<WatchedProcess>();
  const start = () => bots.add(spawnBot(env, hasShortWaits ? { cwd: directory } : {}));
  const waitForLeader = () =>
    Promise.any(
      [...bots].map((candidate) =>
        candidate.waitForOutput(/"message":"ready"/, { timeoutMs: 60_000 }).then(() => candidate),
      ),
    );
  /** Starts a new process, waits for the next leader, and records the downtime. */
  async function replaceLeader(previous: WatchedProcess): Promise<WatchedProcess> {
    bots.delete(previous);
    start();
    const startedAt = performance.now();
    const next = await waitForLeader();
    downtimesMs.push(Math.round(performance.now() - startedAt));
    return next;
  }
  const downtimesMs: number[] = [];
  start();
  let leader = await waitForLeader();
  if (database !== undefined) start();
  return {
    slack,
    /** How long there was no leader after each kill or suspension. */
    downtimesMs,
    dataDir: database?.folder ?? dataDir,
    hz,
    sh,
    async killAndRestart() {
      leader.kill('SIGKILL');
      await leader.exited;
      leader = await replaceLeader(leader);
    },
    /** Sends the leader SIGTERM, and resolves once its shutdown has begun. */
    async beginShutdown() {
      leader.kill('SIGTERM');
      await leader.waitForOutput(/"message":"stopping"/);
    },
    waitForExit: () => leader.exited,
    async restart() {
      leader = await replaceLeader(leader);
    },
    /** Suspends the leader until it has a successor, and checks that it exits when it resumes. */
    async suspendLeader() {
      const suspended = leader;
      suspended.kill('SIGSTOP');
      leader = await replaceLeader(suspended);
      suspended.kill('SIGCONT');
      await suspended.waitForOutput(/has taken over the leader lease/);
      await suspended.exited;
    },
    async close() {
      for (const bot of bots) bot.kill('SIGKILL');
      await Promise.all([...bots].map(({ exited }) => exited));
      await Promise.all([slack.stop(), hzServer.stop(), shServer.stop(), hz.stop(), sh.stop()]);
      await rm(directory, { recursive: true, force: true });
    },
  };
}
