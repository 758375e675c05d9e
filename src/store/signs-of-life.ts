/** Keeps the time of Moveout's last sign of life with the data: it shows how old they are. */
import { z } from 'zod';
import { NotKnown, StoreFault } from '../run/errors.ts';
import type { SignsOfLife } from '../run/ports/storage.ts';
import type { Files } from './files.ts';
import { readStored, writeStored } from './records.ts';

const schema = z.object({ id: z.literal('alive'), at: z.iso.datetime() });

/** Needs the lease. */
export function signsOfLife(files: Files): SignsOfLife {
  return {
    async last() {
      try {
        return (await readStored(files, 'alive.json', schema))?.at;
      } catch (error) {
        if (error instanceof StoreFault || error instanceof NotKnown) throw error;
        // Damaged, or signed with another key.
        return undefined;
      }
    },
    give: (at) => writeStored(files, 'alive.json', { id: 'alive', at }),
  };
}
