/** What is left to do about OBProxy `odp`, in a request for `payments`. */
import { describe, expect, it } from 'vitest';
import { chooseProxyTask, listAwaitedClusters } from '../../../../src/domain/status/proxy-status.ts';
import { PROXY } from '../../../support/domain/proxies.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { LOYALTY, PAYMENTS, THREE_MIGRATIONS } from '../../../support/domain/requests.ts';

const SHARED = { ...PROXY, serves: [PAYMENTS, LOYALTY] };
const IN_SECOND_REQUEST = { ...SHARED, departedClusters: [LOYALTY] };

describe("an OBProxy's task", () => {
  it.each([
    { proxy: SHARED, outcome: 'rolled-back', task: 'check' },
    { proxy: SHARED, outcome: 'handed-off', task: 'check' },
    { proxy: IN_SECOND_REQUEST, outcome: 'rolled-back', task: 'take-over' },
  ] as const)(
    'is $task after $outcome, if $proxy.departedClusters had left before',
    ({ proxy, outcome, task }) => {
      const { status } = buildRequest({ proxies: [proxy] })
        .approve()
        .moveOut()
        .end(outcome);

      expect(chooseProxyTask(proxy, status)).toBe(task);
    },
  );

  it.each([
    {
      title: 'is a check if the source took all of its clusters back',
      keys: [PAYMENTS, LOYALTY],
      task: 'check',
    },
    { title: 'is a takeover if the source took only one of them back', keys: [PAYMENTS], task: 'take-over' },
  ])('$title', ({ keys, task }) => {
    const proxy = { ...SHARED, requestedClusters: [PAYMENTS, LOYALTY] };
    const { status } = buildRequest({ ...THREE_MIGRATIONS, proxies: [proxy], target: undefined })
      .approve()
      .migrateRest()
      .check({ ocps: ['hz'] }, keys);

    expect(chooseProxyTask(proxy, status)).toBe(task);
  });

  it("is to wait while its own cluster is queued, although another OBProxy's turn has come", () => {
    const proxies = [PAYMENTS, LOYALTY].map((key) => ({
      ...PROXY,
      name: `odp of ${key}`,
      order: 'clusters-first' as const,
      serves: [key],
      requestedClusters: [key],
    }));
    const { status } = buildRequest({ ...THREE_MIGRATIONS, proxies })
      .approve()
      .migrate();

    expect(proxies.map((proxy) => chooseProxyTask(proxy, status))).toEqual(['move', 'wait']);
  });

  it.each([
    { request: 'first', proxy: SHARED, target: 'sh', awaited: [LOYALTY] },
    { request: 'second', proxy: IN_SECOND_REQUEST, target: 'sh', awaited: [] },
    { request: 'first', proxy: SHARED, target: undefined, awaited: [PAYMENTS, LOYALTY] },
    { request: 'second', proxy: IN_SECOND_REQUEST, target: undefined, awaited: [PAYMENTS, LOYALTY] },
  ])(
    'is a takeover after $awaited in the $request request with target $target',
    ({ proxy, target, awaited }) => {
      const { status } = buildRequest({ proxies: [proxy], target })
        .approve()
        .migrate();

      expect(chooseProxyTask(proxy, status)).toBe('take-over');
      expect(listAwaitedClusters(proxy, status)).toEqual(awaited);
    },
  );
});
