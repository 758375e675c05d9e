/** Prints a run for a person: one line for each entry of its journal, and for each violation. */

import { SECOND } from '../system/virtual-time.ts';
import type { Entry } from './journal.ts';
import type { Violation } from './violation.ts';
import type { World } from './world.ts';

const MAX_LINE_LENGTH = 240;

export function formatTrace({
  world,
  violations,
}: {
  world: World;
  violations: readonly Violation[];
}): string {
  const lines = world.journal.entries.flatMap((entry) => [
    ...(entry.kind === 'log' && entry.level === 'info' ? [] : [formatLine(entry)]),
    ...violations
      .filter(({ position }) => position === entry.position + 1)
      .map((violation) => `${formatTime(violation.at)} ${formatViolation(violation)}`),
  ]);
  return lines.join('\n');
}

export function formatViolation({ invariant, cluster }: Violation): string {
  return `VIOLATION ${invariant} for ${cluster}`;
}

function formatTime(ms: number): string {
  return `${(ms / SECOND).toFixed(1).padStart(8)}s`;
}

function formatLine(entry: Entry): string {
  const line = `${formatTime(entry.at)} ${entry.kind.padEnd(7)} ${describe(entry)}`;
  return entry.kind === 'log' && entry.level === 'error'
    ? line
    : line.replaceAll('\n', ' | ').slice(0, MAX_LINE_LENGTH);
}

function describe(entry: Entry): string {
  if (entry.kind === 'event') {
    const { type, at: _at, actor: _actor, ...details } = entry.event;
    return `${entry.requestId} ${type} ${type === 'requested' ? '' : JSON.stringify(details)}`;
  }
  if (entry.kind === 'write') return `${entry.ocp} ${entry.call} ${entry.cluster ?? ''}: ${entry.outcome}`;
  if (entry.kind === 'console') return `${entry.ocp} ${entry.action} ${entry.cluster}`;
  if (entry.kind === 'post') return `${entry.place} ${JSON.stringify(entry.topic) ?? ''} ${entry.text}`;
  if (entry.kind === 'log') return `${entry.level} ${entry.text}`;
  const { kind: _kind, at: _at, position: _position, ...fields } = entry;
  return JSON.stringify(fields);
}
