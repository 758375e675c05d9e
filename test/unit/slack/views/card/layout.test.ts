/** The parts of a card that awaits approval or has ended, and of the final reply. The gallery checks their wording. */
import type { KnownBlock } from '@slack/types';
import { describe, expect, it } from 'vitest';
import { renderCard } from '../../../../../src/slack/views/card/card.ts';
import { renderLayout } from '../../../../../src/slack/views/card/layout.ts';
import { isUrgentCard } from '../../../../../src/slack/views/card/notes.ts';
import { formatProgressMessage } from '../../../../../src/slack/views/thread/progress-message.ts';
import { formatFinalMessage } from '../../../../../src/slack/views/thread/timeline.ts';
import { buildExample, type ExampleName, listExamples } from '../../../../support/views/example-requests.ts';

const getText = (block: KnownBlock) => (block.type === 'section' ? (block.text?.text ?? '') : '');
const listLines = (blocks: readonly KnownBlock[] = []) =>
  blocks.flatMap((block) => getText(block).split('\n'));

/** Names a block by the part that it shows. A block that mixes tasks or warnings with other text is `mixed`. */
function classifyBlock(block: KnownBlock): string {
  if (block.type !== 'section') return block.type;

  const text = getText(block);
  if (/^⚠️ \*[^\n]+$/.test(text)) return 'warning';
  if (text.split('\n').every((line) => line.startsWith('☐ '))) return 'tasks';
  if (text.startsWith('Before you continue')) return 'reference';
  return /⚠️|☐|Next step/.test(text) ? 'mixed' : 'facts';
}

const laidOut = listExamples().filter(
  ({ view: { status } }) =>
    (status.phase === 'awaiting-approval' || status.endedAt !== undefined) &&
    status.problems.length === 0 &&
    !isUrgentCard(status),
);

describe('the card of every request that awaits approval or has ended, unless it is urgent,', () => {
  it('has its facts, its tasks, and then its warnings right above the buttons', () => {
    expect(laidOut).not.toHaveLength(0);
    for (const { title, view } of laidOut) {
      const parts = renderCard(view).blocks.slice(1).map(classifyBlock).join(' ');

      expect(parts, title).toMatch(/^(facts )*(tasks (reference )?)?(divider (warning )+)?actions context$/);
    }
  });
});

describe('a layout that is too long', () => {
  it('loses only facts, and counts them', () => {
    const facts = [['a'.repeat(50), 'b'.repeat(50), 'c'.repeat(50)]];

    const blocks = renderLayout('Title', { facts, tasks: ['Task'], warnings: ['*Risk*'] }, 100);

    expect(listLines(blocks).filter(Boolean)).toEqual([
      'Title',
      'a'.repeat(50),
      expect.stringContaining('2 more'),
      '☐ Task',
      '⚠️ *Risk*',
    ]);
  });
});

describe('the final reply', () => {
  it('has as many tasks as the card, and the same warnings', () => {
    for (const { title, view } of laidOut.filter((example) => example.view.status.endedAt !== undefined)) {
      const card = listLines(renderCard(view).blocks.slice(1));
      const reply = listLines(formatFinalMessage(view).blocks?.slice(1));
      const select = (lines: string[], mark: string) => lines.filter((line) => line.startsWith(mark));

      expect(select(reply, '•'), title).toHaveLength(select(card, '☐').length);
      expect(select(reply, '⚠️'), title).toEqual(select(card, '⚠️'));
    }
  });

  it.each<{ title: string; example: ExampleName; hasSteps: boolean }>([
    { title: "leaves an OBProxy's steps to the checklist", example: 'retirement-completed', hasSteps: false },
    {
      title: "says where an OBProxy's steps are without a checklist",
      example: 'obproxy-out-overnight',
      hasSteps: true,
    },
  ])('$title', ({ example, hasSteps }) => {
    const { text } = formatFinalMessage(buildExample(example).view);

    expect(text).toContain('OBProxy');
    expect(text.includes('How to move an OBProxy')).toBe(hasSteps);
  });
});

describe('the task of an OBProxy that may serve a metadata cluster', () => {
  it('is to check it, while the others are moved', () => {
    const lines = listLines(renderCard(buildExample('many-warnings-completed').view).blocks);

    const tasks = lines.filter((line) => line.startsWith('☐') && line.includes('obproxy_'));

    expect(tasks.map((task) => [task.includes('obproxy_ocp'), task.startsWith('☐ Check')])).toEqual([
      [false, false],
      [true, true],
    ]);
  });
});

describe('a plain move-out whose location is unknown', () => {
  it('still has its backups set up only after the takeover, and warns that monitoring is off until then', () => {
    const card = JSON.stringify(renderCard(buildExample('follow-up-location-unknown').view));

    expect(card).toContain('after the takeover');
    expect(card).toContain('No monitoring until the takeover');
  });
});

describe('the progress line of a cluster whose backups are off', () => {
  it.each<{ outcome: string; example: ExampleName; icon: string }>([
    { outcome: 'a plain move-out, which leaves them off', example: 'taken-over-without-backups', icon: '✓' },
    { outcome: 'a migration, which should have restored them', example: 'follow-up-backups-off', icon: '⚠️' },
  ])('begins with $icon after $outcome', ({ example, icon }) => {
    const { text } = formatProgressMessage(buildExample(example).view, [0]);

    expect(text.split(' ')[0]).toBe(icon);
    expect(text).toContain('Backups are off');
  });
});
