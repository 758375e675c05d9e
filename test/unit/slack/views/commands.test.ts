/** The order and grouping of command responses. Their wording is in the gallery. */
import { expect, it } from 'vitest';
import { parseMessageBlocks } from '../../../../src/simulators/slack/block-kit/block-parser.ts';
import { listSimilarCommands } from '../../../../src/slack/messages/commands.ts';
import { formatManagement } from '../../../../src/slack/messages/facts.ts';
import { formatChecklistLines, formatFollowUpLines } from '../../../../src/slack/messages/follow-ups.ts';
import { SEVERITY_ICONS } from '../../../../src/slack/messages/icons.ts';
import {
  renderRequestControls,
  renderRequestStatus,
  renderStatusOverview,
} from '../../../../src/slack/views/commands.ts';
import { buildFixture } from '../../../gallery/requests.ts';
import { flattenBlocks } from '../../../support/slack/block-text.ts';

it('lists an unmanaged cluster before a harmless stall, and both before a running request', () => {
  const running = buildFixture('running').view;
  const openRequests = [
    running,
    buildFixture('problem-host-offline').view,
    buildFixture('problem-ocp-unreachable').view,
  ];
  const { blocks } = renderStatusOverview({
    ...running,
    openRequests,
    trackedClusters: [],
    credentialImports: [],
  });
  expect(JSON.stringify(blocks).match(/🚨|❌|▶️/gu)).toEqual([
    SEVERITY_ICONS.critical,
    SEVERITY_ICONS.error,
    '▶️',
  ]);
});

it('shows a follow-up that many tenants share as one line, and names them all in the checklist', () => {
  const { view } = buildFixture('follow-up-first-backup', 'large');
  const { followUps } = view.status;
  expect(formatFollowUpLines(followUps, view)).toEqual([expect.stringContaining(String(followUps.length))]);
  const checklist = formatChecklistLines(view).join('\n');
  for (const { cluster } of followUps) expect(checklist).toContain(cluster.name);
});

it.each([
  ['stauts', ['/moveout status']],
  ['Histroy payments', ['/moveout history']],
  ['payments', []],
])('suggests commands for "%s"', (input, expected) => {
  expect(listSimilarCommands(input)).toEqual(expected);
});

it.each([
  ['PAYMENTS', /^.*payments.*Queued.*5 of 5\n.*Running.*OCP hz/],
  ['ledger', /^.*ledger.*Migrated.*1 of 5\n.*Running.*OCP sh/],
])('starts the status of %s with its position and state in the batch', (name, expected) => {
  const { blocks } = renderRequestStatus(buildFixture('running', 'batch').view, name);
  expect(flattenBlocks(JSON.parse(JSON.stringify(blocks)))).toMatch(expected);
});

it("keeps the buttons of many open requests within Slack's limits", () => {
  const { blocks } = renderRequestControls(
    Array(60).fill(buildFixture('problem-ocp-unreachable', 'large').view),
  );
  expect(parseMessageBlocks(JSON.parse(JSON.stringify(blocks)))).toHaveLength(blocks.length);
});

it('agrees with the card about a cluster that may have been taken over unseen', () => {
  const { view } = buildFixture('takeover-outcome-unknown', 'batch');
  const stalled = view.status.clusters.find(({ phase }) => phase === 'stalled');
  const [line] = renderRequestStatus(view, stalled?.key ?? '').blocks;
  expect(JSON.stringify(line)).toContain(formatManagement({ management: { kind: 'unknown' } }));
});
