/** What take-overs have shown of an OCP. It belongs to that OCP, whichever request has met it, and other requests read it. */
import { z } from 'zod';
import type { Failure } from '../migration/failure.ts';
import type { Migration } from '../migration/history.ts';
import type { MigrationEvent } from '../request/events.ts';

export const ocpRecordSchema = z.object({
  id: z.string().regex(/^OCP-.+$/),
  /** The last cluster, `name:obClusterId`, whose take-over has failed at the clock check. Ends when the OCP has added hosts. */
  clockCheckFailedFor: z.string().optional(),
  /** What it said of SSH credentials that it refused, by their ids. Each ends when hosts were added with it. */
  rejectedCredentials: z.record(z.string(), z.string()),
});
export type OcpRecord = Readonly<z.infer<typeof ocpRecordSchema>>;

export function toOcpRecordId(ocp: string): string {
  return `OCP-${ocp}`;
}

export function findOcpRecord(all: readonly OcpRecord[], ocp: string | undefined): OcpRecord | undefined {
  return ocp === undefined ? undefined : all.find(({ id }) => id === toOcpRecordId(ocp));
}

/** What a take-over that adds hosts has shown of its OCP. */
interface HostAdditionResult {
  readonly cluster: string;
  readonly credentialId: number;
  /** Absent when the hosts were added. */
  readonly failure?: Failure | undefined;
}

/** Undefined when the event says nothing about the OCP. `part` is as it was before it. */
export function toHostAdditionResult(
  { operation, history }: Migration,
  event: MigrationEvent,
): HostAdditionResult | undefined {
  const { credentialId } = history;
  if (operation.kind === 'none' || operation.intent.kind !== 'takeover' || credentialId === undefined)
    return undefined;
  const about = { cluster: operation.intent.cluster, credentialId };
  if (event.type === 'operation-succeeded') return about;
  const failure = event.type === 'stalled' || event.type === 'operation-rejected' ? event.failure : undefined;
  return failure?.kind === 'clock-skew' || failure?.kind === 'wrong-ssh-credential'
    ? { ...about, failure }
    : undefined;
}

/** The record after a take-over. Safe to repeat. */
export function applyHostAdditionResult(
  known: OcpRecord | undefined,
  id: string,
  shown: HostAdditionResult,
): OcpRecord {
  const { cluster, credentialId, failure } = shown;
  const { rejectedCredentials = {} } = known ?? {};
  if (failure === undefined) {
    const { [credentialId]: _, ...others } = rejectedCredentials;
    return { id, rejectedCredentials: others };
  }
  if (failure.kind === 'clock-skew')
    return { ...known, id, rejectedCredentials, clockCheckFailedFor: cluster };
  return { ...known, id, rejectedCredentials: { ...rejectedCredentials, [credentialId]: failure.message } };
}
