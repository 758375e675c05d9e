/** More ended requests than a list shows. They differ in their clusters, requesters, OCPs and results. */
import { range } from 'es-toolkit';
import type { RequestSpec } from '../../../src/domain/events/events.ts';
import { buildRequest, type RequestBuilder } from './request-builder.ts';
import { ADA, atMinute, buildClusterWithOwnHost } from './requests.ts';

/**
 * Builds 15 requests for one cluster each, oldest first. Twelve have migrated theirs from OCP hz to OCP sh, one was
 * canceled, and two have migrated theirs from sh to hz. Only the last has open follow-ups.
 */
export function buildRequestHistory(): RequestBuilder[] {
  const fromSh = { source: 'sh', target: 'hz' };
  const migrateToHz = (builder: RequestBuilder) =>
    builder
      .moveOut()
      .takeOver()
      .check({ ocps: ['hz'] })
      .end('migrated');

  return [
    ...range(12).map((index) => buildPastRequest(index).migrate().closeFollowUps()),
    buildPastRequest(12).cancel(),
    migrateToHz(buildPastRequest(13, fromSh)).closeFollowUps(),
    migrateToHz(buildPastRequest(14, fromSh)),
  ];
}

function buildPastRequest(index: number, spec?: Partial<RequestSpec>): RequestBuilder {
  const clusterId = 20 + index;
  const migrations = [[buildClusterWithOwnHost(clusterId, `shop-${index}`)]];
  const requester = index % 2 === 0 ? ADA : 'U0LINUS';
  const options = { id: `MO-PAST${clusterId}`, requestedAt: atMinute(index - 60) };
  return buildRequest({ requester, migrations, ...spec }, options).approve();
}
