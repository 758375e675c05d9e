/** A short text may leave its instructions to the thread, but not its warnings. */
import { expect, it } from 'vitest';
import { formatFollowUpBriefs, formatFollowUpItems } from '../../../../src/slack/text/follow-ups.ts';
import { DELETE_WARNING } from '../../../../src/slack/text/next-step.ts';
import { collectOpenWork, renderAttention } from '../../../../src/slack/views/commands/open-work.ts';
import { buildExample, type ExampleName, listExamples } from '../../../support/views/example-requests.ts';

const ended = listExamples(['single']).filter(({ view }) => view.status.endedAt !== undefined);

it.each([
  { warning: /Do not restart/ },
  { warning: /interrupts? connections/ },
  { warning: /Never click Delete/ },
  { warning: /keep its Moved Out records/ },
  { warning: /without monitoring and backups/ },
])('keeps $warning in the follow-ups of a finished card', ({ warning }) => {
  const warned = ended.filter(({ view }) => warning.test(formatFollowUpItems(view).join()));
  const lost = warned.filter(
    ({ view }) => !warning.test(formatFollowUpBriefs(view, view.status.followUps).join()),
  );

  expect(warned).not.toHaveLength(0);
  expect(lost.map(({ title }) => title)).toEqual([]);
});

it.each<ExampleName>(['follow-up-unmanaged', 'follow-up-managed-twice'])(
  'warns against Delete in the overview of %s',
  (name) => {
    const work = collectOpenWork([{ ...buildExample(name).view, cardLink: undefined }]);

    expect(JSON.stringify(renderAttention(work))).toContain(DELETE_WARNING);
  },
);
