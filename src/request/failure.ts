/** How a failure is stored: OCP's words, what they mean, and the steps of a task that have failed. */
import { z } from 'zod';

/** The kinds of fault that Moveout distinguishes. Only ocp/ reads OCP's codes and texts to find the kind. */
const faultKind = z.enum([
  'login-rejected',
  'permission-denied',
  'not-found',
  /** The cluster holds OCP's own data, and must stay. */
  'metadata-cluster',
  'record-exists',
  'primary-first',
  'still-managed',
  /** The IDC or region of a host differs. */
  'idc-mismatch',
  /** Of root@sys. */
  'wrong-password',
  'wrong-proxyro-password',
  /** The one for SSH. */
  'wrong-ssh-credential',
  /** OCP cannot decrypt the password, perhaps because Moveout logs in with an access key. */
  'decryption-failed',
  'clock-skew',
  /** The check of a host that is new to the OCP has failed, for a reason that Moveout does not recognize. */
  'host-check-failed',
  'no-backup-strategy',
]);
export type FaultKind = z.infer<typeof faultKind>;

/** `definite`: an error code or HTTP status has this one meaning. `probable`: a guess from text or an ambiguous code. */
const certainty = z.enum(['definite', 'probable']);

/** What an error of OCP means, and how reliable that is. A guess never deletes a secret. */
export interface Classification {
  readonly kind: FaultKind;
  readonly certainty: z.infer<typeof certainty>;
}

/** Faults that another answer of a person can mend, and which answer to ask for again. */
export const WRONG_ANSWERS: Partial<Record<FaultKind, 'passwords' | 'proxyro' | 'hosts'>> = {
  'wrong-password': 'passwords',
  'wrong-proxyro-password': 'proxyro',
  'wrong-ssh-credential': 'hosts',
};

export const failure = z.object({
  /** A sentence for people, with OCP's own words. */
  message: z.string(),
  kind: faultKind.optional(),
  /** Absent in data of 1.0.0, and if Moveout chose the kind itself, as for a missing secret. */
  certainty: certainty.optional(),
  /** Name of the OCP that it is about. */
  ocp: z.string().optional(),
  code: z.string().optional(),
  /** Set when the failure did not come from an OCP. */
  origin: z.enum(['slack', 'moveout']).optional(),
});
export type Failure = Readonly<z.infer<typeof failure>>;

const failedSubtask = z.object({
  id: z.number(),
  name: z.string(),
  host: z.string().optional(),
  /** The host does not answer, so Retry fails again. */
  isOffline: z.literal(true).optional(),
  prohibitSkip: z.literal(true).optional(),
});
export type FailedSubtask = Readonly<z.infer<typeof failedSubtask>>;

export const taskFailure = z.object({
  prohibitRollback: z.boolean(),
  /** Although the task has failed, the OCP no longer has the cluster. */
  isGone: z.literal(true).optional(),
  subtasks: z.array(failedSubtask),
});

export function isWrongAnswer(failure?: Failure): boolean {
  return failure?.kind !== undefined && failure.kind in WRONG_ANSWERS;
}

export interface Cannot {
  readonly cannot: Failure;
}
