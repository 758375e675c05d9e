import { join } from 'node:path';
import { createTempDir } from '../support/temporary-folder.ts';
import { defineLeaseFailoverTest } from './data-contract.ts';

defineLeaseFailoverTest(async () => join(await createTempDir(), 'data'));
