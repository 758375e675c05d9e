/** The card of a migration that has stalled because the source may still list hosts. */
import { expect, it } from 'vitest';
import type { MigrationEvent } from '../../../src/domain/request/events.ts';
import { renderCard } from '../../../src/slack/card/card.ts';
import { formatRequestStatus } from '../../../src/slack/messages/status.ts';
import {
  atMinute,
  buildRequest,
  inFirstMigration,
  MOVE_OUT_EVENTS,
  UNRESTRICTED_SCHEDULE,
} from '../../fixtures/requests.ts';

const context = { now: atMinute(30), schedulePolicy: { ...UNRESTRICTED_SCHEDULE, approvalTtlMs: 0 } };
const stall: MigrationEvent = {
  type: 'stalled',
  reason: 'hosts-not-deleted',
  hosts: ['payments-a1', 'payments-b1'],
};
const createRequest = (event: MigrationEvent) =>
  buildRequest([{ type: 'approved' }, ...inFirstMigration(...MOVE_OUT_EVENTS, event)]);

it('says that hosts are to be deleted from the inventory, and the cluster is not', () => {
  expect(formatRequestStatus(createRequest(stall), context).lines).toEqual([
    'OCP hz still lists hosts `payments-a1`, `payments-b1`, so the takeover has not started. In OCP hz, open Hosts and delete these 2 hosts from the inventory. The servers keep running, and Moveout then resumes. Do not delete the cluster.',
  ]);
});

it('does not claim that the hosts are listed when the inventory is unreadable', () => {
  const [text] = formatRequestStatus(createRequest({ ...stall, isInventoryUnreadable: true }), context).lines;
  expect(text).toMatch(/^Moveout cannot check whether/);
  expect(text).not.toMatch(/delete/i);
});

it('offers Take Over Anyway as the only button, and not in green', () => {
  const row = renderCard(createRequest(stall), context).blocks.find((block) => block.type === 'actions');
  expect(row?.elements.filter(({ type }) => type === 'button')).toEqual([
    {
      type: 'button',
      action_id: 'card.retry',
      text: { type: 'plain_text', text: 'Take Over Anyway' },
      value: expect.any(String),
    },
  ]);
});
