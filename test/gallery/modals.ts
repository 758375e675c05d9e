/** Confirmations, Details, the Summary, View Task, and the messages for denied and failed actions. */

import type { Denial } from '../../src/domain/actions/decision.ts';
import type { Task } from '../../src/domain/cluster/task.ts';
import type { ActionKind } from '../../src/domain/request/events.ts';
import { buildModal, buildSections } from '../../src/slack/blocks/builders.ts';
import { formatSubmitLabel } from '../../src/slack/messages/actions.ts';
import {
  ACTION_FAILURES,
  formatDenial,
  formatNotSaved,
  formatOutdatedCard,
  SESSION_EXPIRED_MESSAGE,
  WRONG_USER_MESSAGE,
} from '../../src/slack/messages/errors.ts';
import { CONFIRMATION_CLOSE_LABEL, renderConfirmation } from '../../src/slack/views/confirmation.ts';
import { formatDetails } from '../../src/slack/views/details.ts';
import { formatSummary } from '../../src/slack/views/summary.ts';
import { formatTask } from '../../src/slack/views/task.ts';
import { buildFixture, type FixtureName, listFixtures, type RequestFixture, type Size } from './requests.ts';
import type { Sample } from './sample.ts';

function toConfirmation(
  kind: ActionKind,
  { title, view }: RequestFixture,
  unreachableOcps: string[] = [],
): Sample {
  const label = formatSubmitLabel(kind, view.status);
  const blocks = renderConfirmation(kind, view, unreachableOcps);
  return {
    name: `${kind}: ${title}${unreachableOcps.length > 0 ? ', with an unreachable OCP' : ''}`,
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

const toDetails = ({ title, view }: RequestFixture) => toTextModal('Details', title, formatDetails(view));
const toSummary = ({ title, view }: RequestFixture) => toTextModal('Summary', title, formatSummary(view));

const CONFIRMATIONS: readonly (readonly [ActionKind, FixtureName, Size, string[]?])[] = [
  ['approve', 'awaiting-approval', 'single'],
  ['approve', 'awaiting-approval', 'batch'],
  ['reject', 'awaiting-approval', 'pair'],
  ['retry', 'problem-task-failed', 'batch', ['hz']],
  ['retry', 'problem-credentials-rejected', 'single'],
  ['take-over-anyway', 'problem-hosts-not-deleted', 'single'],
  ['resend', 'problem-outcome-unknown', 'single'],
  ['retry-blocked', 'problem-preflight-failed', 'batch'],
  ['skip', 'problem-host-offline', 'batch'],
  ['roll-back', 'problem-host-offline', 'batch'],
  ['roll-back', 'problem-task-failed', 'single'],
  ['roll-back', 'problem-ocp-unreachable', 'large', ['sh']],
  ['roll-forward', 'rolling-back', 'batch'],
  ['pause', 'running', 'batch'],
  ['resume', 'pause-canary', 'batch'],
  ['resume', 'pause-downtime', 'single'],
  ['cancel', 'scheduled', 'single'],
  ['cancel', 'running', 'batch'],
  ['hand-off', 'problem-host-offline', 'batch'],
  ['hand-off', 'problem-task-failed', 'single'],
  ['hand-off', 'problem-managed-twice', 'single'],
  ['hand-off', 'problem-managed-by-other-ocp', 'pair'],
];

const DENIALS: readonly (readonly [Denial, ActionKind, FixtureName])[] = [
  ['not-full-member', 'approve', 'awaiting-approval'],
  ['not-in-channel', 'approve', 'awaiting-approval'],
  ['not-on-allowlist', 'approve', 'awaiting-approval'],
  ['channel-inaccessible', 'approve', 'awaiting-approval'],
  ['slack-app-misconfigured', 'approve', 'awaiting-approval'],
  ['unknown', 'approve', 'awaiting-approval'],
  ['own-request', 'approve', 'awaiting-approval'],
  ['requester-deactivated', 'approve', 'awaiting-approval'],
  ['requester-unknown', 'approve', 'awaiting-approval'],
  ['reason-missing', 'reject', 'awaiting-approval'],
  ['observation-unconfirmed', 'retry', 'needs-attention'],
  ['stale-card', 'retry', 'running'],
  ['action-unavailable', 'reject', 'running'],
  ['action-unavailable', 'approve', 'canceled'],
  ['action-unavailable', 'approve', 'expired'],
  ['action-unavailable', 'cancel', 'completed'],
];

function listTaskSamples(): Sample[] {
  const { view } = buildFixture('running', 'batch');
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
    toTextModal('OCP Task', 'unreachable', formatTask(view, { ...report, error: 'OCP sh did not respond.' })),
  ];
}

/** Every modal of every state, at the largest size. */
function listLimitSamples(): Sample[] {
  return listFixtures(['large'])
    .flatMap((fixture) => [
      ...fixture.view.status.actions.map(({ kind }) => toConfirmation(kind, fixture, ['hz'])),
      toDetails(fixture),
      toSummary(fixture),
    ])
    .map((sample) => ({ ...sample, name: `limits of ${sample.name}`, isLimitsOnly: true }));
}

/** The samples of this area. */
export const MODAL_SAMPLES: readonly Sample[] = [
  toConfirmation('approve', {
    ...buildFixture('awaiting-approval', 'single', { target: undefined }),
    title: 'no target',
  }),
  ...CONFIRMATIONS.map(([kind, name, size, ocps]) => toConfirmation(kind, buildFixture(name, size), ocps)),
  toDetails(buildFixture('running', 'pair')),
  toSummary(buildFixture('completed-with-follow-ups', 'batch')),
  toSummary(buildFixture('rolled-back', 'batch')),
  toSummary(buildFixture('move-out-aborted')),
  toSummary(buildFixture('incomplete')),
  toSummary(buildFixture('handed-off')),
  toSummary(buildFixture('migrated-again-later')),
  ...listTaskSamples(),
  ...DENIALS.map(([denial, kind, name]) => ({
    name: `${denial}: ${kind} when ${name}`,
    content: formatDenial(denial, kind, buildFixture(name).view.status, '#oncall'),
  })),
  { name: 'not saved', content: formatNotSaved('The disk is full.') },
  ...(['maybe-saved', 'operational', 'internal'] as const).map((kind) => ({
    name: `failed action: ${kind}`,
    content: ACTION_FAILURES[kind],
  })),
  { name: 'expired dialog', content: SESSION_EXPIRED_MESSAGE },
  { name: "another user's dialog", content: WRONG_USER_MESSAGE },
  { name: 'duplicate card', content: formatOutdatedCard('<https://example.slack.com/p1|MO-7K3F2A>') },
  ...listLimitSamples(),
];
