/** Runs the conversion contract, which has the tests, in a data directory. */
import { describe } from 'vitest';
import { createTempDir } from '../../support/system/temp-directory.ts';
import { describeConversionContract } from './conversion-contract.ts';

describe('in a data directory', () => describeConversionContract(createTempDir));
