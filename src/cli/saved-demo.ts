/** The data that the demo keeps between starts. Every problem with it ends in advice on how to start over. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { AppOptions } from '../app/app.ts';
import { openOcps } from '../app/ocp-factory.ts';
import { createStorage } from '../app/storage.ts';
import { isSystemError, OperationalError, SetupError } from '../ports/errors.ts';
import type { Logger } from '../ports/runtime.ts';
import { SAVED_DEMO_PREFIX, VERSION_FILE } from '../ports/storage.ts';
import type { SlackSimulator } from '../simulators/slack/simulator.ts';
import type { Lease } from '../storage/lease.ts';

/** The bot token encrypts the stored secrets, so a saved demo needs the same one after a restart. It is no secret. */
export const SAVED_DEMO_TOKEN = 'xoxb-local-demo';

const FRESH_HINT =
  'To start over with a demo that saves nothing, run this with the same settings: npm start -- --fresh';
const RESET_HINT = 'To discard the saved demo, delete its directory while no demo is running.';

export interface SavedDemo {
  readonly directory: string;
  /** Whether an earlier start has left data there. */
  readonly isContinued: boolean;
}

/** Each inventory has its own directory, so that an earlier demo never hides an edit. Creates nothing. */
export function locateSavedDemo(savedDemosDirectory: string, inventoryHash: string): SavedDemo {
  const directory = resolve(savedDemosDirectory, `${SAVED_DEMO_PREFIX}${inventoryHash}`);
  return { directory, isContinued: existsSync(join(directory, VERSION_FILE)) };
}

export function describeSavedDemo({ directory, isContinued }: SavedDemo): string {
  const opening = isContinued ? 'Continuing the demo that is saved in' : 'This is a new demo. It is saved in';
  return `${opening} ${directory}\n${FRESH_HINT}\n${RESET_HINT}`;
}

/** Returns the steps of the startup that load the demo's requests, messages and clusters. */
export function createDemoLoaders(
  { directory }: SavedDemo,
  slack: SlackSimulator,
  onFatalError: (error: unknown) => void,
): Pick<AppOptions, 'createStorage' | 'openOcps'> {
  function addAdvice(error: unknown): unknown {
    if (!(error instanceof OperationalError || isSystemError(error))) return error;
    const message = `The saved demo in ${directory} cannot be used.\n${error.message}\n${FRESH_HINT}\n${RESET_HINT}`;
    return new SetupError(message, { cause: error });
  }

  return {
    async createStorage(connection, log, onLeaseLost) {
      try {
        const lease = withoutStandby(connection.lease, log);
        const storage = await createStorage({ ...connection, lease }, log, onLeaseLost);

        // Damage shows only once the requests are read.
        await storage.stores.requestStore.listActive();
        if (storage.damagedFiles.size > 0) throw new SetupError('A saved request is damaged.');

        // Only now is it certain that no other demo writes to this file.
        slack.keepHistory(join(directory, 'slack.json'), (error) => onFatalError(addAdvice(error)));
        return storage;
      } catch (error) {
        throw addAdvice(error);
      }
    },
    openOcps: (...args) =>
      openOcps(...args).catch((error: unknown) => {
        throw addAdvice(error);
      }),
  };
}

/** Waits for the lease of a killed demo, which has to expire on systems without `flock`, but not for a running one. */
function withoutStandby(lease: Lease, log: Logger): Lease {
  return {
    ...lease,
    acquire: (callbacks) =>
      lease.acquire({
        ...callbacks,
        onWaiting: () =>
          log.warn('Checking whether another demo is still running. This can take 20 seconds.'),
        onHolderAlive() {
          throw new SetupError('It is in use by another demo. Stop that one to continue here.');
        },
      }),
  };
}
