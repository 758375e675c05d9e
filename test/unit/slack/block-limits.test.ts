/** 50 clusters in one request, with names as long as OceanBase takes them: Slack refuses no text, and no name is left out. */
import { expect, it } from 'vitest';
import { getAvailableActions } from '../../../src/domain/actions/available-actions.ts';
import type { TrackedCluster } from '../../../src/domain/follow-up/cluster-record.ts';
import type { EventBody, MigrationEvent } from '../../../src/domain/request/events.ts';
import { createRuntimeStateStore } from '../../../src/engine/runtime-state.ts';
import { parseMessageBlocks } from '../../../src/simulators/slack/block-kit/block-parser.ts';
import { LIMITS } from '../../../src/simulators/slack/limits.ts';
import type { Json } from '../../../src/simulators/slack/shared/protocol.ts';
import { buildSections } from '../../../src/slack/blocks/builders.ts';
import { renderCard } from '../../../src/slack/card/card.ts';
import { formatConfirmation } from '../../../src/slack/card/confirmations.ts';
import { formatDetails, formatSummary } from '../../../src/slack/card/details-modal.ts';
import { fetchTaskLines } from '../../../src/slack/card/task-modal.ts';
import type { SlackContext } from '../../../src/slack/context.ts';
import { formatChecklist } from '../../../src/slack/follow-up/checklist.ts';
import { renderFollowUps } from '../../../src/slack/follow-up/listeners.ts';
import {
  atMinute,
  buildClusterSpec,
  buildRequest,
  MOVE_OUT_OPERATION,
  TAKEOVER_OPERATION,
  TRACKED_CLUSTER,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const NAMES = Array.from({ length: 50 }, (_, index) => `${index}-`.padEnd(60, 'x'));
const parts = NAMES.map((name, id) => [buildClusterSpec({ id, name })]);

const arrives = (migration: number): EventBody[] => {
  const cluster = `${NAMES[migration]}:1001`;
  const through: readonly MigrationEvent[] = [
    { type: 'operation-succeeded' },
    { type: 'operation-confirmed' },
  ];
  const events: readonly MigrationEvent[] = [
    { type: 'started', clusters: [cluster], remainingHosts: [] },
    { type: 'operation-intended', intent: { ...MOVE_OUT_OPERATION, cluster }, lastTaskId: 0 },
    ...through,
    { type: 'operation-intended', intent: { ...TAKEOVER_OPERATION, cluster }, lastTaskId: 0 },
    ...through,
    { type: 'ended', outcome: 'migrated' },
  ];
  return events.map((event) => ({ ...event, migration }));
};
const failed: MigrationEvent = { type: 'stalled', reason: 'task-failed' };
const approved: EventBody = { type: 'approved' };
const allOf = (count: number) => [approved, ...NAMES.slice(0, count).flatMap((_, part) => arrives(part))];

it.each<[string, readonly EventBody[]]>([
  ['waits for approval', []],
  ['moves', [...allOf(49), ...arrives(49).slice(0, 4)]],
  ['has stopped', [...allOf(3), ...arrives(3).slice(0, 2), { ...failed, migration: 3 }]],
  ['has ended', allOf(50)],
])('a request that %s', async (_, events) => {
  const request = buildRequest(events, { migrations: parts });
  const kept = request.migrations.flatMap(({ outcome, clusterSpecs }): TrackedCluster[] =>
    outcome === undefined
      ? []
      : clusterSpecs.map(({ name }) => ({
          ...TRACKED_CLUSTER,
          id: `CL-${name}`,
          name,
          locations: { sh: true },
        })),
  );
  const strategy = { tenant: 'y'.repeat(60) };
  const checked = kept.map((one) => ({
    cluster: one,
    followUps: [{ kind: 'first-backup', strategy } as const, { kind: 'backups-off', strategy } as const],
  }));
  const about = {
    now: atMinute(1_000),
    times: { ...UNRESTRICTED_SCHEDULE, approvalTtlMs: 1 },
    checkedClusters: checked,
  };

  const shown = renderCard(request, about);
  expect(shown.text.length).toBeLessThan(LIMITS.message.updateText);
  for (const blocks of [shown.blocks, renderFollowUps(about)])
    expect(parseMessageBlocks(blocks as unknown as Json)).toHaveLength(blocks.length);
  for (const kind of getAvailableActions(request))
    expect(formatConfirmation(kind, request, about).length, kind).toBeLessThan(LIMITS.section.text);

  const texts = {
    details: formatDetails(request, about),
    summary: formatSummary(request, about),
    task: await fetchTaskLines(
      { engine: { runtimeStates: createRuntimeStateStore() } } as unknown as SlackContext,
      request,
      about,
    ),
    'to do': formatChecklist(request, about)?.split('\n') ?? [],
  };
  for (const [what, text] of Object.entries(texts)) {
    // As many as `/moveout history` takes.
    const blocks = buildSections(text, { maxBlocks: 20 });
    expect(parseMessageBlocks(blocks as unknown as Json), what).toHaveLength(blocks.length);
    expect(JSON.stringify(blocks), what).not.toMatch(/and \d+ more/);
  }
  for (const name of NAMES) expect(texts.summary.join()).toContain(name);
});
