/** Two OCPs over HTTP and a local Slack, which stay while the bot is killed. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { openOcpSimulators } from '../../src/simulators/ocp/factory.ts';
import { startSlackSimulator } from '../../src/simulators/slack/simulator.ts';
import { buildInventory } from '../fixtures/large-inventory.ts';
import { spawnBot, type WatchedProcess } from '../support/bot-process.ts';
import type { DatabaseServer } from '../support/database-server.ts';
import { serveOcp } from '../support/ocp-harness.ts';

const clock = { now: () => new Date() };
const noop = () => undefined;
const log = { debug: noop, info: noop, warn: noop, error: noop };
const user = { username: 'admin', password: 'password-of-the-ocps' };

export type ChaosHarness = Awaited<ReturnType<typeof startChaosHarness>>;

/** `hz` has so many clusters: `c1`, `c2`, ... With a database a second bot waits beside the first. */
export async function startChaosHarness(clusters: number, database?: DatabaseServer) {
  const folder = await mkdtemp(join(tmpdir(), 'moveout-chaos-'));
  const inventory = join(folder, 'inventory.json');
  const names = Array.from({ length: clusters }, (_, at) => `c${at + 1}`);
  await writeFile(inventory, JSON.stringify(buildInventory(names)));
  const { hz, sh } = await openOcpSimulators({ folder, inventory, ocpPaceMs: 150, clock, log });
  const [hzServer, shServer] = [await serveOcp(hz, user), await serveOcp(sh, user)];
  const slack = await startSlackSimulator({ manifest: await readFile('manifest.yml', 'utf8') });
  const dataDir = join(folder, 'data');
  const data: Record<string, string> =
    database === undefined
      ? { MOVEOUT_DATA_DIR: dataDir }
      : { MOVEOUT_DATABASE_URL: await database.createDatabase() };
  const env = {
    SLACK_BOT_TOKEN: slack.botToken,
    SLACK_APP_TOKEN: slack.appToken,
    SLACK_API_URL: slack.apiUrl,
    ...data,
    MOVEOUT_CHANNEL: slack.channel,
    OCP_NAMES: 'hz,sh',
    ...hzServer.settings,
    ...shServer.settings,
  };
  const bots = new Set<WatchedProcess>();
  const start = () => bots.add(spawnBot(env));
  const nextReady = () =>
    Promise.any(
      [...bots].map((one) => one.waitForOutput(/"message":"ready"/, { timeoutMs: 60_000 }).then(() => one)),
    );
  /** Gives the bot that works after this, and how long nobody did. */
  async function without(bot: WatchedProcess): Promise<WatchedProcess> {
    bots.delete(bot);
    start();
    const begun = performance.now();
    const next = await nextReady();
    pausesMs.push(Math.round(performance.now() - begun));
    return next;
  }
  const pausesMs: number[] = [];
  start();
  let bot = await nextReady();
  if (database !== undefined) start();
  return {
    slack,
    /** How long nobody worked after each kill or stop. */
    downtimesMs: pausesMs,
    dataDir: database?.folder ?? dataDir,
    hz,
    sh,
    async killAndRestart() {
      bot.kill('SIGKILL');
      await bot.exited;
      bot = await without(bot);
    },
    /** It is stopped for so long, and wakes up beside its successor. */
    async suspendLeader(ms: number) {
      const held = bot;
      const wakesUp = pause(ms);
      held.kill('SIGSTOP');
      bot = await without(held);
      await wakesUp;
      held.kill('SIGCONT');
      await held.waitForOutput(/Another one works on its data now/);
      await held.exited;
    },
    async close() {
      for (const one of bots) one.kill('SIGKILL');
      await Promise.all([...bots].map(({ exited }) => exited));
      await Promise.all([slack.stop(), hzServer.stop(), shServer.stop(), hz.stop(), sh.stop()]);
      await rm(folder, { recursive: true, force: true });
    },
  };
}
