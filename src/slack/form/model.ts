/** What the form Move Out Cluster is made of. It stays in memory until it is submitted. */

import type { KnownBlock } from '@slack/types';
import { z } from 'zod';
import { getClusterKey, type Host, isOffline, sortHosts } from '../../domain/cluster/cluster.ts';
import { createClusterSpec, toExcludedClusters } from '../../domain/cluster/cluster-plan.ts';
import {
  type ClusterFacts,
  type Finding,
  type MigrationPlan,
  prefixClusterKey,
  runPreflight,
} from '../../domain/cluster/preflight.ts';
import { MAX_CLUSTERS_WITHOUT_CANARY } from '../../domain/request/canary.ts';
import { holdsAnyLock, toLockKey } from '../../domain/request/cluster-locks.ts';
import type { ExcludedCluster, RequestSpec, StartPolicy } from '../../domain/request/events.ts';
import { foldRequest, type MigrationRequest } from '../../domain/request/request.ts';
import type { SchedulePolicy } from '../../engine/context.ts';
import type { RequestSecrets } from '../../engine/secrets/request-secrets.ts';
import {
  deriveTakeoverPrompts,
  type TakeoverPrompts,
  type TakeoverRequirements,
} from '../../engine/takeover/required-inputs.ts';
import type { OcpClient } from '../../ports/ocp-client.ts';
import type { RenderContext } from '../messages/render-context.ts';
import type { ViewState } from '../modals/view-state.ts';

const clusterSelectionSchema = z.object({
  ocp: z.string(),
  /** `name:obClusterId` of each, in the order in which they go: ids change when an OCP takes a cluster over again. Absent: all that can go. */
  clusters: z.array(z.string()).optional(),
  withStandbys: z.boolean().optional(),
});
export type ClusterSelection = Readonly<z.infer<typeof clusterSelectionSchema>>;
/** Clusters, or a name as a person typed it. If the name is empty, Moveout asks which cluster. */
export type FormSelection = ClusterSelection | string;

export function encodeSelection(selection: FormSelection): string {
  return JSON.stringify(selection);
}

export function parseSelection(value = '""'): FormSelection {
  return z.union([clusterSelectionSchema, z.string()]).parse(JSON.parse(value));
}

/** What stands in the fields, but for keys and passwords. */
export interface FormValues
  extends Partial<Pick<RequestSpec, 'reason' | 'approvers' | 'start' | 'keepClusterInfo'>> {
  readonly pauseAfterFirst?: boolean;
  /** The OCP that takes the clusters over, or {@link MANUAL_TAKEOVER}. */
  readonly target?: string | undefined;
  /** How applications reach them, where it was asked. */
  readonly connectionMode?: string | undefined;
  readonly retainedHosts?: readonly string[];
}

export interface FormDraft {
  readonly userId: string;
  readonly selection: FormSelection;
  readonly values?: FormValues | undefined;
}

export const MANUAL_TAKEOVER = '-';

/** What was read of the clusters. */
export interface LoadedClusters {
  /** In the order in which they go; a primary behind its standbys. */
  readonly migrations: readonly (readonly ClusterFacts[])[];
  /** Chosen with them, and not able to go. */
  readonly excluded: readonly ExcludedCluster[];
}

export interface FormModel extends FormDraft, LoadedClusters, RenderContext {
  readonly selection: ClusterSelection;
  readonly values: FormValues & { readonly start: StartPolicy };
  readonly ocp: Pick<OcpClient, 'name' | 'manualExportInstructions' | 'notice'>;
  /** Before it was asked which of them the chosen OCP can take. */
  readonly loadedClusters: LoadedClusters;
  readonly times: SchedulePolicy;
  readonly requiredApprovals: number;
  readonly approverGroups: readonly string[];
  readonly targetOcpNames: readonly string[];
  /** What the chosen OCP needs; absent while it cannot take them, or does not answer. */
  readonly takeoverRequirements?: TakeoverRequirements | undefined;
  /** What was typed before, and was right. In memory only, and never the encryption key. */
  readonly enteredSecrets?: RequestSecrets | undefined;
  /** Why the chosen OCP cannot take them; a sentence. */
  readonly targetError?: string | undefined;
}

export function getFormTakeoverPrompts({
  takeoverRequirements,
  migrations,
  values,
  enteredSecrets = {},
}: FormModel): TakeoverPrompts | undefined {
  if (takeoverRequirements === undefined) return undefined;
  const clusters = migrations.flat().map(({ cluster }) => getClusterKey(cluster));
  const unlinked = takeoverRequirements.unlinked.filter((key) => clusters.includes(key));
  const linked = takeoverRequirements.proxied.filter((key) => clusters.includes(key));
  const proxied = values.connectionMode === 'proxy' ? [...linked, ...unlinked] : linked;
  return deriveTakeoverPrompts({ ...takeoverRequirements, clusters, proxied, unlinked }, enteredSecrets);
}

export interface FormField {
  readonly id: string;
  isVisible?(form: FormModel): boolean;
  render(form: FormModel): readonly KnownBlock[];
  parse?(state: ViewState, form: FormModel): FormValues;
  /** What is wrong with the field, as a sentence. `form` already has what `read` returned. */
  validate?(state: ViewState, form: FormModel): string | undefined;
}

/** `whyOf`: why a part stays; undefined if it can go. */
export function excludeMigrations<T extends LoadedClusters>(
  loaded: T,
  getExclusionReason: (migration: readonly ClusterFacts[]) => string | undefined,
): T {
  const listClusters = (migration: readonly ClusterFacts[]) => migration.map(({ cluster }) => cluster);
  const excluded = loaded.migrations.flatMap((migration) =>
    toExcludedClusters(listClusters(migration), getExclusionReason(migration)),
  );
  const migrations = loaded.migrations.filter((migration) => getExclusionReason(migration) === undefined);
  return { ...loaded, migrations, excluded: [...loaded.excluded, ...excluded] };
}

export function toFormValues(spec: RequestSpec, now: Date): FormValues {
  const { reason, approvers, start, keepClusterInfo, pauseAfterFirst = false, migrations, target } = spec;
  const retainedHosts = migrations
    .flat()
    .flatMap((clusterSpec) => clusterSpec.retainedHosts.map(({ address }) => address));
  const isFutureStart = start.kind === 'at' && new Date(start.at) > now;
  return {
    reason,
    approvers,
    retainedHosts,
    target: target ?? MANUAL_TAKEOVER,
    keepClusterInfo,
    pauseAfterFirst,
    ...(isFutureStart && { start }),
  };
}

/** `parts`: all of the request. */
function toPreflightPlan(
  migration: readonly ClusterFacts[],
  target?: string,
  migrations: FormModel['migrations'] = [migration],
): MigrationPlan {
  const listKeys = (members: readonly ClusterFacts[]) => members.map(({ cluster }) => getClusterKey(cluster));
  return { together: listKeys(migration), others: listKeys(migrations.flat()), target };
}

/** The rules that keep this part in its OCP now. */
export function listBlockers(migration: readonly ClusterFacts[], target?: string): Finding[] {
  const plan = toPreflightPlan(migration, target);
  return migration.flatMap((facts) =>
    runPreflight(facts, plan)
      .filter(({ level }) => level === 'blocker')
      .map((finding) => ({ ...finding, text: prefixClusterKey(migration, facts.cluster, finding.text) })),
  );
}

export function listFormHosts({ migrations }: FormModel): Host[] {
  return migrations.flat().flatMap(({ cluster }) => sortHosts(cluster));
}

/** Into another OCP only offline hosts stay. */
export function isHostRetained({ takeoverRequirements, values }: FormModel, host: Host): boolean {
  const isDeselected = values.retainedHosts?.includes(host.address) ?? isOffline(host);
  return isDeselected && (takeoverRequirements === undefined || isOffline(host));
}

/** Whether the others wait after the first one. By default only if there are many. */
export function hasCanary({ migrations, values }: FormModel): boolean {
  return (
    migrations.length > 1 &&
    (values.pauseAfterFirst ?? migrations.flat().length > MAX_CLUSTERS_WITHOUT_CANARY)
  );
}

export function toRequestSpec(form: FormModel): RequestSpec {
  const { userId, values, requiredApprovals, migrations, excluded, ocp } = form;
  const { reason = '', approvers = [], start, keepClusterInfo } = values;
  const { timezone, offPeak = [] } = form.times.calendar;
  const prompts = getFormTakeoverPrompts(form);
  const hostsToDelete = listFormHosts(form).filter((host) => !isHostRetained(form, host));
  const hostIds = hostsToDelete.map(({ id }) => id);
  return {
    requester: userId,
    reason,
    approvers,
    start,
    requiredApprovals,
    source: ocp.name,
    excluded: [...excluded],
    keepClusterInfo,
    ...(ocp.manualExportInstructions !== undefined && { exportedInConsole: true }),
    ...(hasCanary(form) && { pauseAfterFirst: true }),
    hours: { timezone, offPeak },
    migrations: migrations.map((migration) =>
      migration.map((facts) => {
        const clusterSpec = createClusterSpec(
          facts,
          hostIds,
          toPreflightPlan(migration, prompts?.ocp, migrations),
        );
        const isNewHost = ({ address }: Host) => prompts?.newHosts.includes(address);
        return facts.cluster.hosts.some(isNewHost) ? { ...clusterSpec, addsHosts: true } : clusterSpec;
      }),
    ),
    ...(prompts && { target: prompts.ocp, proxied: [...prompts.proxied] }),
  };
}

/** As if it were sent now. */
export function toPreviewRequest(form: FormModel): MigrationRequest {
  const spec = toRequestSpec(form);
  const at = form.now.toISOString();
  return foldRequest('', [{ type: 'requested', at, actor: spec.requester, spec }]);
}

/** The request that has one of the clusters, or brings another one of its name and number. */
export function findConflictingRequest(
  requests: readonly MigrationRequest[],
  migration: readonly ClusterFacts[],
  ocp: string,
) {
  const lockKeys = migration.map(({ cluster }) => toLockKey(cluster, ocp));
  return requests.find((request) => holdsAnyLock(request, lockKeys));
}
