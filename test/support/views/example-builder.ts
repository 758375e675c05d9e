import type { ClusterCheck } from '../../../src/domain/cluster/cluster-check.ts';
import type { RequestSpec } from '../../../src/domain/events/events.ts';
import { RequestBuilder } from '../domain/request-builder.ts';

/** The ID of every request that {@link ExampleBuilder} builds. */
export const EXAMPLE_REQUEST_ID = 'MO-3QF0T1';

/** Builds a request for messages to show. It is made at 21:00 UTC, and each event takes 40 seconds. */
export class ExampleBuilder extends RequestBuilder {
  readonly #leadCount: number;
  #finding: Partial<ClusterCheck> = {};

  /** @param leadCount How many migrations succeed before the one that the example is about. */
  constructor(spec: RequestSpec, leadCount = 0) {
    super(spec, {
      id: EXAMPLE_REQUEST_ID,
      requestedAt: new Date('2026-11-02T21:00:00Z'),
      eventIntervalMs: 40_000,
    });
    this.#leadCount = leadCount;
  }

  /** Approves the request, and completes the migrations before the one that the example is about. */
  begin(): this {
    this.approve();
    for (let count = 0; count < this.#leadCount; count += 1) this.migrate().nextMigration();
    return this;
  }

  /** Makes all later checks find this. */
  willFind(finding: Partial<ClusterCheck>): this {
    this.#finding = finding;
    return this;
  }

  override check(finding: Partial<ClusterCheck> = {}, keys?: readonly string[]): this {
    return super.check({ ...finding, ...this.#finding }, keys);
  }
}
