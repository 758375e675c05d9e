/** 50 clusters in one request, with names as long as OceanBase takes them: Slack refuses no text, and no name is left out. */
import { expect, it } from 'vitest';
import type { KeptCluster } from '../../src/request/cluster-record.ts';
import type { EventBody, PartEvent } from '../../src/request/events.ts';
import { offers } from '../../src/request/which-buttons.ts';
import { createRuntimeStateStore } from '../../src/run/runtime-state.ts';
import { parseMessageBlocks } from '../../src/simulators/slack/block-kit/read-blocks.ts';
import { LIMITS } from '../../src/simulators/slack/limits.ts';
import type { Json } from '../../src/simulators/slack/page/protocol.ts';
import type { Bot } from '../../src/slack/bot.ts';
import { questionOf } from '../../src/slack/card/button-questions.ts';
import { card } from '../../src/slack/card/card.ts';
import { detailLines, summaryLines } from '../../src/slack/card/details-and-summary.ts';
import { needBlocks } from '../../src/slack/card/need-buttons.ts';
import { taskLines } from '../../src/slack/card/view-task.ts';
import { lines } from '../../src/slack/words/elements.ts';
import { toDoText } from '../../src/slack/words/left-to-do.ts';
import { ARRIVE, at, KEPT, LEAVE, moveOf, requestAfter, TIMES } from '../support/example-request.ts';

const NAMES = Array.from({ length: 50 }, (_, index) => `${index}-`.padEnd(60, 'x'));
const parts = NAMES.map((name, id) => [moveOf({ id, name })]);

const arrives = (migration: number): EventBody[] => {
  const cluster = `${NAMES[migration]}:1001`;
  const through: readonly PartEvent[] = [{ type: 'operation-succeeded' }, { type: 'operation-confirmed' }];
  const events: readonly PartEvent[] = [
    { type: 'started', clusters: [cluster], remainingHosts: [] },
    { type: 'operation-intended', intent: { ...LEAVE, cluster }, lastTaskId: 0 },
    ...through,
    { type: 'operation-intended', intent: { ...ARRIVE, cluster }, lastTaskId: 0 },
    ...through,
    { type: 'ended', outcome: 'migrated' },
  ];
  return events.map((event) => ({ ...event, migration }));
};
const failed: PartEvent = { type: 'stalled', reason: 'task-failed' };
const approved: EventBody = { type: 'approved' };
const allOf = (count: number) => [approved, ...NAMES.slice(0, count).flatMap((_, part) => arrives(part))];

it.each<[string, readonly EventBody[]]>([
  ['waits for approval', []],
  ['moves', [...allOf(49), ...arrives(49).slice(0, 4)]],
  ['has stopped', [...allOf(3), ...arrives(3).slice(0, 2), { ...failed, migration: 3 }]],
  ['has ended', allOf(50)],
])('a request that %s', async (_, events) => {
  const request = requestAfter(events, { migrations: parts });
  const kept = request.migrations.flatMap(({ outcome, clusterSpecs }): KeptCluster[] =>
    outcome === undefined
      ? []
      : clusterSpecs.map(({ name }) => ({ ...KEPT, id: `CL-${name}`, name, locations: { sh: true } })),
  );
  const strategy = { tenant: 'y'.repeat(60) };
  const checked = kept.map((one) => ({
    kept: one,
    needs: [{ kind: 'first-backup', strategy } as const, { kind: 'backups-off', strategy } as const],
  }));
  const about = {
    now: at(1_000),
    times: { ...TIMES, approvalTtlMs: 1 },
    checked,
  };

  const shown = card(request, about);
  expect(shown.text.length).toBeLessThan(LIMITS.message.updateText);
  for (const blocks of [shown.blocks, needBlocks(about)])
    expect(parseMessageBlocks(blocks as unknown as Json)).toHaveLength(blocks.length);
  for (const kind of offers(request))
    expect(questionOf(kind, request, about).length, kind).toBeLessThan(LIMITS.section.text);

  const texts = {
    details: detailLines(request, about),
    summary: summaryLines(request, about),
    task: await taskLines({ world: { seen: createRuntimeStateStore() } } as unknown as Bot, request, about),
    'to do': toDoText(request, about)?.split('\n') ?? [],
  };
  for (const [what, text] of Object.entries(texts)) {
    // As many as `/moveout history` takes.
    const blocks = lines(text, { blocks: 20 });
    expect(parseMessageBlocks(blocks as unknown as Json), what).toHaveLength(blocks.length);
    expect(JSON.stringify(blocks), what).not.toMatch(/and \d+ more/);
  }
  for (const name of NAMES) expect(texts.summary.join()).toContain(name);
});
