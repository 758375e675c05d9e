import * as z from 'zod';

/** The most urgent comes first. */
export const FOLLOW_UP_KINDS = [
  'managed-twice',
  'unmanaged',
  'location-unknown',
  /** A restart before it cuts applications off. It is possible only once the clusters are in their OCP. */
  'obproxy-takeover',
  'backups-off',
  /** A strategy exists, but runs only after someone has started a first backup. */
  'first-backup',
  /** The first backup has been running for over a day. */
  'backup-overdue',
  'backups-unknown',
  /** An operator is finishing the migration in the consoles. */
  'hand-off',
  'credential-import',
  /** The first backup has been started, so no one has to act. */
  'backup-pending',
] as const;

export type FollowUpKind = (typeof FOLLOW_UP_KINDS)[number];

export const followUpRefSchema = z.object({
  kind: z.enum(FOLLOW_UP_KINDS),
  /** `name:obClusterId`; absent for the OBProxy takeover, which belongs to the whole request. */
  cluster: z.string().optional(),
  /** The key of a backup strategy's scope; see `backup-scope.ts`. */
  scope: z.string().optional(),
});

/** Identifies a follow-up within its request. */
export type FollowUpRef = Readonly<z.infer<typeof followUpRefSchema>>;
