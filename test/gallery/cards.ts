/** The card of a request in every state and size. */
import { renderCard } from '../../src/slack/views/card/card.ts';
import {
  buildExample,
  type ExampleName,
  listExamples,
  type Size,
} from '../support/views/example-requests.ts';
import type { Sample } from './sample.ts';

/** The snapshot shows every state with one cluster, and these states in the other sizes. */
const SHOWN: Readonly<Record<Exclude<Size, 'single'>, readonly ExampleName[]>> = {
  pair: [
    'awaiting-approval',
    'running',
    'problem-task-failed',
    'last-takeover-failed',
    'problem-managed-by-other-ocp',
    'problem-managed-twice',
    'problem-internal-error',
    'blocked-by-other-manager',
    'follow-up-unmanaged',
    'completed',
  ],
  batch: [
    'awaiting-second-approval',
    'scheduled',
    'running',
    'running-with-blocked',
    'problem-host-offline',
    'pause-canary',
    'pause-after-failure',
    'two-stalled',
    'move-out-aborted',
    'returned-after-abort',
    'handed-off',
    'incomplete',
    'completed-with-follow-ups',
  ],
  large: [
    'awaiting-approval',
    'running',
    'problem-ocp-unreachable',
    'completed-with-follow-ups',
    'failed-takeover-approval',
    'many-warnings-approval',
    'many-warnings-completed',
  ],
};

export const CARD_SAMPLES: readonly Sample[] = [
  ...listExamples().map(({ name, size, title, view }) => ({
    name: title,
    content: renderCard(view),
    now: view.now,
    isLimitsOnly: size !== 'single' && !SHOWN[size].includes(name),
  })),
  {
    name: 'awaiting-approval (private)',
    content: renderCard(buildExample('awaiting-approval').view, {
      isPrivate: true,
      notice: 'This is <practice>.',
    }),
  },
];
