/** What Moveout has learned about an OCP from earlier takeovers. All requests share this record. */

import * as z from 'zod';
import type { Failure } from '../migration/failure.ts';
import { failureSchema } from '../migration/failure.ts';
import type { Migration } from '../migration/migration.ts';
import type { MigrationEvent } from '../request/events.ts';

export const ocpRecordSchema = z.object({
  id: z.string().regex(/^OCP-.+$/),
  /**
   * The key of the last cluster whose takeover failed the clock check. Cleared once the OCP has added hosts.
   */
  clockCheckFailedFor: z.string().optional(),
  /** The failure of each rejected SSH credential, by ID. Cleared once the credential has worked. */
  rejectedCredentials: z.record(z.string(), failureSchema),
});
/** The problems that an OCP had when it added hosts during earlier takeovers. */
export type OcpRecord = Readonly<z.infer<typeof ocpRecordSchema>>;

export function toOcpRecordId(ocp: string): string {
  return `OCP-${ocp}`;
}

/** Finds an OCP's record by the OCP's name; `undefined` if there is no record or no name. */
export function findOcpRecord(records: readonly OcpRecord[], ocp: string | undefined): OcpRecord | undefined {
  return ocp === undefined ? undefined : records.find(({ id }) => id === toOcpRecordId(ocp));
}

/** The result of a takeover that had to add hosts to its OCP. */
interface HostAdditionResult {
  readonly cluster: string;
  readonly credentialId: number;
  /** Absent when the hosts were added. */
  readonly failure?: Failure | undefined;
}

/**
 * Extracts the result of adding hosts from an event, given the migration before that event.
 *
 * @returns `undefined` if the event reveals nothing about the OCP.
 */
export function toHostAdditionResult(
  { operation, history }: Migration,
  event: MigrationEvent,
): HostAdditionResult | undefined {
  const { credentialId } = history;
  if (operation.kind === 'none' || operation.intent.kind !== 'takeover' || credentialId === undefined)
    return undefined;
  const attempt = { cluster: operation.intent.cluster, credentialId };
  if (event.type === 'operation-succeeded') return attempt;
  const failure = event.type === 'stalled' || event.type === 'operation-rejected' ? event.failure : undefined;
  return failure?.kind === 'clock-skew' || failure?.kind === 'wrong-ssh-credential'
    ? { ...attempt, failure }
    : undefined;
}

/** Updates or creates an OCP's record with the result of a takeover. It is idempotent. */
export function applyHostAdditionResult(
  record: OcpRecord | undefined,
  id: string,
  result: HostAdditionResult,
): OcpRecord {
  const { cluster, credentialId, failure } = result;
  const { rejectedCredentials = {} } = record ?? {};
  if (failure === undefined) {
    const { [credentialId]: _, ...others } = rejectedCredentials;
    return { id, rejectedCredentials: others };
  }
  if (failure.kind === 'clock-skew')
    return { ...record, id, rejectedCredentials, clockCheckFailedFor: cluster };
  return { ...record, id, rejectedCredentials: { ...rejectedCredentials, [credentialId]: failure } };
}
