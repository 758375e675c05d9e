/**
 * An OCP that has listed a cluster that Moveout considers unmanaged must be seen without it before the takeover, or two
 * OCPs might manage it. The cluster is `payments`, which moves from OCP hz to OCP sh. `bj` is a third OCP.
 */
import { describe, expect, it } from 'vitest';
import type { Sighting } from '../../../../src/domain/events/events.ts';
import type { Migration } from '../../../../src/domain/migration/migration.ts';
import type { Presence } from '../../../../src/domain/observation/presence.ts';
import {
  isSightingUnresolved,
  type PresenceReport,
  updateSightings,
} from '../../../../src/domain/observation/sightings.ts';
import { buildTask, PAYMENTS_CLUSTER } from '../../../support/domain/clusters.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { PAYMENTS } from '../../../support/domain/requests.ts';

const FROM_SOURCE = { ocp: 'hz', role: 'source', key: PAYMENTS } as const;
const FROM_TARGET = { ocp: 'sh', role: 'target', key: PAYMENTS } as const;
const FROM_THIRD_OCP = { ocp: 'bj', key: PAYMENTS } as const;

const entry = PAYMENTS_CLUSTER;
const MANAGED: Presence = { kind: 'managed', entry };
const SILENT: Presence = { kind: 'unknown', reason: 'no-response', failure: {} };
const TAKEOVER_RUNNING: Presence = { kind: 'arriving', entry, task: buildTask(8, 'running') };
const TAKEOVER_FAILED: Presence = { kind: 'arriving', entry, task: buildTask(8, 'failed') };

const AWAITING_TAKEOVER = buildRequest().approve().moveOut().migration;
/** An operator has chosen to continue without the source. */
const SOURCE_WAIVED: Migration = { ...AWAITING_TAKEOVER, waivedOcps: ['hz'] };
/** The ID of the entry that Moveout's move-out has removed from the source. */
const REMOVED_ID = 1;
const ENTRY_REMOVED: Migration = {
  ...AWAITING_TAKEOVER,
  history: { ...AWAITING_TAKEOVER.history, removedIds: { [PAYMENTS]: REMOVED_ID } },
};

interface SightingCase {
  title: string;
  migration: Migration;
  report: PresenceReport;
}

/**
 * Builds the sightings without and with the one that a report is about. Both include a sighting by another OCP and one
 * of another cluster, which the report must not affect.
 */
function buildSightings({ ocp }: PresenceReport): Record<'unsighted' | 'sighted', Sighting[]> {
  const unsighted = [
    { ocp: 'gz', cluster: PAYMENTS },
    { ocp, cluster: 'loyalty:1002' },
  ];
  return { unsighted, sighted: [...unsighted, { ocp, cluster: PAYMENTS }] };
}

describe('a sighting begins', () => {
  it.each<SightingCase>([
    {
      title: 'when the source lists the cluster again after its move-out',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: MANAGED },
    },
    {
      title: "when the source's hosts run the cluster, so that it may be hiding it",
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: { kind: 'unknown', reason: 'hidden', failure: {} } },
    },
    {
      // A cluster that is recorded in a third OCP (`other`) still awaits its takeover, wherever its standby is.
      title: 'when the source lists a cluster that was last seen in a third OCP',
      migration: { ...AWAITING_TAKEOVER, knownLocations: { [PAYMENTS]: 'other', 'replica:1001': 'none' } },
      report: { ...FROM_SOURCE, presence: MANAGED },
    },
    {
      title:
        'when a third OCP lists the cluster even during the move-out, which is about to lead to a takeover',
      migration: buildRequest().approve().start().startTask('move-out').migration,
      report: { ...FROM_THIRD_OCP, presence: MANAGED },
    },
    {
      // A takeover assigns a new ID, so this is not just an outdated list.
      title: 'when the source lists the cluster under another ID than that of the removed entry',
      migration: ENTRY_REMOVED,
      report: { ...FROM_SOURCE, presence: { kind: 'managed', entry: { ...entry, id: REMOVED_ID + 1 } } },
    },
    {
      title:
        "when a third OCP lists the cluster under the ID of the source's removed entry, which is a coincidence",
      migration: ENTRY_REMOVED,
      report: { ...FROM_THIRD_OCP, presence: { kind: 'managed', entry: { ...entry, id: REMOVED_ID } } },
    },
    {
      title: 'when a waived OCP manages the cluster, because a waiver covers only doubts',
      migration: SOURCE_WAIVED,
      report: { ...FROM_SOURCE, presence: MANAGED },
    },
    {
      title: 'when a waived OCP is taking the cluster over, because a waiver covers only doubts',
      migration: SOURCE_WAIVED,
      report: { ...FROM_SOURCE, presence: TAKEOVER_RUNNING },
    },
  ])('$title', ({ migration, report }) => {
    const { unsighted, sighted } = buildSightings(report);

    expect(updateSightings(migration, unsighted, report)).toEqual(sighted);
    // The same report does not add it twice.
    expect(updateSightings(migration, sighted, report)).toEqual(sighted);
  });
});

describe('a sighting neither begins nor ends', () => {
  it.each<SightingCase>([
    {
      title: 'when a waived OCP has only a failed takeover, which is a doubt that the waiver covers',
      migration: SOURCE_WAIVED,
      report: { ...FROM_SOURCE, presence: TAKEOVER_FAILED },
    },
    {
      title: 'when the source lists the very entry that was removed, because that list is out of date',
      migration: ENTRY_REMOVED,
      report: { ...FROM_SOURCE, presence: { kind: 'managed', entry: { ...entry, id: REMOVED_ID } } },
    },
    {
      title: 'when the target lists the cluster, because that is where it should go',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_TARGET, presence: MANAGED },
    },
    {
      title: 'when the source lists the cluster during the takeover, which it is too late to delay',
      migration: buildRequest().approve().moveOut().startTask('takeover').migration,
      report: { ...FROM_SOURCE, presence: MANAGED },
    },
    {
      title: 'when a third OCP lists a cluster without a target, for which no takeover is planned',
      migration: buildRequest({ target: undefined }).approve().moveOut().migration,
      report: { ...FROM_THIRD_OCP, presence: MANAGED },
    },
    {
      title: 'when the OCP does not respond',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: SILENT },
    },
    {
      title: 'when the OCP lists no clusters at all, as it does while it restarts',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: { kind: 'absent', isListEmpty: true } },
    },
  ])('$title', ({ migration, report }) => {
    const { unsighted, sighted } = buildSightings(report);

    expect(updateSightings(migration, unsighted, report)).toEqual(unsighted);
    expect(updateSightings(migration, sighted, report)).toEqual(sighted);
  });
});

describe('a sighting ends', () => {
  it.each<SightingCase>([
    {
      title: 'when its OCP lists only other clusters',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: { kind: 'absent', isListEmpty: false } },
    },
    {
      title: 'when its OCP has only a stale record left',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: { kind: 'stale-record', entry } },
    },
    {
      title: "when its OCP has become the cluster's recorded location, which must respond anyway",
      migration: { ...AWAITING_TAKEOVER, knownLocations: { [PAYMENTS]: 'source' } },
      report: { ...FROM_SOURCE, presence: MANAGED },
    },
  ])('$title', ({ migration, report }) => {
    const { unsighted, sighted } = buildSightings(report);

    expect(updateSightings(migration, sighted, report)).toEqual(unsighted);
    // If there was none, the same report begins none.
    expect(updateSightings(migration, unsighted, report)).toEqual(unsighted);
  });
});

describe('a sighting, which delays the takeover while its OCP may have the cluster without showing it', () => {
  it.each<SightingCase & { isUnresolved: boolean }>([
    {
      title: 'is unresolved while its OCP is silent',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: SILENT },
      isUnresolved: true,
    },
    {
      title: 'is unresolved during a takeover by a third OCP, whose tasks the migration does not follow',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_THIRD_OCP, presence: TAKEOVER_RUNNING },
      isUnresolved: true,
    },
    {
      title: 'is explained by a takeover by the source, whose task the migration follows',
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_SOURCE, presence: TAKEOVER_RUNNING },
      isUnresolved: false,
    },
    {
      title: "is explained if its OCP manages the cluster, which then shows as the cluster's location",
      migration: AWAITING_TAKEOVER,
      report: { ...FROM_THIRD_OCP, presence: MANAGED },
      isUnresolved: false,
    },
    {
      title: 'no longer matters after the takeover',
      migration: buildRequest().approve().moveOut().takeOver().migration,
      report: { ...FROM_SOURCE, presence: SILENT },
      isUnresolved: false,
    },
  ])('$title', ({ migration, report, isUnresolved }) => {
    const { unsighted, sighted } = buildSightings(report);

    expect(isSightingUnresolved(migration, sighted, report)).toBe(isUnresolved);
    // The sightings by other OCPs and of other clusters never count.
    expect(isSightingUnresolved(migration, unsighted, report)).toBe(false);
  });
});
