/** A request that is paused for several reasons. */
import { expect, it } from 'vitest';
import { isPausedAfterDowntime } from '../../../../src/domain/request/request.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { formatPauseNotice } from '../../../../src/slack/messages/timeline.ts';
import { renderCard } from '../../../../src/slack/views/card.ts';
import { EXAMPLE_SPEC, TWO_MIGRATIONS, UNRESTRICTED_SCHEDULE } from '../../../fixtures/requests.ts';
import { Story } from '../../../gallery/story.ts';

const DOWNTIME = 'It may have missed a cancellation.';
const CANARY = 'has metrics, alerts and a backup strategy';
const SETBACK = 'will not have the same problem';

const begin = () =>
  new Story({ ...EXAMPLE_SPEC, ...TWO_MIGRATIONS, pauseAfterFirst: true }, 0).approve().moveOut();
const goDown = (story: Story) => story.add({ type: 'paused' }, 'moveout');
const succeed = (story: Story) => story.takeOver().record({ type: 'ended', outcome: 'migrated' });
const rollBack = (story: Story) => story.record({ type: 'ended', outcome: 'rolled-back' });
const handOff = (story: Story) => story.record({ type: 'ended', outcome: 'handed-off' });

function toView({ request, spec, now }: Story) {
  const context = { ...UNRESTRICTED_SCHEDULE, now: new Date(now), approvalTtlMs: 0 };
  return { status: deriveRequestStatus(request, {}, context), spec, now: context.now, timezone: 'UTC' };
}

it.each<[string, Story, string[]]>([
  ['the canary succeeds after downtime', succeed(goDown(begin())), [DOWNTIME, CANARY]],
  ['downtime follows the canary', goDown(succeed(begin())), [DOWNTIME, CANARY]],
  ['a rollback follows downtime', rollBack(goDown(begin())), [DOWNTIME, 'was rolled back', SETBACK]],
  ['a hand-off follows downtime', handOff(goDown(begin())), [DOWNTIME, 'was handed off', SETBACK]],
  [
    "a rollback follows an operator's pause",
    rollBack(begin().add({ type: 'paused' })),
    ['paused the request', SETBACK],
  ],
])('gives both reasons on the card and in the thread when %s', (_, story, phrases) => {
  const view = toView(story);
  for (const phrase of phrases) {
    expect(JSON.stringify(renderCard(view))).toContain(phrase);
    expect(JSON.stringify(formatPauseNotice(view))).toContain(phrase);
  }
  expect(view.status.attentionSince).toBeDefined();
});

it('does not recommend Resume after downtime, even if the canary has succeeded since', () => {
  const story = succeed(goDown(begin()));
  expect(isPausedAfterDowntime(story.request)).toBe(true);
  expect(toView(story).status.recommendedAction).toBeUndefined();
});

it('ends all pauses with one Resume', () => {
  expect(succeed(goDown(begin())).add({ type: 'resumed' }).request.paused).toBeUndefined();
});
