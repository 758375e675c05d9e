import { expect, it } from 'vitest';
import type { ListedProxy, ProxyCheck } from '../../../../src/domain/cluster/proxy.ts';
import { checkProxy } from '../../../../src/domain/observation/proxy-check.ts';
import {
  getQueryKey,
  type QueryResult,
  type ReadResult,
} from '../../../../src/domain/observation/snapshot.ts';
import { PAYMENTS_CLUSTER, PAYMENTS_HOST } from '../../../support/domain/clusters.ts';
import { EXAMPLE_FAILURE } from '../../../support/domain/ocp-states.ts';
import {
  listServersIn,
  PROXY,
  PROXY_BACK_IN_SOURCE,
  PROXY_IN_NO_OCP,
  PROXY_IN_SOURCE,
  PROXY_IN_TARGET,
} from '../../../support/domain/proxies.ts';

const LIST_KINDS = ['proxies', 'clusters', 'hosts'] as const;

/** What an OCP lists. A list is empty by default. */
type Lists = { readonly [Kind in (typeof LIST_KINDS)[number]]?: QueryResult<Kind> | 'unreadable' };

interface ProxyCheckCase {
  readonly title: string;
  readonly hz: Lists;
  readonly sh?: Lists;
  readonly lastCheck?: ProxyCheck;
  readonly expected: ProxyCheck | undefined;
}

const LISTED: ListedProxy = { name: PROXY.name, servers: listServersIn('hz'), serves: PROXY.serves };
const WITH_CLUSTER: Lists = { clusters: [PAYMENTS_CLUSTER], hosts: [PAYMENTS_HOST] };
const WITH_BOTH: Lists = { ...WITH_CLUSTER, proxies: [LISTED] };
const RENAMED: Lists = { ...WITH_CLUSTER, proxies: [{ ...LISTED, name: 'renamed' }] };
const DOWN: Lists = { proxies: 'unreadable', clusters: 'unreadable', hosts: 'unreadable' };

it.each<ProxyCheckCase>([
  { title: 'finds it in the source', hz: WITH_BOTH, expected: PROXY_IN_SOURCE },
  { title: 'finds it in the source under a new name', hz: RENAMED, expected: PROXY_IN_SOURCE },
  {
    title: 'finds it among the services of a host',
    hz: {
      ...WITH_CLUSTER,
      hosts: [{ ...PAYMENTS_HOST, services: [{ type: 'OB_PROXY', name: PROXY.name }] }],
    },
    expected: { ...PROXY_IN_SOURCE, servers: [] },
  },
  { title: 'sees that it has left', hz: WITH_CLUSTER, expected: PROXY_IN_NO_OCP },
  {
    title: 'notes an OCP that cannot be read',
    hz: WITH_CLUSTER,
    sh: DOWN,
    expected: { ...PROXY_IN_NO_OCP, unreadOcps: ['sh'] },
  },
  {
    title: 'notes an OCP that reports no servers',
    hz: WITH_CLUSTER,
    sh: { proxies: [{ ...LISTED, servers: undefined }] },
    expected: { ...PROXY_IN_NO_OCP, unreadOcps: ['sh'] },
  },
  {
    title: 'remembers that it had left',
    hz: WITH_BOTH,
    lastCheck: PROXY_IN_NO_OCP,
    expected: PROXY_BACK_IN_SOURCE,
  },
  { title: 'finds it in the target by its addresses', hz: {}, sh: RENAMED, expected: PROXY_IN_TARGET },
  {
    title: 'ignores a namesake on another port',
    hz: WITH_CLUSTER,
    sh: { proxies: [{ ...LISTED, servers: [{ ip: '10.0.9.1', sqlPort: 3883, status: 'RUNNING' }] }] },
    expected: PROXY_IN_NO_OCP,
  },
  {
    title: 'ignores a Moved Out record',
    hz: { clusters: [{ ...PAYMENTS_CLUSTER, status: 'MOVED_OUT' }] },
    sh: WITH_BOTH,
    expected: PROXY_IN_TARGET,
  },
  {
    title: 'has no result without the OBProxy list',
    hz: { ...WITH_CLUSTER, proxies: 'unreadable' },
    expected: undefined,
  },
  {
    title: 'has no result without the host list',
    hz: { ...WITH_CLUSTER, hosts: 'unreadable' },
    expected: undefined,
  },
  { title: 'does not believe an empty host list', hz: { ...WITH_CLUSTER, hosts: [] }, expected: undefined },
  {
    title: 'keeps the last result of the source',
    hz: DOWN,
    lastCheck: PROXY_IN_SOURCE,
    expected: PROXY_IN_SOURCE,
  },
  {
    title: 'keeps the last result of the target',
    hz: {},
    sh: DOWN,
    lastCheck: PROXY_IN_TARGET,
    expected: PROXY_IN_TARGET,
  },
  {
    title: 'needs no source that it has left',
    hz: DOWN,
    sh: WITH_BOTH,
    lastCheck: { ...PROXY_IN_TARGET, servers: [] },
    expected: PROXY_IN_TARGET,
  },
])('the check of an OBProxy $title', ({ hz, sh = {}, lastCheck, expected }) => {
  const reads = new Map<string, ReadResult<unknown>>();
  for (const [ocp, lists] of Object.entries({ hz, sh })) {
    for (const kind of LIST_KINDS) {
      const value = lists[kind] ?? [];
      reads.set(
        getQueryKey({ kind, ocp }),
        value === 'unreadable' ? { failure: EXAMPLE_FAILURE } : { value },
      );
    }
  }

  const snapshot = { scope: {}, startedAt: 0, reads };
  expect(checkProxy(snapshot, ['hz', 'sh'], { proxy: PROXY, source: 'hz', lastCheck })).toEqual(expected);
});
