/** The steps in the thread: each is ticked only when it was seen, and a stop is marked at its step. */
import { expect, it } from 'vitest';
import type { Task } from '../../src/request/cluster.ts';
import type { PartEvent } from '../../src/request/events.ts';
import { stepLines } from '../../src/slack/thread/progress.ts';
import { ARRIVES, first, LEAVES, moveOf, PAYMENTS, requestAfter } from '../support/example-request.ts';

const began: PartEvent = { type: 'started', clusters: [PAYMENTS], remainingHosts: [] };
const sent = LEAVES.slice(0, 2);
const succeeded = LEAVES.slice(0, 3);
const hostStays: PartEvent = { type: 'stalled', reason: 'hosts-not-deleted', hosts: ['payments-a1'] };
const givenUp: PartEvent = {
  type: 'recovery-chosen',
  action: 'roll-forward',
  locations: {},
  clusters: [PAYMENTS],
  isOcpAbandoned: true,
};

/** The marks of the steps Gone from the list, and Hosts. */
function marks(events: readonly PartEvent[], migrations = [[moveOf()]]): string {
  const request = requestAfter([{ type: 'approved' }, ...first(...events)], { migrations });
  const own = stepLines(request, 0, {}).filter((line) => line.includes('OCP hz'));
  return own.map((line) => line.split(' ')[0]).join(' ');
}

it.each<[string, readonly PartEvent[], string]>([
  ['the task has succeeded, and the list was not read', succeeded, '▶ ·'],
  ['a host was not deleted', [...LEAVES, hostStays], '✓ ❌'],
  ['the hosts are being deleted', LEAVES, '✓ ▶'],
  [
    'the hosts were deleted',
    [...LEAVES, { type: 'hosts-deleted', clusters: [PAYMENTS], remainingHosts: [] }],
    '✓ ✓',
  ],
  [
    'version 1.0.0 recorded that the hosts were deleted',
    [...succeeded, { type: 'hosts-deleted', remainingHosts: [] }, { type: 'operation-confirmed' }],
    '✓ ✓',
  ],
  [
    'people have gone on without the old OCP',
    [...sent, { type: 'stalled', reason: 'unreachable' }, givenUp],
    '',
  ],
])('%s', (_, events, expected) => {
  expect(marks([began, ...events])).toBe(expected);
});

it('a host of the standby was not deleted, and its primary has not left', () => {
  const events = [{ ...began, clusters: [PAYMENTS, 'primary:1001'] }, ...LEAVES, hostStays];
  expect(marks(events, [[moveOf(), moveOf({ name: 'primary' })]])).toBe('· ❌');
});

it.each([
  ['its own', 9, true],
  ['that of the move-out', 8, false],
])('while the new OCP takes it over, the steps of a task are shown: %s', (_, id, isShown) => {
  const request = requestAfter([{ type: 'approved' }, ...first(...LEAVES, ...ARRIVES.slice(0, 2))]);
  const task = { id, subtasks: [{ name: 'Check hosts', status: 'RUNNING' }] } as unknown as Task;
  expect(stepLines(request, 0, { task }).join().includes('Check hosts')).toBe(isShown);
});
