/**
 * A lasting fault at each step of each kind of request. Storage that is down and an OCP that returns old data are left
 * out, because they are among the limits of the guarantees.
 */

import { range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { breakOcp, UNTIL_REPAIRED } from '../support/stories/story.ts';
import { listClusterKeys } from '../support/world/inventory.ts';
import type { Action, Milestone, RequestSetup } from '../support/world/scenario.ts';
import { runStall, type StallCase, type TrueLacks } from './lack-steps.ts';

const REQUESTS: Readonly<Record<string, RequestSetup['migrations']>> = {
  'a single cluster': ['payments'],
  'a pair': ['orders'],
  'a batch': ['payments', 'orders'],
};

interface LastingFault {
  readonly title: string;
  readonly action: Action;
  /** The milestones at which it holds a request up. */
  readonly milestones: readonly Milestone[];
}

const FULL_DISK: Action = { do: 'storage', mode: 'full', ...UNTIL_REPAIRED };
const INTERNAL_ERROR: Action = { do: 'bug', mode: 'engine', ...UNTIL_REPAIRED };
const MOVE_OUT: readonly Milestone[] = ['move-out-sent', 'move-out-accepted', 'move-out-succeeded'];
const TAKEOVER: readonly Milestone[] = ['takeover-sent', 'takeover-accepted', 'takeover-succeeded'];

const FAULTS: readonly LastingFault[] = [
  { title: 'the source is down', action: breakOcp('hz', 'refused'), milestones: MOVE_OUT },
  {
    title: 'the source rejects writes',
    action: breakOcp('hz', 'forbidden', 'writes'),
    milestones: ['move-out-sent'],
  },
  { title: "the source's task fails", action: { do: 'fail-task', ocp: 'hz' }, milestones: ['move-out-sent'] },
  { title: 'the disk is full', action: FULL_DISK, milestones: MOVE_OUT },
  { title: 'Moveout has an internal error', action: INTERNAL_ERROR, milestones: ['move-out-accepted'] },
];

const FAULTS_WITH_TARGET: readonly LastingFault[] = [
  { title: 'the source is down', action: breakOcp('hz', 'refused'), milestones: ['moved-out'] },
  { title: 'the target is down', action: breakOcp('sh', 'refused'), milestones: ['moved-out', ...TAKEOVER] },
  {
    title: 'the target rejects writes',
    action: breakOcp('sh', 'forbidden', 'writes'),
    milestones: ['takeover-sent'],
  },
  {
    title: "the target's task fails",
    action: { do: 'fail-clock-check', ocp: 'sh' },
    milestones: ['takeover-sent'],
  },
  {
    title: 'the target refuses backups',
    action: breakOcp('sh', 'forbidden', 'backups'),
    milestones: ['takeover-succeeded'],
  },
  { title: 'the disk is full', action: FULL_DISK, milestones: ['moved-out', ...TAKEOVER] },
  { title: 'Moveout has an internal error', action: INTERNAL_ERROR, milestones: ['takeover-accepted'] },
];

/** Lists a case for each fault, each of its milestones, and each cluster that reaches that milestone. */
function listCases(name: string, request: RequestSetup, faults: readonly LastingFault[]): StallCase[] {
  const occurrences = range(1, listClusterKeys({ requests: [request] }).length + 1);
  return faults.flatMap(({ title, action, milestones }) =>
    milestones.flatMap((on) =>
      occurrences.map((nth) => ({
        title: `${name}, if ${title} once cluster ${nth} reaches ${on}`,
        request,
        steps: [{ on, nth, ...action }],
      })),
    ),
  );
}

it.each(
  Object.entries(REQUESTS).flatMap(([name, migrations]) => [
    ...listCases(`${name} with a target`, { migrations }, [...FAULTS, ...FAULTS_WITH_TARGET]),
    ...listCases(`${name} without a target`, { migrations, hasNoTarget: true }, FAULTS),
  ]),
)('names every missing OCP and backup of $title', (stall) => runStall(stall));

it.each<StallCase & { lacks: TrueLacks }>([
  {
    title: "the source refuses to delete the primary's hosts",
    request: { migrations: ['orders'] },
    conditions: { sourceVersion: '4.3.3' },
    steps: [{ on: 'host-deletion-sent', nth: 2, ...breakOcp('hz', 'forbidden', 'delete-hosts') }],
    lacks: { 'orders:1003': 'ocp', 'orders:1002': 'ocp' },
  },
  {
    title: 'the source goes down between two plain move-outs',
    request: { migrations: ['payments', 'orders'], hasNoTarget: true },
    steps: [{ on: 'ended', ...breakOcp('hz', 'refused') }],
    lacks: { 'payments:1001': 'ocp' },
  },
  {
    title: "the standby's return fails",
    request: { migrations: ['orders'] },
    steps: [
      { on: 'moved-out', ...breakOcp('sh', 'forbidden', 'writes') },
      { on: 'stalled', after: 10, do: 'click', button: 'roll-back' },
      { on: 'takeover-succeeded', do: 'fail-clock-check', ocp: 'hz' },
    ],
    lacks: { 'orders:1003': 'ocp', 'orders:1002': 'backups' },
  },
  {
    title: "someone moves a migrated cluster out during a standby's stall",
    request: { migrations: ['payments', 'orders'] },
    steps: [
      { on: 'takeover-sent', nth: 3, do: 'fail-clock-check', ocp: 'sh' },
      { on: 'stalled', do: 'console', ocp: 'sh', action: 'move-out', cluster: 'payments:1001' },
      { on: 'stalled', after: 60, do: 'hourly-check' },
    ],
    lacks: { 'payments:1001': 'ocp', 'orders:1003': 'ocp', 'orders:1002': 'backups' },
  },
])('names every missing OCP and backup when $title', ({ lacks, ...stall }) =>
  runStall(stall, (trueLacks) => expect(trueLacks).toEqual(lacks)),
);
