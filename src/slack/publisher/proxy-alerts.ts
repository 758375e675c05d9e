/** The alerts about OBProxies. They concern no migration, so they have their own rules for closing. */

import type { RequestEvent } from '../../domain/events/events.ts';
import { isAboutProxy, listAffectedProxies } from '../../domain/status/proxy-status.ts';
import type { ProxyStatus } from '../../domain/status/status.ts';
import type { AlertState } from '../../ports/storage.ts';
import { compact } from '../text/mrkdwn.ts';
import { formatMoveOutHeadline } from '../text/proxies.ts';
import type { RequestView } from '../text/view-context.ts';
import { formatClosedAlert, formatResultAlert, formatResultHeadline } from '../views/thread/alerts.ts';
import {
  formatFinishedMoveOut,
  formatMoveOutMessage,
  formatProxyAllClear,
  formatWithdrawal,
  formatWithdrawnMoveOut,
} from '../views/thread/proxy-messages.ts';
import { formatOperatorMentions } from '../views/thread/timeline.ts';
import type { AlertUpdate } from './alert-lifecycle.ts';
import type { Alert } from './alerts.ts';

const UNMANAGED_KEY = 'obproxy';
/** The key ends with the time at which the wait for the move-out began, so that each wait has its own message. */
const MOVE_OUT_KEY_PREFIX = 'obproxy-move-out ';

type Closing = Omit<AlertUpdate, 'kind' | 'key'>;

/** Lists the alert about OBProxies in no OCP, and the request for a move-out. Their causes include the OBProxies' names. */
export function listProxyAlerts(view: RequestView, admins: readonly string[]): Alert[] {
  return compact([findUnmanagedAlert(view, admins), findMoveOutAlert(view)]);
}

/** Returns the alert about OBProxies that are in no OCP; `undefined` if none of them needs one. */
function findUnmanagedAlert(view: RequestView, admins: readonly string[]): Alert | undefined {
  const [first, ...others] = view.status.unapprovedResults.filter(isAboutProxy);
  if (first === undefined) return undefined;

  const results = [first, ...others] as const;
  return {
    key: UNMANAGED_KEY,
    // The end of the request is a cause too: the takeover is then due, so everyone is mentioned again.
    causes: compact([...results.map(({ proxy }) => proxy), view.status.endedAt]),
    isCritical: true,
    migrations: [],
    needsReminders: false,
    summary: formatResultHeadline(results, view),
    format: () => formatResultAlert(results, view, formatOperatorMentions(view, admins)),
  };
}

/** Returns the message that asks the requester to move OBProxies out; `undefined` unless Moveout waits for that. */
function findMoveOutAlert(view: RequestView): Alert | undefined {
  const { proxyWait } = view.status;
  if (proxyWait === undefined) return undefined;

  return {
    key: `${MOVE_OUT_KEY_PREFIX}${proxyWait.since}`,
    causes: proxyWait.proxies,
    migrations: [],
    needsReminders: false,
    summary: formatMoveOutHeadline(proxyWait.until, { ...view, hasFullDates: true }),
    format: () => formatMoveOutMessage(proxyWait.until, view),
  };
}

/** Plans one of these alerts once its cause is gone; `undefined` if `key` belongs to another alert. */
export function planClosingProxyAlert(
  key: string,
  state: AlertState,
  { view, events }: { readonly view: RequestView; readonly events: readonly RequestEvent[] },
): AlertUpdate | undefined {
  // The alert's causes include the names of the OBProxies that it was about.
  const proxies = view.status.proxies.filter(({ name }) => state.causes.includes(name));
  if (key === UNMANAGED_KEY) return { kind: 'alert', key, ...closeUnmanagedAlert(proxies, state, view) };

  if (!key.startsWith(MOVE_OUT_KEY_PREFIX)) return undefined;
  const laterEvents = events.slice(state.seenSeq);
  return { kind: 'alert', key, ...closeMoveOutAlert(proxies, laterEvents, view) };
}

/**
 * Closes the request for a move-out: as finished if the OBProxies have left, and otherwise as withdrawn.
 *
 * @param laterEvents The events since the publisher last saw Moveout waiting for these OBProxies.
 */
function closeMoveOutAlert(
  proxies: readonly ProxyStatus[],
  laterEvents: readonly RequestEvent[],
  view: RequestView,
): Closing {
  // A `proxies-left` event ends this wait only if no newer request for a move-out precedes it.
  const nextProxyEvent = laterEvents.find(
    ({ type }) => type === 'proxies-left' || type === 'proxy-move-out-requested',
  );
  const remaining = proxies.filter(({ check }) => !check?.hasLeft);
  if (nextProxyEvent?.type === 'proxies-left' || remaining.length === 0) {
    return { content: formatFinishedMoveOut(proxies, view) };
  }

  // An edit notifies no one, so the withdrawal is also posted.
  return { content: formatWithdrawnMoveOut(proxies), post: formatWithdrawal(remaining, view) };
}

/** Closes the alert about OBProxies that were in no OCP, once none of them has a follow-up any more. */
function closeUnmanagedAlert(proxies: readonly ProxyStatus[], state: AlertState, view: RequestView): Closing {
  const { status } = view;

  // The alert's cause also disappears when the request continues or a takeover begins. Neither makes it safe to
  // restart the OBProxy, so the alert keeps its state, and gets no all-clear yet.
  const isOpen = listAffectedProxies(status, status.followUps).some((proxy) => proxies.includes(proxy));
  if (isOpen) return { content: formatClosedAlert(state.summary, 'unconfirmed'), state };

  // A follow-up that a user has closed gets no all-clear, because nothing was taken over.
  const closedByUser = listAffectedProxies(status, status.closedFollowUps);
  const takenOver = proxies.filter((proxy) => !closedByUser.includes(proxy));

  const isDecided = status.decisions.some(
    ({ seq, followUps }) => seq > state.seenSeq && followUps?.some(isAboutProxy),
  );
  return {
    content: formatClosedAlert(state.summary, isDecided ? 'decided' : 'resolved'),
    post: takenOver.length > 0 ? formatProxyAllClear(takenOver, view) : undefined,
  };
}
