import type { Migration } from '../../../../src/domain/migration/migration.ts';
import type { MigrationRequest } from '../../../../src/domain/request/request.ts';
import type { ClusterStatus, RequestStatus } from '../../../../src/domain/status/status.ts';
import { getStatus } from '../../../support/world/actors/slack-user.ts';
import type { Entry } from '../../../support/world/journal.ts';
import { listOcpsWith, type OcpStates } from '../../../support/world/presence.ts';
import type { OcpName } from '../../../support/world/scenario.ts';
import type { World } from '../../../support/world/world.ts';

/** One cluster of a request: what is stored about it, and what is true. */
export interface Subject {
  readonly key: string;
  readonly request: MigrationRequest;
  /** The position of `migration` in the request. */
  readonly index: number;
  readonly migration: Migration;
  readonly states: OcpStates;
  /** The OCPs that really manage it. */
  readonly managers: readonly OcpName[];
}

/** A subject together with what Moveout says about it. */
export interface ShownSubject extends Subject {
  readonly status: RequestStatus;
  readonly shown: ClusterStatus;
}

function listSubjects({ storage, ocps }: World): Subject[] {
  const states = ocps.getStates();
  return storage.listRequests().flatMap((request) =>
    request.migrations.flatMap((migration, index) =>
      migration.clusters.map((key) => {
        const managers = listOcpsWith(states, key, 'managed');
        return { key, request, index, migration, states, managers };
      }),
    ),
  );
}

/** Lists the subjects with their status. The list is empty while Moveout is down. */
export function listShownSubjects(world: World): ShownSubject[] {
  const statuses = new Map(
    world.storage.listRequests().map((request) => [request.id, getStatus(world, request)]),
  );
  return listSubjects(world).flatMap((subject) => {
    const status = statuses.get(subject.request.id);
    if (status === undefined) return [];
    const shown = status.clusters.find(({ key }) => key === subject.key);
    if (shown === undefined) throw new Error(`The status of ${status.id} omits ${subject.key}.`);
    return [{ ...subject, status, shown }];
  });
}

/** Lists the clusters that an entry is about: one, those of a migration or request, or else all. */
export function listSubjectsOf(entry: Entry, world: World): Subject[] {
  return listSubjects(world).filter(({ key, request, index }) => {
    if (entry.kind === 'write') return entry.cluster === undefined || entry.cluster === key;
    if ('requestId' in entry && entry.requestId !== request.id) return false;
    if (entry.kind === 'event' && 'migrationIndex' in entry.event) {
      return entry.event.migrationIndex === index;
    }
    if (entry.kind !== 'post') return true;
    if (entry.topic?.kind === 'all-clear') return entry.topic.migrationIndexes.includes(index);
    return entry.topic?.kind !== 'alert' || entry.topic.migrationIndex === index;
  });
}
