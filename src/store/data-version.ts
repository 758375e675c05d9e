/** An upgrade keeps the data: each version reads what earlier ones have written, and refuses the data of a newer one. */

import { SetupError } from '../run/errors.ts';
import type { Files } from './files.ts';

/** The version of the data format. Raise it when earlier versions of Moveout cannot read new data. */
export const VERSION = '1';

/** Throws if a newer Moveout has written the data. */
export async function hasData(files: Files): Promise<boolean> {
  const found = (await files.read('version'))?.toString();
  if (found === undefined || found === VERSION) return found !== undefined;
  throw new SetupError(
    `A newer Moveout has written the data in ${files.place}. ` +
      'Start that one again, or put the copy back that was made before the upgrade.',
  );
}
