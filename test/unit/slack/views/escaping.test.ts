/** Appends the mention `<!here>` to every external text of every example request, and looks for it in the views. */
import { describe, expect, it } from 'vitest';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { renderHistory } from '../../../../src/slack/views/commands/history.ts';
import { formatListEntry } from '../../../../src/slack/views/commands/request-list.ts';
import { renderStatusOverview } from '../../../../src/slack/views/commands/status-overview.ts';
import { renderConfirmation } from '../../../../src/slack/views/modals/confirmation.ts';
import { formatDetails } from '../../../../src/slack/views/modals/details.ts';
import { formatSummary } from '../../../../src/slack/views/modals/summary.ts';
import { formatFinalMessage } from '../../../../src/slack/views/thread/timeline.ts';
import { listExamples } from '../../../support/views/example-requests.ts';

/** Matches a word in each name, address, reason and error that comes from a user or an OCP. */
const EXTERNAL_WORD =
  /payments|orders|search|coupons|points|10\.0\.|4\.2\.5| (4812|sale|agent|device|denied|supported|Sunday|seconds)/g;

const addMentions = (value: unknown) =>
  JSON.parse(JSON.stringify(value).replaceAll(EXTERNAL_WORD, '$&<!here>'));

describe('text from a user or an OCP', () => {
  it('mentions no one in any view, because it is escaped and Slack is told to take it verbatim', () => {
    for (const { title, view: original, events } of listExamples(['pair', 'batch'])) {
      const view = { ...addMentions(original), now: original.now };

      const overview = { listings: [], requests: [view] };
      const contents = [
        [renderCard, formatDetails, formatListEntry, formatFinalMessage].map((render) => render(view)),
        formatSummary(view, addMentions(events)),
        renderStatusOverview(overview),
        renderHistory(overview, [view]),
        original.status.actions.map(({ kind }) => renderConfirmation(kind, view)),
      ];

      // Slack does not parse the labels of buttons.
      const json = JSON.stringify(contents, (_, value) =>
        ['actions', 'button'].includes(value?.type) ? undefined : value,
      );
      expect(json.match(/<!here>.{20}|"verbatim":false/), title).toBeNull();
    }
  });
});
