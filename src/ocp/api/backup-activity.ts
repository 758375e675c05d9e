/** Reads the data backups that an OCP lists for a tenant. */

import * as z from 'zod';
import type { BackupActivity } from '../../domain/backup/backup-strategy.ts';
import { createMasker } from '../../lib/redaction.ts';
import { sortBy } from '../../lib/sorting.ts';
import { ignoreReportedFailure } from '../../ports/ocp-client.ts';
import type { OcpHttpClient } from '../http/http-client.ts';
import { lenientStringSchema } from '../http/response.ts';
import { fetchFirstPage } from '../pagination.ts';

const backupTaskSchema = z.object({
  status: z.string(),
  startTime: z.coerce.date().optional(),
  finishTime: z.coerce.date().optional(),
  errorMsg: lenientStringSchema,
});

const RUNNING_STATUSES = ['BEGINNING', 'INITIALIZING', 'DOING', 'CANCELING'];
const MAX_REASON_LENGTH = 300;

/** @param secrets The storage's keys, which the reason for a failure may quote. */
export async function fetchBackupActivity(
  api: OcpHttpClient,
  backupPath: string,
  secrets: readonly string[],
): Promise<BackupActivity | 'unreadable'> {
  const path = `${backupPath}/task/dataBackupTasks`;
  const listed = await ignoreReportedFailure(fetchFirstPage(api, path, backupTaskSchema));
  if (listed === undefined) return 'unreadable';
  const tasks = sortBy(listed, ({ finishTime }) => finishTime?.getTime() ?? 0);
  const running = tasks.find(({ status }) => RUNNING_STATUSES.includes(status));
  const succeeded = tasks.findLast(({ status }) => status === 'DONE');
  const failed = tasks.findLast(({ status }) => status !== 'DONE' && !RUNNING_STATUSES.includes(status));
  // Without its start, a successful backup can neither be counted nor ruled out.
  if (succeeded !== undefined && succeeded.startTime === undefined) return 'unreadable';
  return {
    succeededAt: succeeded?.startTime,
    failedAt: failed?.finishTime,
    failureReason: failed && maskReason(failed.errorMsg || failed.status, secrets),
    isRunning: running !== undefined,
    runningSince: running?.startTime,
  };
}

/** A storage URL's query holds its keys, which are not among `secrets` if OCP masks them in the strategy. */
function maskReason(reason: string, secrets: readonly string[]): string {
  return createMasker(secrets)(reason).replaceAll(/\?\S+/g, '').slice(0, MAX_REASON_LENGTH);
}
