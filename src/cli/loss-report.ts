import { partition } from 'es-toolkit';
import type { DataLoss, LostRequest } from '../storage/backup/data-loss.ts';

const MAX_SETTLED_REQUESTS = 20;

/** Formats what a restore discards, as lines. There are none if it discards nothing that it can see. */
export function formatLossReport({ requests, unreadableCount }: DataLoss): string[] {
  const lines = requests.length === 0 ? [] : formatLostRequests(requests);
  if (unreadableCount > 0) {
    lines.push(
      `Unreadable records that are discarded: ${unreadableCount}. They may hold later requests or decisions. The saved file still has them.`,
    );
  }
  return lines;
}

function formatLostRequests(requests: readonly LostRequest[]): string[] {
  const newestFirst = requests.toSorted((a, b) => b.requestedAt.localeCompare(a.requestedAt));
  const [settled, unsettled] = partition(newestFirst, ({ isSettled }) => isSettled);
  const omittedCount = settled.length - MAX_SETTLED_REQUESTS;

  return [
    '',
    'Warning: The backup lacks these requests, or their latest steps and decisions:',
    ...[...unsettled, ...settled.slice(0, MAX_SETTLED_REQUESTS)].map(formatLostRequest),
    ...(omittedCount > 0 ? [`  and ${omittedCount} more (finished)`] : []),
    'Read their threads in Slack, because a cluster may be left without an OCP or backups, and its hosts may no longer be protected from deletion. The saved file still has these requests.',
    '',
  ];
}

function formatLostRequest({ id, clusters, isSettled }: LostRequest): string {
  // The record's signature was not checked, so its text must not be able to control the terminal.
  const names = clusters.join(', ').replaceAll(/\p{Cc}/gu, ' ');
  return `  ${id} (${isSettled ? 'finished' : 'open, or has follow-ups'}): ${names}`;
}
