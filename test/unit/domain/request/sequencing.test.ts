import { describe, expect, it } from 'vitest';
import type { EventBody } from '../../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../../src/domain/request/request.ts';
import { selectNextMigration } from '../../../../src/domain/request/sequencing.ts';
import { UNMANAGED, WAITING, withStall } from '../../../support/domain/migration-states.ts';
import { MOVE_OUT_REQUESTED, PROXY, PROXY_IN_SOURCE } from '../../../support/domain/proxies.ts';
import { atMinute, foldEventBodies, TWO_MIGRATIONS } from '../../../support/domain/requests.ts';

describe('the group whose OBProxy is out', () => {
  const sequence = { isApproved: true, currentGroup: [1], migrations: [WAITING, WAITING] };

  it('runs before an earlier migration', () => {
    expect(selectNextMigration(sequence)).toBe(1);
  });

  it('does not delay the others while it is blocked', () => {
    expect(selectNextMigration({ ...sequence, migrations: [WAITING, withStall(WAITING, 'blocked')] })).toBe(
      0,
    );
  });

  it('waits for a migration in progress', () => {
    expect(selectNextMigration({ ...sequence, migrations: [UNMANAGED, WAITING] })).toBe(0);
  });

  it('waits during a pause', () => {
    expect(selectNextMigration({ ...sequence, paused: {} })).toBe('resume');
  });
});

describe('the wait for an OBProxy', () => {
  function buildApproved(...events: EventBody[]): MigrationRequest {
    return foldEventBodies([{ type: 'approved' }, ...events], { ...TWO_MIGRATIONS, proxies: [PROXY] });
  }

  it('outlasts a check', () => {
    const request = buildApproved(MOVE_OUT_REQUESTED, {
      type: 'proxy-checked',
      proxy: PROXY.name,
      check: PROXY_IN_SOURCE,
    });

    expect(request.proxyWait).toEqual({
      migration: 0,
      proxies: [PROXY.name],
      since: atMinute(2).toISOString(),
      until: MOVE_OUT_REQUESTED.until,
    });
  });

  it.each<{ cause: string; event: EventBody }>([
    { cause: 'its move-out', event: { type: 'proxies-left', migration: 0 } },
    { cause: 'a pause', event: { type: 'paused' } },
    { cause: 'a cancellation', event: { type: 'closed', outcome: 'canceled' } },
    { cause: 'the expiry', event: { type: 'closed', outcome: 'expired' } },
    { cause: 'an outage', event: { type: 'stalled', reason: 'unreachable', migration: 0 } },
    {
      cause: 'a new start time',
      event: { type: 'scheduled', until: atMinute(900).toISOString(), migration: 0 },
    },
  ])('ends with $cause, and does not count as a late start', ({ event }) => {
    expect(buildApproved(MOVE_OUT_REQUESTED, event)).toMatchObject({
      proxyWait: undefined,
      since: atMinute(3).toISOString(),
    });
  });
});
