/** The port for stored files, which a folder and a database implement. */
import { NotKnown, StoreFault } from '../run/errors.ts';

/** Files by their path, such as `active/MO-7K3F2A.json`, each replaced as a whole. Faults are {@link StoreFault}s. */
export interface Files {
  /** For people: a folder, or a database without its password. */
  readonly place: string;
  read(path: string): Promise<Buffer | undefined>;
  /** Survives a power cut once it resolves. Writes keep their order. Throws {@link NotKnown} if nobody knows whether it was written. */
  write(path: string, content: string | Uint8Array): Promise<void>;
  /** Safe to repeat. */
  remove(path: string): Promise<void>;
  names(folder: string): Promise<readonly string[]>;
}

/** The store does not answer now. If it refuses something, it throws a plain {@link StoreFault}. */
export class SilentStore extends StoreFault {}

export function notOurs(): StoreFault {
  return new StoreFault('Moveout cannot reach its data, or another one works on them now.');
}

/** If the outcome of a write is unknown, reads the file to find out. Until that works, reading it throws {@link NotKnown}. */
export function checked(files: Files): Files {
  const unanswered = new Map<string, NotKnown>();
  async function read(path: string): Promise<Buffer | undefined> {
    const found = await files.read(path).catch((fault: unknown) => {
      throw unanswered.get(path) ?? fault;
    });
    unanswered.delete(path);
    return found;
  }
  return {
    ...files,
    read,
    write: (path, content) =>
      files.write(path, content).catch(async (error: unknown) => {
        if (!(error instanceof NotKnown)) throw error;
        unanswered.set(path, error);
        if ((await read(path))?.equals(Buffer.from(content)) !== true) throw error.cause;
      }),
  };
}

/** A full disk still takes an empty file. */
const PROBE = Buffer.alloc(64 * 1_024);

export async function probeFiles(files: Files): Promise<void> {
  await files.write('probe', PROBE);
  await files.remove('probe');
}
