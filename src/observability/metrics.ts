/** Prometheus metrics: call durations and the number of requests by status. */
import { collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import { selectNextMigration } from '../domain/request/sequencing.ts';
import type { RequestStore } from '../ports/storage.ts';

const DURATION_BUCKETS_SECONDS = [0.005, 0.02, 0.1, 0.3, 1, 3, 10, 30];

const STATUS_LABELS = { approval: 'asked', operator: 'stopped', resume: 'paused', none: 'ended' } as const;

/** Creates a registry with the default process metrics, and functions that record Moveout's own. */
export function createMetrics() {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });
  const callDurations = new Histogram({
    name: 'moveout_call_seconds',
    help: 'Calls to Slack and to each OCP.',
    labelNames: ['to', 'call', 'result'],
    buckets: DURATION_BUCKETS_SECONDS,
    registers: [registry],
  });
  return {
    registry,
    timeCall<T>(service: string, call: string, send: () => Promise<T>): Promise<T> {
      const stopTimer = callDurations.startTimer({ to: service, call });
      const response = send();
      // The caller receives the error. This handler only counts it.
      response.then(
        () => stopTimer({ result: 'ok' }),
        () => stopTimer({ result: 'failed' }),
      );
      return response;
    },
    registerRequestGauge(requestStore: RequestStore): void {
      new Gauge({
        name: 'moveout_requests',
        help: 'Requests that are not archived, by status.',
        labelNames: ['status'],
        registers: [registry],
        async collect() {
          this.reset();
          for (const { request } of await requestStore.listActive()) {
            const next = selectNextMigration(request);
            this.inc({ status: typeof next === 'number' ? 'moving' : STATUS_LABELS[next] });
          }
        },
      });
    },
  };
}
