/** A snapshot holds the results of reads. A function that needs one that it lacks throws an error that asks for it. */
import { describe, expect, it } from 'vitest';
import {
  getPrechecks,
  getQueryKey,
  type Query,
  type ReadResult,
  read,
  readEach,
} from '../../../../src/domain/observation/snapshot.ts';
import { buildRequest } from '../../../support/domain/request-builder.ts';
import { buildClusterSpec, PAYMENTS } from '../../../support/domain/requests.ts';

describe('a snapshot', () => {
  it('asks for the missing reads of all OCPs at once, so that they run in parallel', () => {
    const queries = [
      { kind: 'clusters', ocp: 'hz' },
      { kind: 'clusters', ocp: 'sh' },
    ] as const;
    const empty = { scope: {}, startedAt: 0, reads: new Map() };

    expect(() => readEach(queries, (query) => read(empty, query))).toThrow(
      expect.objectContaining({ queries }),
    );
  });

  it('hands on only its prechecks, which take so long that its other reads are out of date', () => {
    const precheck: Query = {
      kind: 'precheck',
      ocp: 'sh',
      id: PAYMENTS,
      request: buildRequest().request,
      clusterSpec: buildClusterSpec(),
      stage: { kind: 'before-takeover' },
    };
    const reads = new Map<string, ReadResult<string>>([
      [getQueryKey({ kind: 'clusters', ocp: 'sh' }), { kind: 'known', value: 'the clusters' }],
      [getQueryKey(precheck), { kind: 'known', value: 'the precheck' }],
    ]);

    const prechecks = getPrechecks({ scope: {}, startedAt: 0, reads });

    expect(prechecks).toEqual(new Map([[getQueryKey(precheck), { kind: 'known', value: 'the precheck' }]]));
  });
});
