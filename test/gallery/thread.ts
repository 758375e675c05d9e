/** Threads, alerts and direct messages. */

import assert from 'node:assert';
import { buildSections } from '../../src/slack/text/blocks.ts';
import {
  formatAlert,
  formatAlertSummary,
  formatAllClear,
  formatClosedAlert,
  formatStaleClickNotice,
} from '../../src/slack/views/thread/alerts.ts';
import {
  formatChannelFallback,
  formatCredentialComment,
  formatCredentialThreadIntro,
} from '../../src/slack/views/thread/direct-messages.ts';
import {
  formatFinishedMoveOut,
  formatProxyTurn,
  formatWithdrawal,
  formatWithdrawnMoveOut,
} from '../../src/slack/views/thread/proxy-messages.ts';
import { formatProxyProcedure } from '../../src/slack/views/thread/proxy-procedure.ts';
import { renderReply } from '../../src/slack/views/thread/reply-blocks.ts';
import {
  formatChecklist,
  formatFinalMessage,
  formatOperatorMentions,
  formatPublishFailure,
} from '../../src/slack/views/thread/timeline.ts';
import { ExampleBuilder } from '../support/views/example-builder.ts';
import { buildExample, type ExampleRequest, listExamples } from '../support/views/example-requests.ts';
import { createSnapshotView, MemoryThread } from '../support/views/memory-thread.ts';
import { buildProxy } from '../support/views/proxy-steps.ts';
import { nameSamples, type Sample } from './sample.ts';

/** The threads that the snapshot has in full. */
const SHOWN = [
  'scheduled (single)',
  'obproxy-wait-off-peak (single)',
  'obproxy-wait-overnight (single)',
  'obproxy-wait-canceled (single)',
  'obproxy-turn (single)',
  'follow-up-obproxy-move (single)',
  'obproxy-out-stalled (single)',
  'obproxy-out-overnight (single)',
  'obproxy-before-manual-takeover (single)',
  'obproxies-unreported (single)',
  'running (batch)',
  'completed (single)',
  'incomplete (batch)',
  'rolled-back (single)',
  'move-out-aborted (single)',
  'move-out-aborted (batch)',
  'two-stalled (batch)',
  'rejected (single)',
  'expired (single)',
  'pause-canary (batch)',
  'pause-after-failure (batch)',
  'pause-downtime (single)',
  'follow-up-unmanaged (pair)',
  'moved-out-with-preparations (single)',
  'migrated-with-retained-host (single)',
  'follow-up-managed-twice (single)',
  'follow-up-hand-off (single)',
  'handed-off-and-taken-over (single)',
  'closed-with-backups-off (single)',
  'closed-without-target (single)',
  'follow-up-first-backup (single)',
  'backups-with-many-reasons (single)',
  'stalled-with-follow-ups (single)',
  'taken-back-before-the-end (batch)',
  'retirement-completed (single)',
  'taken-over-without-backups (single)',
];

/** Renders an example's whole thread: in the snapshot as one text, and for Slack's limits reply by reply. */
async function renderThread({ title, size, events, observations, view }: ExampleRequest): Promise<Sample[]> {
  const thread = new MemoryThread();
  await thread.sync({ events, observations, now: view.now.toISOString() });
  const replies = thread.replies.map((reply, index) => ({
    name: `reply ${index + 1} of ${title}`,
    content: renderReply(reply),
    isLimitsOnly: true,
  }));
  const blocks = buildSections([thread.texts.join('\n---\n')], { maxBlocks: 50 });
  return size === 'large'
    ? replies
    : [{ name: `thread: ${title}`, content: { blocks }, isLimitsOnly: !SHOWN.includes(title) }, ...replies];
}

function renderAlerts({ title, size, view }: ExampleRequest): Sample[] {
  const [problem] = view.status.problems;
  if (problem === undefined) return [];
  const mentions = formatOperatorMentions(view);
  const alert = formatAlert(view, problem, mentions);
  const isLimitsOnly = size !== 'single';
  return [
    {
      name: `alert: ${title}`,
      content: renderReply({ ...alert, isBroadcast: view.status.severity === 'critical' }),
      now: view.now,
      isLimitsOnly,
    },
  ];
}

/** Only `ledger` and `loyalty` were migrated. The OBProxy serves `ledger` and `orders`, and shares hosts with the others. */
function formatTurnAfterCancellation(): string {
  const { spec } = buildExample('running', 'batch').request;
  const proxies = [{ ...buildProxy(spec.migrations), serves: ['ledger:1001', 'orders:1004'] }];
  const builder = new ExampleBuilder({ ...spec, proxies }).approve();
  builder.migrate().nextMigration().migrate().cancel();
  return formatProxyTurn(proxies, createSnapshotView(builder.request, builder)).text;
}

const threads = await Promise.all(
  [
    ...listExamples(['single', 'batch']),
    buildExample('follow-up-unmanaged', 'pair'),
    buildExample('follow-up-backups-off', 'large'),
    buildExample('closed-with-backups-off', 'large'),
    buildExample('all-failed-with-long-errors', 'large'),
    buildExample('many-warnings-completed', 'large'),
  ]
    .filter(({ name }) => !name.startsWith('problem-'))
    .map(renderThread),
);
const stalled = buildExample('problem-task-failed').view;
const [stall] = stalled.status.problems;
assert(stall);
const pausedProxyWait = buildExample('obproxy-wait-paused').view;
const { proxies } = pausedProxyWait.status;
const { spec } = buildExample('running').request;

export const THREAD_SAMPLES: readonly Sample[] = [
  ...threads.flat(),
  ...listExamples()
    .filter(({ name }) => name.startsWith('problem-'))
    .flatMap(renderAlerts),
  ...nameSamples({
    'all-clear': formatAllClear(stalled, stalled.status.clusters).text,
    'the procedure for an OBProxy': renderReply(
      formatProxyProcedure(buildExample('retirement-approval').view),
    ),
    'the procedure for several OBProxies': renderReply(
      formatProxyProcedure(buildExample('obproxy-approval').view),
    ),
    'a finished OBProxy move-out': formatFinishedMoveOut(proxies, pausedProxyWait).text,
    'a withdrawn OBProxy move-out': formatWithdrawnMoveOut(proxies).text,
    'the withdrawal of an OBProxy move-out': formatWithdrawal(proxies, pausedProxyWait).text,
    "an OBProxy's turn after a cancellation": formatTurnAfterCancellation(),
    'a closed alert': renderReply(formatClosedAlert(formatAlertSummary(stalled, stall), 'resolved')),
    'a click on an earlier alert': formatStaleClickNotice(stalled, 'MO-3QF0T1').join('\n'),
    'a reply that is too long': renderReply({
      text: `${'集'.repeat(999)}\n`.repeat(9),
      summaryId: 'MO-3QF0T1',
    }),
    'a checklist that is too long': renderReply(
      formatChecklist(buildExample('follow-up-unmanaged', 'large').view),
    ),
    'the checklist of a pair that was handed off after a failed clock check': renderReply(
      formatChecklist(buildExample('handed-off-after-clock-check', 'pair').view),
    ),
    'the checklist of a batch': renderReply(formatChecklist(buildExample('retirement-completed').view)),
    'the final reply of a batch': renderReply(formatFinalMessage(buildExample('retirement-completed').view)),
    'publishing failed': formatPublishFailure('MO-3QF0T1', '<@U0ADA> <@U0ADMIN>').text,
    'credential file': formatCredentialComment(spec, 'payments:1001', '(How to import it.)'),
    'credential files of several clusters': formatCredentialThreadIntro('hz', 5),
    'the channel rejects posts': formatChannelFallback({
      requestId: 'MO-3QF0T1',
      clusterLabels: ['payments:1001'],
      channel: 'C0ONCALL',
      errorCode: 'is_archived',
      texts: ['(The pending replies.)'],
    }),
  }),
];
