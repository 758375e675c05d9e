import { createTempDir } from '../../support/temp-directory.ts';
import { describeConversionContract } from './conversion-contract.ts';

describeConversionContract(createTempDir);
