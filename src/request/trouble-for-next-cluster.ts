/** What take-overs have shown of an OCP. It belongs to that OCP, whichever request has met it, and other requests read it. */
import { z } from 'zod';
import type { PartEvent } from './events.ts';
import type { Failure } from './failure.ts';
import type { RequestPart } from './part-history.ts';

export const ocpRecordSchema = z.object({
  id: z.string().regex(/^OCP-.+$/),
  /** The last cluster, `name:obClusterId`, whose take-over has failed at the clock check. Ends when the OCP has added hosts. */
  clocksFailedFor: z.string().optional(),
  /** What it said of SSH credentials that it refused, by their ids. Each ends when hosts were added with it. */
  refusedCredentials: z.record(z.string(), z.string()),
});
export type OcpRecord = Readonly<z.infer<typeof ocpRecordSchema>>;

export function ocpRecordId(ocp: string): string {
  return `OCP-${ocp}`;
}

export function recordOfOcp(all: readonly OcpRecord[], ocp: string | undefined): OcpRecord | undefined {
  return ocp === undefined ? undefined : all.find(({ id }) => id === ocpRecordId(ocp));
}

/** What a take-over that adds hosts has shown of its OCP. */
interface Shown {
  readonly cluster: string;
  readonly credentialId: number;
  /** Absent when the hosts were added. */
  readonly failure?: Failure | undefined;
}

/** Undefined when the event says nothing about the OCP. `part` is as it was before it. */
export function shownBy({ call, notes }: RequestPart, event: PartEvent): Shown | undefined {
  const { credentialId } = notes;
  if (call.is === 'none' || call.step.name !== 'arrive' || credentialId === undefined) return undefined;
  const about = { cluster: call.step.cluster, credentialId };
  if (event.type === 'succeeded') return about;
  const failure = event.type === 'stopped' || event.type === 'refused' ? event.failure : undefined;
  return failure?.kind === 'clocks differ' || failure?.kind === 'wrong credential'
    ? { ...about, failure }
    : undefined;
}

/** The record after a take-over. Safe to repeat. */
export function learned(known: OcpRecord | undefined, id: string, shown: Shown): OcpRecord {
  const { cluster, credentialId, failure } = shown;
  const { refusedCredentials = {} } = known ?? {};
  if (failure === undefined) {
    const { [credentialId]: _, ...others } = refusedCredentials;
    return { id, refusedCredentials: others };
  }
  if (failure.kind === 'clocks differ') return { ...known, id, refusedCredentials, clocksFailedFor: cluster };
  return { ...known, id, refusedCredentials: { ...refusedCredentials, [credentialId]: failure.message } };
}
