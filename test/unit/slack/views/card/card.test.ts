/** The structure of a card. Its wording is checked in the gallery. */
import { expect, it } from 'vitest';
import { encodeButtonValue, parseButtonValue } from '../../../../../src/slack/ids.ts';
import { renderCardButtons } from '../../../../../src/slack/views/card/buttons.ts';
import { renderCard } from '../../../../../src/slack/views/card/card.ts';
import { renderCloseButton } from '../../../../../src/slack/views/commands/follow-ups.ts';
import { PAYMENTS } from '../../../../support/domain/requests.ts';
import { buildExample, listExamples } from '../../../../support/views/example-requests.ts';
import { createSnapshotView } from '../../../../support/views/memory-thread.ts';
import { buildThreadRequest } from '../../../../support/views/thread-script.ts';

it('offers every available action that a full menu cannot drop with its version token, and only the recommended one in green', () => {
  for (const {
    title,
    view: { status },
  } of listExamples()) {
    const { elements, block_id } = renderCardButtons(status);
    expect(block_id).toBe('card.row');
    const green = elements.flatMap((element) =>
      element.type === 'button' && element.style === 'primary' ? parseButtonValue(element.value)?.action : [],
    );
    expect(green.join(), title).toBe(status.recommendedAction ?? '');
    for (const { kind: action, versionToken } of status.actions)
      if (action !== 'pause' && (action !== 'close-follow-ups' || status.problems.length === 0))
        expect(JSON.stringify(elements), title).toContain(
          encodeButtonValue({ action, id: status.id, versionToken }),
        );
  }
});

it('has a notification text without markup', () => {
  for (const { title, view } of listExamples()) expect(renderCard(view).text, title).not.toMatch(/[*`<]/);
});

it('does not change every minute while the estimate drifts', () => {
  const builder = buildThreadRequest().approve().migrate().nextMigration().start();
  const cards = Array.from({ length: 5 }, () =>
    JSON.stringify(renderCard(createSnapshotView(builder.request, builder.waitMinutes(1)))),
  );
  expect(new Set(cards).size).toBeLessThanOrEqual(2);
});

it.each([
  ['single', PAYMENTS],
  ['pair', undefined],
] as const)('limits Close Follow-Ups to a cluster only if no other is shown (%s)', (size, cluster) => {
  const { value } = renderCloseButton(buildExample('follow-up-backups-off', size).view.status);
  expect(parseButtonValue(value)).toMatchObject({ cluster });
});
