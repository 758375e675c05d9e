/** Threads, alerts and direct messages. */
import {
  formatAlert,
  formatAllClear,
  formatReplacedAlert,
  formatStaleClickNotice,
} from '../../src/slack/messages/alerts.ts';
import {
  formatChannelFallback,
  formatCredentialComment,
  formatCredentialThreadIntro,
} from '../../src/slack/messages/direct-messages.ts';
import { formatOperatorMentions, formatPublishFailure } from '../../src/slack/messages/timeline.ts';
import { renderReply } from '../../src/slack/views/reply.ts';
import { MemoryThread } from '../support/memory-thread.ts';
import { buildFixture, type FixtureName, listFixtures, type RequestFixture, type Size } from './requests.ts';
import type { Sample } from './sample.ts';

/** Renders a fixture's whole thread: in the snapshot as one text, and for Slack's limits reply by reply. */
async function renderThread({ title, size, events, observations, view }: RequestFixture): Promise<Sample[]> {
  const thread = new MemoryThread();
  await thread.sync({ events, observations, now: view.now.toISOString() });
  const replies = thread.replies.map((reply, index) => ({
    name: `reply ${index + 1} of ${title}`,
    content: renderReply(reply),
    isLimitsOnly: true,
  }));
  return size === 'large'
    ? replies
    : [{ name: `thread: ${title}`, content: thread.texts.join('\n---\n') }, ...replies];
}

function renderAlerts({ title, size, view }: RequestFixture): Sample[] {
  const [problem] = view.status.problems;
  if (problem === undefined) return [];
  const mentions = formatOperatorMentions(view);
  const alert = formatAlert(view, problem, mentions);
  const recovery = {
    ...problem,
  };
  const isLimitsOnly = size !== 'single' && !(size === 'pair' && problem.code === 'managed-by-other-ocp');
  return [
    { name: `alert: ${title}`, content: renderReply(alert), now: view.now, isLimitsOnly },
    { name: `all-clear: ${title}`, content: formatAllClear(view, recovery, mentions).text, isLimitsOnly },
  ];
}

const THREADS: readonly (readonly [FixtureName, Size])[] = [
  ['scheduled', 'single'],
  ['running', 'batch'],
  ['completed', 'single'],
  ['incomplete', 'batch'],
  ['rolled-back', 'single'],
  ['move-out-aborted', 'single'],
  ['move-out-aborted', 'batch'],
  ['two-stalled', 'batch'],
  ['rejected', 'single'],
  ['expired', 'single'],
  ['pause-canary', 'batch'],
  ['pause-after-failure', 'batch'],
  ['pause-downtime', 'single'],
  ['follow-up-unmanaged', 'pair'],
  ['follow-up-managed-twice', 'single'],
  ['follow-up-handoff-task-failed', 'single'],
  ['first-backup-rejected', 'single'],
  ['stalled-with-follow-ups', 'single'],
  ['follow-up-backups-off', 'large'],
  ['all-failed-with-long-errors', 'large'],
];

const threads = await Promise.all(THREADS.map(([name, size]) => renderThread(buildFixture(name, size))));
const stalled = buildFixture('problem-task-failed').view;
const { spec } = buildFixture('running').request;

/** The samples of the thread and of direct messages. */
export const THREAD_SAMPLES: readonly Sample[] = [
  ...threads.flat(),
  ...listFixtures()
    .filter(({ name }) => name.startsWith('problem-'))
    .flatMap(renderAlerts),
  ...stalled.status.problems.map((problem) => ({
    name: 'an alert in the channel that a reminder has replaced',
    content: renderReply(formatReplacedAlert(stalled, problem, formatOperatorMentions(stalled))),
  })),
  { name: 'a click on an earlier alert', content: formatStaleClickNotice(stalled, 'MO-3QF0T1').join('\n') },
  { name: 'publishing failed', content: formatPublishFailure('MO-3QF0T1', '<@U0ADA> <@U0ADMIN>').text },
  { name: 'credential file', content: formatCredentialComment(spec, 'payments:1001', '(How to import it.)') },
  { name: 'credential files of several clusters', content: formatCredentialThreadIntro('hz', 5) },
  {
    name: 'the channel rejects posts',
    content: formatChannelFallback({
      requestId: 'MO-3QF0T1',
      clusterLabels: ['payments:1001'],
      channel: 'C0ONCALL',
      errorCode: 'is_archived',
      texts: ['(The pending replies.)'],
    }),
  },
];
