/** What the demo adds to instructions that are written for a real OCP console. */

import type { FollowUpKind } from '../../domain/events/follow-up-ref.ts';
import type { ViewContext } from './view-context.ts';

/** The follow-ups for which the demo's OCP panel has no button. */
const CONFIRM_ONLY_KINDS: readonly FollowUpKind[] = [
  'unmanaged',
  'backup-setup',
  'first-backup',
  'backup-check',
  'hand-off',
  'credential-import',
];

/** Adds a note to a follow-up's instructions if users of the demo cannot carry them out. */
export function appendDemoNote(instructions: string, kind: FollowUpKind, { isDemo }: ViewContext): string {
  if (!isDemo || !CONFIRM_ONLY_KINDS.includes(kind)) return instructions;

  return `${instructions} _The demo only needs this confirmed._`;
}
