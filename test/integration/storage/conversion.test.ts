/** Converts the data of Moveout 4.0.0 in a data directory. All tests are in `./conversion-contract.ts`. */
import { describe } from 'vitest';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { describeConversionContract } from './conversion-contract.ts';

describe('in a data directory', () => describeConversionContract(createTempDir));
