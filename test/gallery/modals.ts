/** Confirmations, Details, the Summary, View Task, and the messages for denied and failed actions. */

import { needsOcpCheck } from '../../src/domain/actions/actions.ts';
import type { Denial } from '../../src/domain/actions/decision.ts';
import type { Task } from '../../src/domain/cluster/task.ts';
import type { ActionKind } from '../../src/domain/events/events.ts';
import { formatSubmitLabel } from '../../src/slack/text/actions.ts';
import { buildModal, buildSections } from '../../src/slack/text/blocks.ts';
import {
  ACTION_FAILURES,
  formatDenial,
  formatNotSaved,
  formatOutdatedCard,
  LOST_REQUEST_MESSAGE,
  SESSION_EXPIRED_MESSAGE,
  WRONG_USER_MESSAGE,
} from '../../src/slack/text/errors.ts';
import { CONFIRMATION_CLOSE_LABEL, renderConfirmation } from '../../src/slack/views/modals/confirmation.ts';
import { formatDetails } from '../../src/slack/views/modals/details.ts';
import {
  NO_PROXY_SELECTED,
  NOTHING_SELECTED,
  renderClosingInputs,
} from '../../src/slack/views/modals/follow-up-confirmation.ts';
import {
  formatSummary,
  formatSummaryNotSent,
  formatSummarySent,
} from '../../src/slack/views/modals/summary.ts';
import { formatTask } from '../../src/slack/views/modals/task.ts';
import {
  buildExample,
  type ExampleName,
  type ExampleRequest,
  listExamples,
} from '../support/views/example-requests.ts';
import { nameSamples, type Sample } from './sample.ts';

function toConfirmation(
  kind: ActionKind,
  { title, view }: ExampleRequest,
  unreachableOcps: string[] = [],
): Sample {
  const label = formatSubmitLabel(kind, view.status);
  const blocks = renderConfirmation(kind, view, unreachableOcps);
  if (kind === 'close-follow-ups') blocks.push(...renderClosingInputs(view));
  return {
    name: `${kind}: ${title}${unreachableOcps.length > 0 ? ', with unreachable OCPs' : ''}`,
    content: buildModal({
      title: label,
      submit: label,
      close: CONFIRMATION_CLOSE_LABEL,
      callbackId: kind,
      blocks,
    }),
  };
}

function toTextModal(title: string, name: string, lines: readonly string[]): Sample {
  const blocks = buildSections(lines, { maxBlocks: 40 });
  return { name: `${title}: ${name}`, content: buildModal({ title, callbackId: title, blocks }) };
}

/** The snapshot has the whole of each modal whose name contains one of these. */
const SHOWN = [
  'approve: awaiting-approval (',
  'approve: awaiting-approval-with-first-backups (single)',
  'retirement-approval (single)',
  'approve: failed-takeover-approval (single)',
  'approve: new-hosts-approval (single)',
  'unusual (single)',
  'unusual-off-peak (single)',
  'without-target (single)',
  ': running (batch)',
  'Details: running (pair)',
  'Details: obproxy-wait (single)',
  'close-follow-ups: obproxy-turn (single)',
  'scheduled (single)',
  'host-offline (batch)',
  'problem-task-failed (single)',
  'problem-managed-twice (single)',
  'other-ocp (pair)',
  'hand-off: obproxy-out-stalled (single)',
  'hand-off: stalled-before-obproxy (pair)',
  'move-out-rejected (pair)',
  'rolling-back (batch)',
  'roll-forward: return-failed-after-abort (single)',
  'pause-requested (batch)',
  'canary (batch)',
  'Summary: completed-with-follow-ups',
  'Summary: handed-off (single)',
  'Summary: rolled-back (single)',
  'Summary: return-failed-after-abort (pair)',
  'Summary: closed-with-backups-off (single)',
  'close-follow-ups: follow-up-unmanaged (single)',
  'close-follow-ups: completed-with-follow-ups (batch)',
];

const APPROVAL_DENIALS = [
  'not-full-member',
  'not-in-channel',
  'not-on-allowlist',
  'channel-inaccessible',
  'slack-app-misconfigured',
  'unknown',
  'own-request',
  'requester-deactivated',
  'requester-unknown',
] as const;

/** Why an action is denied, and the state of the request in which a user has tried it. */
const DENIALS: readonly { denial: Denial; action: ActionKind; example: ExampleName }[] = [
  ...APPROVAL_DENIALS.map((denial) => ({ denial, action: 'approve', example: 'awaiting-approval' }) as const),
  { denial: 'stale-card', action: 'approve', example: 'canceled-after-approval' },
  { denial: 'reason-missing', action: 'reject', example: 'awaiting-approval' },
  { denial: 'observation-unconfirmed', action: 'retry', example: 'needs-attention' },
  { denial: 'stale-card', action: 'retry', example: 'running' },
  { denial: 'action-unavailable', action: 'reject', example: 'running' },
  { denial: 'action-unavailable', action: 'approve', example: 'canceled-after-approval' },
  { denial: 'action-unavailable', action: 'approve', example: 'expired' },
  { denial: 'action-unavailable', action: 'cancel', example: 'completed' },
  { denial: 'action-unavailable', action: 'close-follow-ups', example: 'completed' },
  { denial: 'action-unavailable', action: 'close-follow-ups', example: 'obproxy-out' },
];

function listTaskSamples(): Sample[] {
  const { view } = buildExample('running', 'batch');
  const startTime = new Date(view.now.getTime() - 90_000).toISOString();
  const finishTime = new Date(view.now.getTime() - 80_000).toISOString();
  const task: Task = {
    id: 9,
    name: 'Take over cluster',
    state: 'running',
    status: 'RUNNING',
    isRollback: false,
    prohibitRollback: false,
    startTime,
    subtasks: [
      { id: 1, name: 'Pre check', status: 'SUCCESSFUL', startTime, finishTime },
      { id: 2, name: 'Install agent', status: 'RUNNING', host: '10.0.3.1', startTime: finishTime },
      { id: 3, name: 'Sync tenants', status: 'PENDING' },
    ],
  };
  const report = { migrationIndex: 2, ocp: 'sh', task };
  return [
    toTextModal('OCP Task', 'running', formatTask(view, report)),
    toTextModal('OCP Task', 'none', formatTask(view, { migrationIndex: 3 })),
    toTextModal('OCP Task', 'unreachable', formatTask(view, { ...report, error: 'OCP sh did not respond.' })),
  ];
}

export const MODAL_SAMPLES: readonly Sample[] = [
  ...listExamples()
    .flatMap((example) => [
      ...example.view.status.actions.flatMap(({ kind }) => [
        toConfirmation(kind, example),
        ...(needsOcpCheck(example.request, kind) ? [toConfirmation(kind, example, ['hz', 'sh'])] : []),
      ]),
      toTextModal('Details', example.title, formatDetails(example.view)),
      toTextModal('Summary', example.title, formatSummary(example.view, example.events)),
    ])
    .map((sample) => ({ ...sample, isLimitsOnly: !SHOWN.some((part) => sample.name.includes(part)) })),
  ...listTaskSamples(),
  ...DENIALS.map(({ denial, action, example }) => ({
    name: `${denial}: ${action} when ${example}`,
    content: formatDenial(denial, action, buildExample(example).view.status, '#oncall'),
  })),
  ...nameSamples({
    'summary sent as a file': formatSummarySent('MO-3QF0T1-summary.txt'),
    'summary file rejected': formatSummaryNotSent('file_uploads_disabled'),
    'summary file not sent': formatSummaryNotSent(undefined),
    'lost request': LOST_REQUEST_MESSAGE,
    'not saved': formatNotSaved('The disk is full.'),
  }),
  ...(['maybe-saved', 'operational', 'internal'] as const).map((kind) => ({
    name: `failed action: ${kind}`,
    content: ACTION_FAILURES[kind],
  })),
  ...nameSamples({
    'no follow-up selected': NOTHING_SELECTED,
    'no OBProxy selected': NO_PROXY_SELECTED,
    'expired dialog': SESSION_EXPIRED_MESSAGE,
    "another user's dialog": WRONG_USER_MESSAGE,
    'duplicate card': formatOutdatedCard('<https://example.slack.com/p1|MO-7K3F2A>'),
  }),
];
