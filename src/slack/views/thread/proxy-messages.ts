/** The wording of the thread's messages about OBProxies. */

import type { ProxyStatus } from '../../../domain/status/status.ts';
import { PHASE_ICONS, PROXY_WAIT_ICON, SEVERITY_ICONS } from '../../text/icons.ts';
import { formatProxies, selectPlural } from '../../text/lists.ts';
import { compact, formatMention, toNotificationText } from '../../text/mrkdwn.ts';
import { formatMoveOutHeadline, formatMoveOutRequest, formatRestartWarning } from '../../text/proxies.ts';
import type { RequestView } from '../../text/view-context.ts';
import type { Reply } from './reply.ts';
import { formatOperatorMentions } from './timeline.ts';

/** Asks the requester to move OBProxies out by `until`. */
export function formatMoveOutMessage(until: string, view: RequestView): Reply {
  const prefix = `${PROXY_WAIT_ICON} ${formatMention(view.spec.requester)}`;
  const headline = formatMoveOutHeadline(until, view);
  return {
    text: [`${prefix} *${headline}*`, ...formatMoveOutRequest(view)].join('\n'),
    notification: `${prefix} ${toNotificationText(headline)}`,
    topic: { kind: 'proxy-move-out' },
  };
}

/** Formats what remains of that message once the OBProxies have left. */
export function formatFinishedMoveOut(proxies: readonly ProxyStatus[], view: RequestView): Reply {
  return { text: `✓ ${formatRestartWarning(view, proxies)}` };
}

/** Formats what remains of that message once Moveout no longer waits. */
export function formatWithdrawnMoveOut(proxies: readonly ProxyStatus[]): Reply {
  return { text: `*Withdrawn.* Moveout had asked for the move-out of ${formatProxies(proxies)}.` };
}

/** Withdraws the request to move OBProxies out. It mentions the requester, who may already be in the console. */
export function formatWithdrawal(proxies: readonly ProxyStatus[], view: RequestView): Reply {
  const { status, spec } = view;
  const prefix = `${SEVERITY_ICONS.warning} ${formatMention(spec.requester)}`;
  const headline = `Do not move ${formatProxies(proxies)} out now`;
  const outlook =
    status.endedAt === undefined
      ? 'The migration is no longer about to start. If that changes, Moveout asks again.'
      : 'The request has ended.';

  return {
    text: compact([
      `${prefix} *${headline}*`,
      outlook,
      formatRestartWarning(view) ??
        'If you have already started, do not restart the OBProxy, and follow the card.',
    ]).join('\n'),
    notification: `${prefix} ${toNotificationText(headline)}`,
    topic: { kind: 'proxy-withdrawal' },
  };
}

/** Formats the all-clear of the alert about OBProxies that were in no OCP. */
export function formatProxyAllClear(proxies: readonly ProxyStatus[], view: RequestView): Reply {
  const state = selectPlural(proxies.length, 'is in the same OCP as its', 'are in the same OCP as their');
  return {
    text: `${PHASE_ICONS.completed} ${formatOperatorMentions(view)} ${formatProxies(proxies)} ${state} clusters again.`,
    topic: { kind: 'all-clear', migrations: [] },
  };
}
