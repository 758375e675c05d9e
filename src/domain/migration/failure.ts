/** How a failure is stored: OCP's words, what they mean, and the steps of a task that have failed. */
import { z } from 'zod';

/** The kinds of fault that Moveout distinguishes. Only ocp/ reads OCP's codes and texts to find the kind. */
const failureKindSchema = z.enum([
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
export type FailureKind = z.infer<typeof failureKindSchema>;

/** `definite`: an error code or HTTP status has this one meaning. `probable`: a guess from text or an ambiguous code. */
const certaintySchema = z.enum(['definite', 'probable']);

/** What an error of OCP means, and how reliable that is. A guess never deletes a secret. */
export interface FailureClassification {
  readonly kind: FailureKind;
  readonly certainty: z.infer<typeof certaintySchema>;
}

/** Faults that another answer of a person can mend, and which answer to ask for again. */
export const SECRET_FIELD_BY_FAILURE: Partial<Record<FailureKind, 'passwords' | 'proxyro' | 'hosts'>> = {
  'wrong-password': 'passwords',
  'wrong-proxyro-password': 'proxyro',
  'wrong-ssh-credential': 'hosts',
};

export const failureSchema = z.object({
  /** A sentence for people, with OCP's own words. */
  message: z.string(),
  kind: failureKindSchema.optional(),
  /** Absent in data of 1.0.0, and if Moveout chose the kind itself, as for a missing secret. */
  certainty: certaintySchema.optional(),
  /** Name of the OCP that it is about. */
  ocp: z.string().optional(),
  code: z.string().optional(),
  /** Set when the failure did not come from an OCP. */
  origin: z.enum(['slack', 'moveout']).optional(),
});
export type Failure = Readonly<z.infer<typeof failureSchema>>;

const failedSubtaskSchema = z.object({
  id: z.number(),
  name: z.string(),
  host: z.string().optional(),
  /** The host does not answer, so Retry fails again. */
  isOffline: z.literal(true).optional(),
  prohibitSkip: z.literal(true).optional(),
});
export type FailedSubtask = Readonly<z.infer<typeof failedSubtaskSchema>>;

export const taskFailureSchema = z.object({
  prohibitRollback: z.boolean(),
  /** Although the task has failed, the OCP no longer has the cluster. */
  isGone: z.literal(true).optional(),
  subtasks: z.array(failedSubtaskSchema),
});

export function isCredentialFailure(failure?: Failure): boolean {
  return failure?.kind !== undefined && failure.kind in SECRET_FIELD_BY_FAILURE;
}

export interface FailedCheck {
  readonly cannot: Failure;
}
