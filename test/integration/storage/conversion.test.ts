import { createTempDir } from '../../support/system/temp-directory.ts';
import { describeConversionContract } from './conversion-contract.ts';

describeConversionContract(createTempDir);
