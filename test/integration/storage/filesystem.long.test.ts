import { join } from 'node:path';
import { createTempDir } from '../../support/temporary-folder.ts';
import { defineLeaseFailoverTest } from './backend-contract.ts';

defineLeaseFailoverTest(async () => join(await createTempDir(), 'data'));
