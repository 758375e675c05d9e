/** How often the source is asked to delete a host. */
import { expect, it } from 'vitest';
import {
  NO_HOST_DELETION,
  needsDeletionRequest,
  type RemainingHost,
  toDeletionRequests,
} from '../../../../src/domain/hosts/deletion.ts';
import { buildRemainingHost } from '../../../support/domain/migration-states.ts';

const ONLINE = buildRemainingHost('online');
const OFFLINE = buildRemainingHost('offline');

it.each<[string, RemainingHost, requested: RemainingHost[], isRepeatDue: boolean, expected: boolean]>([
  ['is requested for each host', ONLINE, [{ ...ONLINE, name: 'a2' }], false, true],
  ['is not repeated within a minute', ONLINE, [ONLINE], false, false],
  ['is repeated a third time', ONLINE, [OFFLINE, ONLINE, ONLINE, ONLINE], true, true],
  ['is not repeated a fourth time', ONLINE, Array(4).fill(ONLINE), true, false],
  ['is not repeated while it runs', buildRemainingHost('deleting'), [ONLINE], true, false],
  ['is not repeated for an offline host', OFFLINE, [OFFLINE], true, false],
  ['is repeated at once when the host is back online', ONLINE, [OFFLINE], false, true],
])('a deletion %s', (_, host, requested, isRepeatDue, expected) => {
  const deletion = { ...NO_HOST_DELETION, requests: toDeletionRequests(requested) };
  expect(needsDeletionRequest(host, deletion, isRepeatDue)).toBe(expected);
});
