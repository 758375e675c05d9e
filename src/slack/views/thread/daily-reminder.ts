import { isDue } from '../../../domain/follow-up/follow-up.ts';
import { needsReason } from '../../../domain/follow-up/follow-up-rules.ts';
import { getFollowUpSeverity } from '../../../domain/status/severity.ts';
import { formatButtonReference } from '../../text/actions.ts';
import { formatFollowUpSteps, getFollowUpIcon } from '../../text/follow-ups.ts';
import { formatFollowUpState } from '../../text/headline.ts';
import { compact, toNotificationText } from '../../text/mrkdwn.ts';
import type { RequestView } from '../../text/view-context.ts';
import type { Reply } from './reply.ts';

/**
 * Formats the morning's report of a request's open follow-ups, addressed to the formatted `mentions`, which may be
 * empty.
 */
export function formatDailyReminder(view: RequestView, mentions: string): Reply {
  const { followUps } = view.status;
  const [worst] = followUps;
  const headline = worst && toNotificationText(formatFollowUpState(worst, view.status));
  const notification = compact([getFollowUpIcon(view.status), mentions, `Reminder: ${headline}.`]).join(' ');

  const isAnyClosable = followUps.some((followUp) => isDue(followUp) && !needsReason(followUp, view.spec));
  const text = compact([
    notification,
    ...formatFollowUpSteps(view, followUps, getFollowUpSeverity(view.status)),
    isAnyClosable &&
      `Afterward, click ${formatButtonReference('close-follow-ups', view.status)} on the card or in \`/moveout status\`.`,
  ]).join('\n');
  return { text, notification, topic: { kind: 'daily-reminder' } };
}
