/** The structure of a card. Its wording is checked in the gallery. */
import { expect, it } from 'vitest';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import type { RequestView } from '../../../../src/slack/messages/view-context.ts';
import { renderCard } from '../../../../src/slack/views/card.ts';
import { renderCardButtons } from '../../../../src/slack/views/card-buttons.ts';
import { parseButtonValue } from '../../../../src/slack/wire-ids.ts';
import { UNRESTRICTED_SCHEDULE } from '../../../fixtures/requests.ts';
import { buildFixture, type FixtureName, listFixtures } from '../../../gallery/requests.ts';

function listActions({ status }: RequestView, isPrivate = false) {
  const { elements } = renderCardButtons(status, isPrivate);
  const toAction = ({ value }: { value?: string }) => parseButtonValue(value)?.action;
  const buttons = elements.filter((element) => element.type === 'button');
  return {
    green: buttons.filter(({ style }) => style === 'primary').map(toAction),
    buttons: buttons.map(toAction),
    menu: elements.flatMap((element) => (element.type === 'overflow' ? element.options.map(toAction) : [])),
  };
}

const listFields = (view: RequestView) =>
  renderCard(view).blocks.flatMap(
    (block) => (block.type === 'section' && block.fields?.map(({ text }) => text)) || [],
  );
const toJson = (view: RequestView) => JSON.stringify(renderCard(view).blocks);

it('offers every available action except Pause, and only the recommended one in green', () => {
  for (const { title, view } of listFixtures()) {
    const { actions, recommendedAction } = view.status;
    const { green, buttons, menu } = listActions(view);
    expect(green, title).toEqual(recommendedAction === undefined ? [] : [recommendedAction]);
    for (const { kind } of actions)
      if (kind !== 'pause') expect([...buttons, ...menu], title).toContain(kind);
  }
});

it('has a notification text without markup', () => {
  for (const { title, view } of listFixtures()) expect(renderCard(view).text, title).not.toMatch(/[*`<]/);
});

it.each<[FixtureName, readonly string[]]>([
  ['problem-hosts-not-deleted', ['take-over-anyway']],
  ['problem-hosts-unreadable', ['take-over-anyway']],
  ['pause-downtime', ['resume', 'cancel']],
  ['problem-outcome-unknown', ['roll-back']],
])('has no green button for %s', (name, buttons) => {
  expect(listActions(buildFixture(name).view)).toMatchObject({ green: [], buttons });
});

it('drops Details first when the menu is full', () => {
  const { menu } = listActions(buildFixture('problem-host-offline', 'batch').view);
  expect(menu).toEqual(['task', 'skip', 'pause', 'cancel', 'hand-off']);
});

it('offers no vote on a private card', () => {
  expect(listActions(buildFixture('awaiting-approval').view, true)).toEqual({
    green: [],
    buttons: [],
    menu: ['cancel', 'details'],
  });
});

it('gives the facts per cluster if one of a pair is in a third OCP and the other is unmanaged', () => {
  const { view } = buildFixture('problem-managed-by-other-ocp', 'pair');
  const [, primary, standby] = listFields(view)[1]?.split('\n') ?? [];
  expect(primary).toMatch(/`payments`.*bj/);
  expect(standby).toContain('`payments-dr`');
  expect(standby).not.toContain('bj');
  expect(renderCard(view).text).toMatch(/^🚨 payments-dr /);
  expect(listActions(view).buttons).toEqual(['hand-off']);
});

it('does not change every minute while the estimate drifts', () => {
  const { view, request, observations } = buildFixture('running', 'batch');
  const cards = [0, 1, 2, 3, 4].map((minutes) => {
    const now = new Date(view.now.getTime() + minutes * 60_000);
    const status = deriveRequestStatus(request, observations, {
      ...UNRESTRICTED_SCHEDULE,
      now,
      approvalTtlMs: 0,
    });
    return toJson({ ...view, now, status });
  });
  expect(new Set(cards).size).toBeLessThanOrEqual(2);
});
