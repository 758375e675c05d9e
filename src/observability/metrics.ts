/** Prometheus metrics: call durations, and gauges for requests, unmanaged clusters and follow-ups. */

import { collectDefaultMetrics, Gauge, Histogram, Registry } from 'prom-client';
import { FOLLOW_UP_KINDS } from '../domain/events/follow-up-ref.ts';
import { countUnmanagedClusters, type StatusReport } from '../domain/status/report.ts';
import { OPEN_PHASES } from '../domain/status/status.ts';

const DURATION_BUCKETS_SECONDS = [0.005, 0.02, 0.1, 0.3, 1, 3, 10, 30];

/** Counts each of `values` among `items`. Zeros are included, so that an alert rule always has a series. */
const countEach = (values: readonly string[], items: readonly string[]) =>
  Object.fromEntries(values.map((value) => [value, items.filter((item) => item === value).length]));

const STATUS_GAUGES = [
  {
    name: 'moveout_requests',
    help: 'Open requests, by phase.',
    label: 'phase',
    count: ({ requests }: StatusReport) =>
      countEach(
        OPEN_PHASES,
        requests.map(({ phase }) => phase),
      ),
  },
  {
    name: 'moveout_unmanaged_clusters',
    help: 'Clusters that no OCP monitors or backs up, by state.',
    label: 'state',
    count: countUnmanagedClusters,
  },
  {
    name: 'moveout_follow_ups',
    help: 'Open follow-ups, by kind.',
    label: 'kind',
    count: ({ followUps }: StatusReport) =>
      countEach(
        FOLLOW_UP_KINDS,
        followUps.map(({ kind }) => kind),
      ),
  },
];

export interface Metrics {
  readonly registry: Registry;
  /** Makes a call to Slack or an OCP, and records its duration and whether it has succeeded. */
  timeCall<T>(service: string, call: string, send: () => Promise<T>): Promise<T>;
  /** Renders all metrics. Without a report the gauges have no values, so a standby never reports a misleading zero. */
  render(report: StatusReport | undefined): Promise<string>;
}

/** Creates a registry with the default process metrics, and functions that record Moveout's own. */
export function createMetrics(): Metrics {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });

  const callDurations = new Histogram({
    name: 'moveout_call_seconds',
    help: 'Calls to Slack and to each OCP.',
    labelNames: ['to', 'call', 'result'],
    buckets: DURATION_BUCKETS_SECONDS,
    registers: [registry],
  });
  const gauges = STATUS_GAUGES.map(({ name, help, label, count }) => ({
    gauge: new Gauge({ name, help, labelNames: [label], registers: [registry] }),
    count,
  }));
  const incomplete = new Gauge({
    name: 'moveout_status_incomplete',
    help: '1 if stored records were skipped, so that the other gauges may be too low.',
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

    render(report: StatusReport | undefined): Promise<string> {
      for (const { gauge, count } of gauges) {
        gauge.reset();
        if (report === undefined) continue;

        for (const [value, total] of Object.entries(count(report))) {
          gauge.labels(value).set(total);
        }
      }

      if (report === undefined) incomplete.remove();
      else incomplete.set(report.hasSkippedRecords ? 1 : 0);
      return registry.metrics();
    },
  };
}
