/** A request that is paused for several reasons. */
import { expect, it } from 'vitest';
import { isPausedAfterDowntime } from '../../../../src/domain/request/request.ts';
import { deriveRequestStatus } from '../../../../src/domain/status/request-status.ts';
import { EXAMPLE_SPEC, TWO_MIGRATIONS, UNRESTRICTED_SCHEDULE } from '../../../fixtures/requests.ts';
import { Story } from '../../../gallery/story.ts';

const begin = () =>
  new Story({ ...EXAMPLE_SPEC, ...TWO_MIGRATIONS, pauseAfterFirst: true }, 0).approve().moveOut();
const goDown = (story: Story) => story.add({ type: 'paused' }, 'moveout');
const succeed = (story: Story) => story.takeOver().record({ type: 'ended', outcome: 'migrated' });
const rollBack = (story: Story) => story.record({ type: 'ended', outcome: 'rolled-back' });
const handOff = (story: Story) => story.record({ type: 'ended', outcome: 'handed-off' });

const toStatus = ({ request, now }: Story) =>
  deriveRequestStatus(request, {}, { ...UNRESTRICTED_SCHEDULE, now: new Date(now), approvalTtlMs: 0 });

it.each([
  ['the canary succeeds after downtime', succeed(goDown(begin())), ['downtime', 'canary']],
  ['downtime follows the canary', goDown(succeed(begin())), ['downtime', 'canary']],
  ['a rollback follows downtime', rollBack(goDown(begin())), ['downtime', 'after-failure']],
  ['a hand-off follows downtime', handOff(goDown(begin())), ['downtime', 'after-failure']],
  [
    "a rollback follows an operator's pause",
    rollBack(begin().add({ type: 'paused' })),
    ['after-failure', 'operator'],
  ],
])('keeps both reasons, the more serious first, when %s', (_, story, reasons) => {
  const { pauses, attentionSince } = toStatus(story);
  expect(pauses.map(({ reason }) => reason)).toEqual(reasons);
  expect(attentionSince).toBeDefined();
  expect(isPausedAfterDowntime(story.request)).toBe(reasons.includes('downtime'));
});

it('does not recommend Resume after downtime, even if the canary has succeeded since', () => {
  const story = succeed(goDown(begin()));
  expect(toStatus(story).recommendedAction).toBeUndefined();
});

it('ends all pauses with one Resume', () => {
  expect(succeed(goDown(begin())).add({ type: 'resumed' }).request.paused).toBeUndefined();
});
