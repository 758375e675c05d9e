import type { StorageBackend } from '../../src/ports/storage.ts';

/** Files that outlive a process, but not the test. Disks are tested in test/integration/storage. */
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
    async list(folder) {
      const paths = [...files.keys()].filter((path) => path.startsWith(`${folder}/`));
      return paths.map((path) => path.slice(folder.length + 1)).sort();
    },
  };
}
