/**
 * Tests poll through hours of simulated time, and most polls read what has not changed. These wrappers run the real
 * code once for each distinct state, instead of once for each poll.
 */
import type { OcpClient } from '../../src/ports/ocp-client.ts';
import type { SecretStore, StorageBackend } from '../../src/ports/storage.ts';
import type { OcpSimulator } from '../../src/simulators/ocp/simulator.ts';

/** Returns the simulator's client, which repeats its last result of a frequent read until the OCP's state changes. */
export function memoizeOcpReads({ ocp, state }: OcpSimulator): OcpClient {
  function memoize<Args extends unknown[], Result>(read: (...args: Args) => Promise<Result>) {
    let results = new Map<string, Result>();
    let stateOfResults = freezeDeeply(state());
    return async (...args: Args): Promise<Result> => {
      if (stateOfResults !== state()) [results, stateOfResults] = [new Map(), freezeDeeply(state())];
      const [currentResults, key] = [results, JSON.stringify(args)];
      const result = currentResults.get(key) ?? (await read(...args));
      currentResults.set(key, result);
      return result;
    };
  }
  return {
    ...ocp,
    listClusters: memoize(ocp.listClusters),
    listHosts: memoize(ocp.listHosts),
    fetchCluster: memoize(ocp.fetchCluster),
    fetchTask: memoize(ocp.fetchTask),
    fetchBackups: memoize(ocp.fetchBackups),
    listTenantNames: memoize(ocp.listTenantNames),
  };
}

/** A change in place would go unnoticed, so it must throw. Tests change an OCP with `updateState`. */
function freezeDeeply<Value>(value: Value): Value {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value))
    Object.values(Object.freeze(value)).forEach(freezeDeeply);
  return value;
}

/** Wraps a secret store so that it decrypts each stored file only once. */
export function memoizeSecretReads(store: SecretStore, backend: StorageBackend): SecretStore {
  const plaintexts = new Map<string, string | undefined>();
  return {
    ...store,
    async get(id) {
      const key = `${id} ${(await backend.read(`sealed/${id}`))?.toString('base64')}`;
      if (!plaintexts.has(key)) plaintexts.set(key, await store.get(id));
      return plaintexts.get(key);
    },
  };
}
