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

export function encodeSelection(target: FormSelection): string {
  return JSON.stringify(target);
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
  takeoverRequirements: questions,
  migrations,
  values: typed,
  enteredSecrets: answers = {},
}: FormModel): TakeoverPrompts | undefined {
  if (questions === undefined) return undefined;
  const clusters = migrations.flat().map(({ cluster }) => getClusterKey(cluster));
  const unlinked = questions.unlinked.filter((key) => clusters.includes(key));
  const linked = questions.proxied.filter((key) => clusters.includes(key));
  const proxied = typed.connectionMode === 'proxy' ? [...linked, ...unlinked] : linked;
  return deriveTakeoverPrompts({ ...questions, clusters, proxied, unlinked }, answers);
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
  from: T,
  whyOf: (part: readonly ClusterFacts[]) => string | undefined,
): T {
  const clustersOf = (part: readonly ClusterFacts[]) => part.map(({ cluster }) => cluster);
  const stay = from.migrations.flatMap((part) => toExcludedClusters(clustersOf(part), whyOf(part)));
  const migrations = from.migrations.filter((part) => whyOf(part) === undefined);
  return { ...from, migrations, excluded: [...from.excluded, ...stay] };
}

export function toFormValues(spec: RequestSpec, now: Date): FormValues {
  const { reason, approvers, start, keepClusterInfo, pauseAfterFirst = false, migrations, target } = spec;
  const retainedHosts = migrations.flat().flatMap((move) => move.retainedHosts.map(({ address }) => address));
  const isAhead = start.kind === 'at' && new Date(start.at) > now;
  return {
    reason,
    approvers,
    retainedHosts,
    target: target ?? MANUAL_TAKEOVER,
    keepClusterInfo,
    pauseAfterFirst,
    ...(isAhead && { start }),
  };
}

/** `parts`: all of the request. */
function toPreflightPlan(
  part: readonly ClusterFacts[],
  target?: string,
  parts: FormModel['migrations'] = [part],
): MigrationPlan {
  const keys = (all: readonly ClusterFacts[]) => all.map(({ cluster }) => getClusterKey(cluster));
  return { together: keys(part), others: keys(parts.flat()), target };
}

/** The rules that keep this part in its OCP now. */
export function listBlockers(part: readonly ClusterFacts[], to?: string): Finding[] {
  const plan = toPreflightPlan(part, to);
  return part.flatMap((facts) =>
    runPreflight(facts, plan)
      .filter(({ level }) => level === 'blocker')
      .map((one) => ({ ...one, text: prefixClusterKey(part, facts.cluster, one.text) })),
  );
}

export function listFormHosts({ migrations }: FormModel): Host[] {
  return migrations.flat().flatMap(({ cluster }) => sortHosts(cluster));
}

/** Into another OCP only offline hosts stay. */
export function isHostRetained(
  { takeoverRequirements: questions, values: typed }: FormModel,
  host: Host,
): boolean {
  const isLeftOut = typed.retainedHosts?.includes(host.address) ?? isOffline(host);
  return isLeftOut && (questions === undefined || isOffline(host));
}

/** Whether the others wait after the first one. By default only if there are many. */
export function hasCanary({ migrations, values: typed }: FormModel): boolean {
  return (
    migrations.length > 1 && (typed.pauseAfterFirst ?? migrations.flat().length > MAX_CLUSTERS_WITHOUT_CANARY)
  );
}

export function toRequestSpec(form: FormModel): RequestSpec {
  const { userId: requester, values: typed, requiredApprovals, migrations, excluded, ocp } = form;
  const { reason = '', approvers = [], start, keepClusterInfo } = typed;
  const { timezone, offPeak = [] } = form.times.calendar;
  const questions = getFormTakeoverPrompts(form);
  const leaving = listFormHosts(form).filter((host) => !isHostRetained(form, host));
  const hostIds = leaving.map(({ id }) => id);
  return {
    requester,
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
    migrations: migrations.map((part) =>
      part.map((facts) => {
        const move = createClusterSpec(facts, hostIds, toPreflightPlan(part, questions?.ocp, migrations));
        const isNew = ({ address }: Host) => questions?.newHosts.includes(address);
        return facts.cluster.hosts.some(isNew) ? { ...move, addsHosts: true } : move;
      }),
    ),
    ...(questions && { target: questions.ocp, proxied: [...questions.proxied] }),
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
  part: readonly ClusterFacts[],
  ocp: string,
) {
  const claims = part.map(({ cluster }) => toLockKey(cluster, ocp));
  return requests.find((request) => holdsAnyLock(request, claims));
}
