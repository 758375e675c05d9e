/** The data that release 0.5 wrote, and how each command must refuse it in any storage. */
import { join, resolve } from 'node:path';
import { RELEASE_DATA } from '../../support/storage/release-data.ts';

export const EARLIER_DATA = join(RELEASE_DATA.directory, '5.0.0');

export const REFUSAL =
  /in format 5,.*only format 6.*Finish the open requests and follow-ups with the version that wrote them.*empty storage/;

const WITH_KEY = {
  key: 'a key file',
  keyEnv: { MOVEOUT_KEY_FILE: resolve(RELEASE_DATA.env.MOVEOUT_KEY_FILE) },
};
const WITHOUT_KEY = { key: 'no key file', keyEnv: {} };

export const REFUSAL_CASES = [
  { command: 'start', code: 1, ...WITH_KEY },
  { command: 'start', code: 1, ...WITHOUT_KEY },
  { command: 'doctor', code: 1, ...WITH_KEY },
  { command: 'doctor', code: 1, ...WITHOUT_KEY },
  // For `verify`, 1 would mean damaged records, and 2 means that the check could not run.
  { command: 'verify', code: 2, ...WITH_KEY },
  { command: 'verify', code: 2, ...WITHOUT_KEY },
  { command: 'verify --sign', code: 2, ...WITH_KEY },
];
