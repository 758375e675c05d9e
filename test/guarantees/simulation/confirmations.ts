import type { Entry, Journal } from '../../support/world/journal.ts';

/** Lists the confirmations that Moveout has answered, or whose decision it has stored although the answer was lost. */
export function listReceivedConfirmations(journal: Journal): Entry<'confirm'>[] {
  const confirmations = journal.list('confirm');
  const stored = journal
    .list('event')
    .filter(({ event }) => event.type === 'recovery-chosen')
    .map((decision) =>
      confirmations.findLast(({ requestId, at }) => requestId === decision.requestId && at <= decision.at),
    );
  const answeredClicks = journal.list('click').map(({ clickedAt }) => clickedAt);

  return confirmations.filter((entry) => answeredClicks.includes(entry.clickedAt) || stored.includes(entry));
}
