import { beforeAll, describe, it } from 'vitest';
import { skipMissingProgram } from '../system/missing-program.ts';
import { type DatabaseEngine, type DatabaseServer, startDatabase } from './database-server.ts';

/**
 * Defines tests that share one real database server, which `getServer` returns while they run. If the engine is not
 * installed, one skipped test says so in their place.
 */
export function describeDatabase(
  engine: DatabaseEngine,
  defineTests: (getServer: () => DatabaseServer) => void,
): void {
  describe(`with ${engine.name}`, () => {
    if (!engine.isInstalled) {
      it('has its database server', (context) =>
        skipMissingProgram(context, `${engine.name} is not installed. Run .ci/install-databases.`));
      return;
    }

    let server: DatabaseServer;
    beforeAll(async () => {
      server = await startDatabase(engine);
      // Vitest calls this after the tests. A server that has not started has nothing to stop.
      return () => server.stop();
    });

    defineTests(() => server);
  });
}
