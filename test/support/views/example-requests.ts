/** Requests in every state and size. Each is folded from real events, and gets its status as in production. */

import type { ClusterSpec } from '../../../src/domain/cluster/cluster-spec.ts';
import type { RequestEvent, RequestSpec } from '../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import type { RequestLastSeen } from '../../../src/domain/status/last-seen.ts';
import type { RequestView } from '../../../src/slack/text/view-context.ts';
import { EXAMPLE_SPEC } from '../domain/requests.ts';
import { ExampleBuilder } from './example-builder.ts';
import { buildThreeHostCluster, type ExampleScenario, POINTS_STRATEGY } from './example-steps.ts';
import { LAYOUT_SCENARIOS } from './layout-scenarios.ts';
import { createSnapshotView } from './memory-thread.ts';
import { OTHER_SCENARIOS } from './other-scenarios.ts';
import { buildProxy } from './proxy-steps.ts';
import {
  FOLLOW_UP_SCENARIOS,
  PAUSE_SCENARIOS,
  PHASE_SCENARIOS,
  PROBLEM_SCENARIOS,
} from './state-scenarios.ts';

/**
 * One cluster, a primary with its standby, five clusters, and 50 clusters with 60-character names, half of them
 * Chinese.
 */
const SIZES = ['single', 'pair', 'batch', 'large'] as const;
export type Size = (typeof SIZES)[number];

const toMigrations = (names: readonly string[]) =>
  names.map((name, index) => [buildThreeHostCluster(name, index + 1)]);
const LONG_NAMES = Array.from({ length: 50 }, (_, index) =>
  `bank-${index + 1}-`.padEnd(60, index % 2 === 0 ? 'x' : '银'),
);

const LAYOUTS: Readonly<Record<Size, { migrations: ClusterSpec[][]; leadCount: number }>> = {
  single: { migrations: toMigrations(['payments']), leadCount: 0 },
  pair: {
    migrations: [[buildThreeHostCluster('payments-dr', 2, 'STANDBY'), buildThreeHostCluster('payments', 1)]],
    leadCount: 0,
  },
  batch: { migrations: toMigrations(['ledger', 'loyalty', 'logistics', 'orders', 'payments']), leadCount: 2 },
  large: { migrations: toMigrations(LONG_NAMES), leadCount: 13 },
};

const SCENARIOS = {
  ...PHASE_SCENARIOS,
  ...PAUSE_SCENARIOS,
  ...PROBLEM_SCENARIOS,
  ...FOLLOW_UP_SCENARIOS,
  ...OTHER_SCENARIOS,
  ...LAYOUT_SCENARIOS,
};

/** The name of a state that the gallery shows. */
export type ExampleName = keyof typeof SCENARIOS;

/** A request in one state and size. */
export interface ExampleRequest {
  readonly name: ExampleName;
  readonly size: Size;
  /** The name and the size, for use as a sample's name. */
  readonly title: string;
  readonly events: readonly RequestEvent[];
  readonly request: MigrationRequest;
  readonly observations: RequestLastSeen;
  readonly view: RequestView;
}

/** Builds a request in the named state. `overrides` changes what was requested. */
export function buildExample(
  name: ExampleName,
  size: Size = 'single',
  overrides: Partial<RequestSpec> = {},
): ExampleRequest {
  const entry = SCENARIOS[name];
  const scenario: ExampleScenario = 'steps' in entry ? entry : { steps: entry };
  const layout = LAYOUTS[size];
  const queue =
    scenario.needsQueue && layout.migrations.length === 1 ? [[buildThreeHostCluster('orders', 3)]] : [];
  const { target } = { ...EXAMPLE_SPEC, ...scenario.spec, ...overrides };
  const backups = {
    strategies: [POINTS_STRATEGY],
    recreated: target === undefined ? [] : [POINTS_STRATEGY.scope],
    needsFirstBackup: scenario.needsFirstBackup,
  };
  const { changeCluster = (cluster) => cluster } = scenario;
  const migrations = [...layout.migrations, ...queue].map((clusters) =>
    clusters.map((cluster) => changeCluster({ ...cluster, backups })),
  );
  const spec = {
    ...EXAMPLE_SPEC,
    reason: 'Change 4812: retire OCP hz',
    migrations,
    proxies: scenario.proxies?.map((proxy) => buildProxy(migrations, proxy)),
    ...scenario.spec,
    ...overrides,
  };
  const builder = scenario.steps(new ExampleBuilder(spec, layout.leadCount));
  const { events, request, observations } = builder;
  const view = createSnapshotView(request, builder);
  return { name, size, title: `${name} (${size})`, events, request, observations, view };
}

const examples: Record<string, ExampleRequest> = {};

/** Lists every state in the given sizes, by default in all of them. */
export function listExamples(sizes: readonly Size[] = SIZES): ExampleRequest[] {
  return (Object.keys(SCENARIOS) as ExampleName[]).flatMap((name) =>
    sizes.map((size) => (examples[`${name} ${size}`] ??= buildExample(name, size))),
  );
}
