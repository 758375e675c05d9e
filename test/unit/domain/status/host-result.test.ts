import { describe, expect, it } from 'vitest';
import { listDeletedHostNames } from '../../../../src/domain/status/host-result.ts';
import { buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, buildClusterWithOwnHost } from '../../../support/domain/requests.ts';

describe('the hosts after a migration with a target', () => {
  it('include the retained ones, but not those of a cluster that has not moved', () => {
    const payments = buildClusterSpec({ retainedHosts: [buildExampleHost(5)] });
    const migrations = [[payments], [buildClusterWithOwnHost(2, 'loyalty')]];

    const { hosts } = buildRequest({ migrations }).approve().migrate().cancel().status;

    expect(hosts).toMatchObject({ deleted: [{ id: 11 }], undeleted: [], retained: [{ id: 5 }] });
  });

  it('count an offline host only as deleted if it came back in time', () => {
    const payments = buildClusterSpec({ retainedHosts: [{ ...buildExampleHost(5), deleteIfOnline: true }] });

    const { hosts } = buildRequest({ migrations: [[payments]] })
      .approve()
      .migrate().status;

    expect(hosts).toMatchObject({ deleted: [{ id: 5 }, { id: 11 }], retained: [] });
  });
});

describe('the names of the deleted hosts', () => {
  it('keep the order of the request', () => {
    const names = ['b1', 'a2', 'a10'];
    const hostsToDelete = names.map((name, index) => ({ ...buildExampleHost(index + 1), name }));
    const { request } = buildRequest({ migrations: [[buildClusterSpec({ hostsToDelete })]] })
      .approve()
      .migrate();

    expect(request.migrations.flatMap(listDeletedHostNames)).toEqual(names);
  });
});
