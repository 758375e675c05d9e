/**
 * How often the source is asked to delete a host that it still lists: once, and up to three more times while the host
 * stays online. A repeat is due a minute after the last request.
 */
import { describe, expect, it } from 'vitest';
import {
  NO_HOST_DELETION,
  needsDeletionRequest,
  type RemainingHost,
  toDeletionRequests,
} from '../../../../src/domain/hosts/deletion.ts';
import { PAYMENTS } from '../../../support/domain/requests.ts';

// One host, which may be deleted, in three states.
const ONLINE: RemainingHost = {
  cluster: PAYMENTS,
  name: 'payments-a1',
  id: 11,
  status: 'online',
  disposition: { kind: 'delete' },
};
const OFFLINE: RemainingHost = { ...ONLINE, status: 'offline' };
const BEING_DELETED: RemainingHost = { ...ONLINE, status: 'deleting' };

interface DeletionCase {
  title: string;
  /** The host of each earlier request, as it was at that time. */
  earlierRequests: RemainingHost[];
  hostNow: RemainingHost;
  isRepeatDue: boolean;
  isRequested: boolean;
}

describe('the deletion of a host', () => {
  it.each<DeletionCase>([
    {
      title: "is requested at once if only another host's was requested before",
      earlierRequests: [{ ...ONLINE, name: 'payments-a2' }],
      hostNow: ONLINE,
      isRepeatDue: false,
      isRequested: true,
    },
    {
      title: 'is not repeated within a minute',
      earlierRequests: [ONLINE],
      hostNow: ONLINE,
      isRepeatDue: false,
      isRequested: false,
    },
    {
      title: 'is repeated a third time, because a request while it was offline does not count',
      earlierRequests: [OFFLINE, ONLINE, ONLINE, ONLINE],
      hostNow: ONLINE,
      isRepeatDue: true,
      isRequested: true,
    },
    {
      title: 'is not repeated after the first request and three repeats',
      earlierRequests: [ONLINE, ONLINE, ONLINE, ONLINE],
      hostNow: ONLINE,
      isRepeatDue: true,
      isRequested: false,
    },
    {
      title: 'is not repeated while the source is deleting the host',
      earlierRequests: [ONLINE],
      hostNow: BEING_DELETED,
      isRepeatDue: true,
      isRequested: false,
    },
    {
      title: 'is not repeated while the host stays offline',
      earlierRequests: [OFFLINE],
      hostNow: OFFLINE,
      isRepeatDue: true,
      isRequested: false,
    },
    {
      title: 'is repeated at once when an offline host is back online',
      earlierRequests: [OFFLINE],
      hostNow: ONLINE,
      isRepeatDue: false,
      isRequested: true,
    },
  ])('$title', ({ earlierRequests, hostNow, isRepeatDue, isRequested }) => {
    const deletion = { ...NO_HOST_DELETION, requests: toDeletionRequests(earlierRequests) };

    expect(needsDeletionRequest(hostNow, deletion, isRepeatDue)).toBe(isRequested);
  });
});
