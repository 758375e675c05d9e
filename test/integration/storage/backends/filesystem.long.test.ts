import { join } from 'node:path';
import { createTempDir } from '../../../support/temp-directory.ts';
import { defineLeaseFailoverTest } from './backend-contract.ts';

defineLeaseFailoverTest(async () => join(await createTempDir(), 'data'));
