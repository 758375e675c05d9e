import type { StorageBackend } from '../../../src/ports/storage.ts';

/** Creates an in-memory storage backend. The real backends are tested in test/integration/storage. */
export function createMemoryBackend(): StorageBackend {
  const files = new Map<string, Buffer>();
  return {
    location: 'memory',
    read: async (path) => files.get(path),
    async write(path, content) {
      files.set(path, Buffer.from(content));
    },
    async remove(path) {
      files.delete(path);
    },
    async list(directory) {
      const paths = [...files.keys()].filter((path) => path.startsWith(`${directory}/`));
      return paths.map((path) => path.slice(directory.length + 1)).sort();
    },
  };
}
