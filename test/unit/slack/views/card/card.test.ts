/** The structure of a card. Its wording is checked in the gallery. */
import { describe, expect, it } from 'vitest';
import { encodeButtonValue, parseButtonValue } from '../../../../../src/slack/ids.ts';
import { renderCardButtons } from '../../../../../src/slack/views/card/buttons.ts';
import { renderCard } from '../../../../../src/slack/views/card/card.ts';
import { renderCloseButton } from '../../../../../src/slack/views/commands/follow-ups.ts';
import { PAYMENTS } from '../../../../support/domain/requests.ts';
import { buildExample, listExamples } from '../../../../support/views/example-requests.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { buildThreadRequest } from '../../../../support/views/thread-script.ts';

describe('the card of every example request', () => {
  const examples = listExamples();

  it('gives its buttons a fixed block ID, so that an open menu stays open when the card is edited', () => {
    const blockIds = examples.map(({ view }) => renderCardButtons(view.status).block_id);

    expect(new Set(blockIds)).toEqual(new Set(['card.row']));
  });

  it('has a green button for the recommended action, and for no other', () => {
    for (const { title, view } of examples) {
      const { recommendedAction } = view.status;
      const green = renderCardButtons(view.status).elements.flatMap((element) =>
        element.type === 'button' && element.style === 'primary'
          ? parseButtonValue(element.value)?.action
          : [],
      );

      expect(green, title).toEqual(recommendedAction === undefined ? [] : [recommendedAction]);
    }
  });

  it('offers every available action with its version token, apart from those that a full menu may drop', () => {
    for (const { title, view } of examples) {
      const { id, actions, problems } = view.status;
      // Slack's menu holds five items. Pause may give way, and so may Close Follow-Ups while there is a problem.
      const droppable = problems.length > 0 ? ['pause', 'close-follow-ups'] : ['pause'];
      const values = actions
        .filter(({ kind }) => !droppable.includes(kind))
        .map(({ kind, versionToken }) => encodeButtonValue({ action: kind, id, versionToken }));

      const json = JSON.stringify(renderCardButtons(view.status).elements);

      expect(
        values.filter((value) => !json.includes(value)),
        title,
      ).toEqual([]);
    }
  });

  it('has a notification text without markup, which a notification would show as it is', () => {
    for (const { title, view } of examples) {
      expect(renderCard(view).text, title).not.toMatch(/[*`<]/);
    }
  });
});

describe('the card of a running batch', () => {
  it('changes at most once in five minutes without progress, because its estimate is rounded to five minutes', () => {
    const builder = buildThreadRequest('batch').approve().migrate().nextMigration().start();

    const cardEachMinute = Array.from({ length: 5 }, () =>
      JSON.stringify(renderCard(createSnapshotView(builder.request, builder.waitMinutes(1)))),
    );

    expect(new Set(cardEachMinute).size).toBeLessThanOrEqual(2);
  });
});

describe('the button Close Follow-Ups', () => {
  it('is limited to a cluster if only that one has follow-ups', () => {
    const { value } = renderCloseButton(buildExample('follow-up-backups-off', 'single').view.status);

    expect(parseButtonValue(value)).toMatchObject({ cluster: PAYMENTS });
  });

  it('is limited to no cluster if both a primary and its standby have follow-ups', () => {
    const { value } = renderCloseButton(buildExample('follow-up-backups-off', 'pair').view.status);

    expect(parseButtonValue(value)).toMatchObject({ cluster: undefined });
  });
});
