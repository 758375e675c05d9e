import { createBot } from './bot.ts';
import { createFaults } from './faults.ts';
import { createJournal } from './journal.ts';
import { createOcpNetwork } from './ocp-network.ts';
import { openOcps } from './ocps.ts';
import type { Setup } from './scenario.ts';
import { createFakeSlack } from './slack.ts';
import { createStorage } from './storage.ts';

/** Moveout and everything around it. The architecture page lists what is left out. */
export type World = Awaited<ReturnType<typeof createWorld>>;

/** Creates a world in which Moveout has not started yet. */
export async function createWorld(setup: Setup) {
  const base = { setup, journal: createJournal(), faults: createFaults(), ocps: await openOcps(setup) };
  const surroundings = {
    ...base,
    network: createOcpNetwork(base),
    slack: createFakeSlack(base),
    storage: createStorage(base),
  };
  return { ...surroundings, bot: createBot(surroundings) };
}
