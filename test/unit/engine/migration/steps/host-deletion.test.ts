/**
 * How Moveout gets host 11 (`payments-a1`) out of the source between the move-out and the takeover.
 *
 * It repeats a deletion after a minute, and stalls if the host may still be there after ten minutes. An OCP that is
 * restarting returns empty lists, so Moveout believes one only if it has a reason to expect it.
 */

import { describe, expect, it } from 'vitest';
import {
  buildExampleHost,
  IDLE_HOST,
  PAYMENTS_HOST,
  REPLICA_CLUSTER,
  REPLICA_SPEC,
  SHARED_HOST,
} from '../../../../support/domain/clusters.ts';
import {
  EMPTY_OCP,
  EXAMPLE_FAILURE,
  managing,
  UNREACHABLE_OCP,
} from '../../../../support/domain/ocp-states.ts';
import { buildRequest } from '../../../../support/domain/request-builder.ts';
import { MOVE_OUT_EVENTS, PAYMENTS, REPLICA } from '../../../../support/domain/requests.ts';
import { type ExpectedEffect, LOOKS_AGAIN } from '../effects.ts';
import {
  AFTER_MOVE_OUT,
  approving,
  NEXT_PASS,
  READY_TO_TAKE_OVER,
  STANDBY_MOVED_OUT,
  type StepSituation,
  WRITE_NOT_SENT,
  withEvents,
  writeRejected,
} from '../situations.ts';
import { runPasses, testSteps } from '../step-cases.ts';

/** The source still lists host 11, so the first pass requests its deletion. */
const HOST_LEFT = { ...AFTER_MOVE_OUT, hz: { hosts: [IDLE_HOST] } };

/** The same, and the source also lists the offline host 20, which may be deleted only if it comes back online. */
const ONLINE_AND_OFFLINE_LEFT: StepSituation = {
  ...AFTER_MOVE_OUT,
  spec: approving({ retainedHosts: [{ ...buildExampleHost(20), deleteIfOnline: true }] }),
  hz: { hosts: [IDLE_HOST, { ...buildExampleHost(20), status: 'OFFLINE', services: [] }] },
};

const DELETES_HOST_11: ExpectedEffect[] = [
  'host-deletion-requested',
  { kind: 'delete-hosts', ocp: 'hz', hosts: [{ id: 11 }] },
];

describe('after a move-out, Moveout', () => {
  testSteps([
    {
      title: 'asks the source to delete an approved host that it still lists',
      given: HOST_LEFT,
      effects: DELETES_HOST_11,
    },
    {
      title: 'records the deletion once the source no longer lists the host',
      given: AFTER_MOVE_OUT,
      effects: [{ type: 'hosts-deleted', remainingHosts: [] }],
    },
    {
      title: 'continues without a response from the source if no host was approved for deletion',
      given: { ...AFTER_MOVE_OUT, hz: UNREACHABLE_OCP, spec: approving({ hostsToDelete: [] }) },
      effects: ['hosts-deleted'],
    },
    {
      // The event leaves out host 20, which the approval already retains.
      title: 'retains a host on which a third OCP runs another cluster',
      given: { ...ONLINE_AND_OFFLINE_LEFT, bj: { hosts: [SHARED_HOST] } },
      effects: [{ type: 'hosts-retained', hosts: ['payments-a1'] }],
    },
    {
      title: 'deletes the host without waiting for an unreachable third OCP',
      given: { ...HOST_LEFT, bj: UNREACHABLE_OCP },
      effects: DELETES_HOST_11,
    },
    {
      title: "deletes nothing while the target's hosts cannot be read, because the target may use the host",
      given: { ...HOST_LEFT, sh: { failing: ['hosts'] } },
      effects: [LOOKS_AGAIN],
    },
    {
      title: "deletes nothing until the source's cluster list confirms that it has released the cluster",
      given: { ...AFTER_MOVE_OUT, hz: { hosts: [IDLE_HOST], failing: ['clusters'] } },
      effects: [LOOKS_AGAIN],
    },
    {
      title:
        "waits for an unreachable source to show the primary's host gone, although the standby's was seen gone",
      given: withEvents({ ...STANDBY_MOVED_OUT, hz: UNREACHABLE_OCP }, ...MOVE_OUT_EVENTS),
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'notices that a deleted host is back before the takeover, even if the source lists no cluster',
      given: { ...READY_TO_TAKE_OVER, hz: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST] } },
      effects: ['hosts-reappeared'],
    },
    {
      title: "waits again only for the standby if it is the standby's host that is back",
      given: { ...STANDBY_MOVED_OUT, hz: { ...managing(), hosts: REPLICA_CLUSTER.hosts } },
      effects: [{ type: 'hosts-reappeared', clusters: [REPLICA] }],
    },
    {
      title: 'must see the host gone again once the source has had the cluster back, and no longer lists it',
      given: withEvents(READY_TO_TAKE_OVER, {
        type: 'sightings-changed',
        sightings: [{ ocp: 'hz', cluster: PAYMENTS }],
      }),
      effects: [
        { type: 'sightings-changed', sightings: [] },
        { type: 'hosts-reappeared', clusters: [PAYMENTS] },
      ],
    },
    {
      title: 'still relies on having seen the host gone if only a third OCP has had the cluster since',
      given: withEvents(READY_TO_TAKE_OVER, {
        type: 'sightings-changed',
        sightings: [{ ocp: 'bj', cluster: PAYMENTS }],
      }),
      effects: [{ type: 'sightings-changed', sightings: [] }],
    },
  ]);

  it('does not ask a third OCP for its hosts if the source already shows that the host is in use', async () => {
    const { reader } = await runPasses({ given: { ...AFTER_MOVE_OUT, hz: { hosts: [SHARED_HOST] } } });

    expect(reader.reads).not.toContainEqual(expect.objectContaining({ kind: 'hosts', ocp: 'bj' }));
  });

  it('gives a third OCP only 20 seconds to list its hosts before it deletes a host', async () => {
    const { reader } = await runPasses({ given: HOST_LEFT });

    expect(reader.reads).toContainEqual({ kind: 'hosts', ocp: 'bj', timeoutMs: 20_000 });
  });

  it('gives a third OCP only 20 seconds to list its hosts while a standby is unmanaged', async () => {
    const { reader } = await runPasses({ given: STANDBY_MOVED_OUT });

    expect(reader.reads).toContainEqual({ kind: 'hosts', ocp: 'bj', timeoutMs: 20_000 });
  });
});

// The time before a restart counts toward a deadline once the new process has waited for a minute itself.
describe('after a restart some 20 minutes after the move-out, Moveout', () => {
  testSteps([
    {
      title: 'does not stall on one failed read of the source, although the ten minutes are over',
      given: { ...AFTER_MOVE_OUT, hz: UNREACHABLE_OCP, isRestarted: true },
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'stalls on the hosts after one minute, instead of waiting for another ten',
      given: { ...AFTER_MOVE_OUT, hz: UNREACHABLE_OCP, isRestarted: true },
      later: [{ atSecond: 60 }],
      effects: [{ type: 'stalled', reason: 'hosts-not-deleted' }],
    },
    {
      title: 'waits for a minute of its own again if it is restarted once more at second 30',
      given: { ...AFTER_MOVE_OUT, hz: UNREACHABLE_OCP, isRestarted: true },
      later: [{ atSecond: 30, isRestarted: true }, { atSecond: 30 + 59 }],
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'stalls on an unreachable target after one minute, instead of the usual two',
      given: { ...AFTER_MOVE_OUT, sh: UNREACHABLE_OCP, isRestarted: true },
      later: [{ atSecond: 60 }],
      effects: [{ type: 'stalled', reason: 'unreachable' }],
    },
  ]);
});

describe("the source's cluster list", () => {
  testSteps([
    {
      title:
        'is not believed if it is empty while a host still runs the cluster, which stalls after ten minutes',
      given: { ...AFTER_MOVE_OUT, hz: { ...EMPTY_OCP, hosts: [PAYMENTS_HOST, ...REPLICA_CLUSTER.hosts] } },
      later: [{ atSecond: 600 }],
      effects: [
        { type: 'stalled', reason: 'hosts-not-deleted', failure: { cause: { code: 'empty-cluster-list' } } },
      ],
    },
    {
      title: 'is believed if it is empty and only an unrelated offline host still names the cluster',
      given: {
        ...AFTER_MOVE_OUT,
        hz: {
          ...EMPTY_OCP,
          hosts: [{ ...PAYMENTS_HOST, id: 20, name: 'other', address: '10.9.9.9', status: 'OFFLINE' }],
        },
      },
      effects: ['hosts-deleted'],
    },
    {
      title:
        'is believed if it has other clusters, even if the host still names the cluster and the target lists nothing',
      given: { ...AFTER_MOVE_OUT, hz: { hosts: [PAYMENTS_HOST] }, sh: EMPTY_OCP },
      effects: DELETES_HOST_11,
    },
  ]);
});

describe("the source's host list", () => {
  const LAST_HOST_LEFT = { ...AFTER_MOVE_OUT, hz: { ...EMPTY_OCP, hosts: [IDLE_HOST] } };
  const HOSTS_11_AND_12_LEFT = {
    ...AFTER_MOVE_OUT,
    hz: { ...EMPTY_OCP, hosts: [IDLE_HOST, ...REPLICA_CLUSTER.hosts] },
  };

  /** Starts another request, which would delete host 12 from this source. */
  const requestReplicaFrom = (source: string) =>
    buildRequest({ source, migrations: [[REPLICA_SPEC]] }, { id: 'MO-OTHER1' });

  // `hasOnlyTheseHosts` records that a deletion is expected to empty the list. It is either true or absent.
  testSteps([
    {
      title:
        'is not believed if it turns empty although it had unrelated hosts, which stalls after ten minutes',
      given: HOST_LEFT,
      later: [{ hz: EMPTY_OCP }, { atSecond: 600 }],
      effects: [
        { type: 'stalled', reason: 'hosts-not-deleted', failure: { cause: { code: 'empty-host-list' } } },
      ],
    },
    {
      title: 'may be empty once its last host was deleted, whatever is pending in another OCP',
      given: LAST_HOST_LEFT,
      later: [{ hz: EMPTY_OCP, otherRequests: [requestReplicaFrom('bj').request] }],
      effects: ['hosts-deleted'],
    },
    {
      title:
        'is not believed if it is empty while a request that has not started should still have hosts there',
      given: LAST_HOST_LEFT,
      later: [{ hz: EMPTY_OCP, otherRequests: [requestReplicaFrom('hz').request] }],
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'is expected to turn empty if another open request deletes its only other host',
      given: { ...HOSTS_11_AND_12_LEFT, otherRequests: [requestReplicaFrom('hz').request] },
      effects: [{ type: 'host-deletion-requested', hasOnlyTheseHosts: true }, 'delete-hosts'],
    },
    {
      title: 'is not expected to turn empty if the migration that would delete its other host has ended',
      given: {
        ...HOSTS_11_AND_12_LEFT,
        otherRequests: [requestReplicaFrom('hz').approve().end('not-migrated').request],
      },
      effects: [{ type: 'host-deletion-requested', hasOnlyTheseHosts: undefined }, 'delete-hosts'],
    },
    {
      title:
        "is not believed if it is empty after both clusters have moved out, but only the standby's host was deleted",
      given: withEvents({ ...STANDBY_MOVED_OUT, hz: EMPTY_OCP }, ...MOVE_OUT_EVENTS, {
        type: 'host-deletion-requested',
        hosts: [{ cluster: REPLICA, name: 'orders-12' }],
        hasOnlyTheseHosts: true,
      }),
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'may be empty once the hosts of both clusters were deleted',
      given: withEvents({ ...STANDBY_MOVED_OUT, hz: EMPTY_OCP }, ...MOVE_OUT_EVENTS, {
        type: 'host-deletion-requested',
        hosts: [
          { cluster: REPLICA, name: 'orders-12' },
          { cluster: PAYMENTS, name: 'payments-a1' },
        ],
        hasOnlyTheseHosts: true,
      }),
      effects: ['hosts-deleted'],
    },
    // A move-out saves the backup strategies, which it destroys, then stores its intent, and is then sent.
    {
      title: 'is expected to be emptied by a move-out that deletes its only host',
      given: { ...STANDBY_MOVED_OUT, hz: { ...managing(), overrides: { hosts: [PAYMENTS_HOST] } } },
      effects: ['save-secrets', { type: 'operation-intended', hasOnlyTheseHosts: true }, 'move-out'],
    },
    {
      // The source still manages `payments`, so it must have a host, and its empty list is a glitch.
      title: 'is not expected to be emptied by a move-out if it was implausibly empty before that',
      given: { ...STANDBY_MOVED_OUT, hz: { ...managing(), overrides: { hosts: [] } } },
      effects: ['save-secrets', { type: 'operation-intended', hasOnlyTheseHosts: undefined }, 'move-out'],
    },
  ]);
});

describe('a request to delete a host', () => {
  const DELETING_HOST_11 = { hosts: [{ ...IDLE_HOST, status: 'DELETING' }] };

  testSteps([
    // The minute starts with the pass at second 10. The last reads begin 59 seconds after it, and end 64 seconds after
    // it.
    {
      title: 'is not repeated on reads that began before a minute had passed',
      given: HOST_LEFT,
      later: [{ atSecond: 10 }, { atSecond: 10 + 59, readSeconds: 5 }],
      effects: [LOOKS_AGAIN],
    },
    // The first pass sends the request, and the next starts the minute.
    {
      title: 'is repeated after a minute without effect, for the online host only',
      given: ONLINE_AND_OFFLINE_LEFT,
      later: [NEXT_PASS, { atSecond: 60 }],
      effects: DELETES_HOST_11,
    },
    {
      title: 'is awaited while OCP is deleting the host',
      given: HOST_LEFT,
      later: [{ hz: DELETING_HOST_11 }],
      effects: [LOOKS_AGAIN],
    },
    {
      title: 'is withdrawn if it was not sent',
      given: HOST_LEFT,
      later: [WRITE_NOT_SENT],
      effects: ['host-deletion-deferred'],
    },
    {
      title: 'is not tried again at once if it was not sent',
      given: HOST_LEFT,
      later: [WRITE_NOT_SENT, NEXT_PASS],
      effects: [LOOKS_AGAIN],
    },
    {
      title: "is recorded with OCP's reason if it is rejected",
      given: HOST_LEFT,
      later: [writeRejected(EXAMPLE_FAILURE)],
      effects: [{ type: 'host-deletion-answered', rejection: EXAMPLE_FAILURE }],
    },
    {
      title: 'counts as rejected even if the host list is then empty, which does not prove a deletion',
      given: HOST_LEFT,
      later: [{ ...writeRejected(EXAMPLE_FAILURE), hz: EMPTY_OCP }],
      effects: [{ type: 'host-deletion-answered', rejection: EXAMPLE_FAILURE }],
    },
    {
      title:
        'stalls the migration at once if the cause of its rejection is definite, and names only the online host',
      given: ONLINE_AND_OFFLINE_LEFT,
      later: [writeRejected({ certainty: 'definite' }), NEXT_PASS],
      effects: [{ type: 'stalled', hosts: ['payments-a1'] }],
    },
    {
      title:
        'does not stall the migration if the cause of its rejection is only probable, since repeating may help',
      given: HOST_LEFT,
      later: [writeRejected({ certainty: 'probable' }), NEXT_PASS],
      effects: [LOOKS_AGAIN],
    },
  ]);

  it('is recorded without a rejection if OCP is deleting the host, and so has only rejected a duplicate', async () => {
    const { effects } = await runPasses({
      given: HOST_LEFT,
      later: [{ ...writeRejected(), hz: DELETING_HOST_11 }],
    });

    expect(effects).toMatchObject([{ type: 'host-deletion-answered', rejection: undefined }]);
  });
});
