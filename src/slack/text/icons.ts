import {
  isTakenBack,
  type RequestPhase,
  type RequestStatus,
  type Severity,
} from '../../domain/status/status.ts';

/** One icon per severity, the same on the card, in the thread and in lists. */
export const SEVERITY_ICONS = { critical: '🚨', error: '❌', warning: '⚠️' } as const satisfies Record<
  Exclude<Severity, 'none'>,
  string
>;

/** The icon of each phase, for a request whose severity is `none`. */
export const PHASE_ICONS = {
  'awaiting-approval': '⏳',
  scheduled: '🕙',
  running: '▶️',
  'needs-attention': SEVERITY_ICONS.error,
  paused: '⏸️',
  completed: '✅',
  incomplete: SEVERITY_ICONS.warning,
  'rolled-back': '↩️',
  rejected: '🚫',
  canceled: '🚫',
  expired: '⌛',
} as const satisfies Record<RequestPhase, string>;

/** Marks the planned wait for an OBProxy's move-out. */
export const PROXY_WAIT_ICON = '👉';

/** Replaces the check mark of a plain move-out whose cluster the source has taken back. */
export const TAKEN_BACK_ICON = PHASE_ICONS['rolled-back'];

/** Returns the icon for a request's severity, or else for its phase. */
export function getStatusIcon({ severity, phase, proxyWait, clusters }: RequestStatus): string {
  if (severity !== 'none') return SEVERITY_ICONS[severity];
  if (phase === 'completed' && clusters.some(isTakenBack)) return TAKEN_BACK_ICON;
  return proxyWait === undefined ? PHASE_ICONS[phase] : PROXY_WAIT_ICON;
}
