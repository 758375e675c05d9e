/** What the form Move Out Cluster is made of. It stays in memory until it is submitted. */

import type { KnownBlock } from '@slack/types';
import { z } from 'zod';
import { clusterKey, type Host, isOffline, sortedHosts } from '../../request/cluster.ts';
import type { LeftOut, Start, Terms } from '../../request/events.ts';
import { MAX_WITHOUT_PAUSE } from '../../request/first-cluster-alone.ts';
import { moveWith, staying } from '../../request/move.ts';
import { claimOn, holdsAnyOf } from '../../request/one-request-per-cluster.ts';
import { fold, type MoveRequest } from '../../request/request.ts';
import {
  checkRules,
  type Finding,
  namedIn,
  type OcpFacts,
  type Plan,
} from '../../request/what-blocks-or-warns.ts';
import type { Secrets } from '../../run/keep-and-delete-secrets.ts';
import type { Ocp } from '../../run/ocp-port.ts';
import { questionsFor, type TakeOver, type TakeOverQuestions } from '../../run/which-passwords-to-ask.ts';
import type { Times } from '../../run/world.ts';
import type { About } from '../words/time.ts';
import type { ViewState } from './view-state.ts';

const clusterTarget = z.object({
  ocp: z.string(),
  /** `name:obClusterId` of each, in the order in which they go: ids change when an OCP takes a cluster over again. Absent: all that can go. */
  clusters: z.array(z.string()).optional(),
  withStandbys: z.boolean().optional(),
});
export type ClusterTarget = Readonly<z.infer<typeof clusterTarget>>;
/** Clusters, or a name as a person typed it. If the name is empty, Moveout asks which cluster. */
export type Target = ClusterTarget | string;

export function targetValue(target: Target): string {
  return JSON.stringify(target);
}

export function parseTarget(value = '""'): Target {
  return z.union([clusterTarget, z.string()]).parse(JSON.parse(value));
}

/** What stands in the fields, but for keys and passwords. */
export interface Typed extends Partial<Pick<Terms, 'reason' | 'approvers' | 'start' | 'keepClusterInfo'>> {
  readonly pauseAfterFirst?: boolean;
  /** The OCP that takes the clusters over, or {@link MYSELF}. */
  readonly target?: string | undefined;
  /** How applications reach them, where it was asked. */
  readonly reached?: string | undefined;
  readonly retainedHosts?: readonly string[];
}

export interface Filling {
  readonly person: string;
  readonly target: Target;
  readonly typed?: Typed | undefined;
}

export const MYSELF = '-';

/** What was read of the clusters. */
export interface ReadClusters {
  /** In the order in which they go; a primary behind its standbys. */
  readonly migrations: readonly (readonly OcpFacts[])[];
  /** Chosen with them, and not able to go. */
  readonly excluded: readonly LeftOut[];
}

export interface Form extends Filling, ReadClusters, About {
  readonly target: ClusterTarget;
  readonly typed: Typed & { readonly start: Start };
  readonly ocp: Pick<Ocp, 'name' | 'exportInConsole' | 'notice'>;
  /** Before it was asked which of them the chosen OCP can take. */
  readonly read: ReadClusters;
  readonly times: Times;
  readonly approvals: number;
  readonly approverGroups: readonly string[];
  readonly newOcps: readonly string[];
  /** What the chosen OCP needs; absent while it cannot take them, or does not answer. */
  readonly questions?: TakeOver | undefined;
  /** What was typed before, and was right. In memory only, and never the encryption key. */
  readonly answers?: Secrets | undefined;
  /** Why the chosen OCP cannot take them; a sentence. */
  readonly refusal?: string | undefined;
}

export function questionsOf({
  questions,
  migrations,
  typed,
  answers = {},
}: Form): TakeOverQuestions | undefined {
  if (questions === undefined) return undefined;
  const clusters = migrations.flat().map(({ cluster }) => clusterKey(cluster));
  const unlinked = questions.unlinked.filter((key) => clusters.includes(key));
  const linked = questions.proxied.filter((key) => clusters.includes(key));
  const proxied = typed.reached === 'proxy' ? [...linked, ...unlinked] : linked;
  return questionsFor({ ...questions, clusters, proxied, unlinked }, answers);
}

export interface FormField {
  readonly id: string;
  isShown?(form: Form): boolean;
  blocks(form: Form): readonly KnownBlock[];
  read?(state: ViewState, form: Form): Typed;
  /** What is wrong with the field, as a sentence. `form` already has what `read` returned. */
  fault?(state: ViewState, form: Form): string | undefined;
}

/** `whyOf`: why a part stays; undefined if it can go. */
export function withoutParts<T extends ReadClusters>(
  from: T,
  whyOf: (part: readonly OcpFacts[]) => string | undefined,
): T {
  const clustersOf = (part: readonly OcpFacts[]) => part.map(({ cluster }) => cluster);
  const stay = from.migrations.flatMap((part) => staying(clustersOf(part), whyOf(part)));
  const migrations = from.migrations.filter((part) => whyOf(part) === undefined);
  return { ...from, migrations, excluded: [...from.excluded, ...stay] };
}

export function typedOf(spec: Terms, now: Date): Typed {
  const { reason, approvers, start, keepClusterInfo, pauseAfterFirst = false, migrations, target } = spec;
  const retainedHosts = migrations.flat().flatMap((move) => move.retainedHosts.map(({ address }) => address));
  const isAhead = start.kind === 'at' && new Date(start.at) > now;
  return {
    reason,
    approvers,
    retainedHosts,
    target: target ?? MYSELF,
    keepClusterInfo,
    pauseAfterFirst,
    ...(isAhead && { start }),
  };
}

/** `parts`: all of the request. */
function planOf(part: readonly OcpFacts[], target?: string, parts: Form['migrations'] = [part]): Plan {
  const keys = (all: readonly OcpFacts[]) => all.map(({ cluster }) => clusterKey(cluster));
  return { together: keys(part), others: keys(parts.flat()), target };
}

/** The rules that keep this part in its OCP now. */
export function blocksOf(part: readonly OcpFacts[], to?: string): Finding[] {
  const plan = planOf(part, to);
  return part.flatMap((facts) =>
    checkRules(facts, plan)
      .filter(({ level }) => level === 'blocker')
      .map((one) => ({ ...one, text: namedIn(part, facts.cluster, one.text) })),
  );
}

export function allHosts({ migrations }: Form): Host[] {
  return migrations.flat().flatMap(({ cluster }) => sortedHosts(cluster));
}

/** Into another OCP only offline hosts stay. */
export function isKept({ questions, typed }: Form, host: Host): boolean {
  const isLeftOut = typed.retainedHosts?.includes(host.address) ?? isOffline(host);
  return isLeftOut && (questions === undefined || isOffline(host));
}

/** Whether the others wait after the first one. By default only if there are many. */
export function isPausedAfterFirst({ migrations, typed }: Form): boolean {
  return migrations.length > 1 && (typed.pauseAfterFirst ?? migrations.flat().length > MAX_WITHOUT_PAUSE);
}

export function termsOf(form: Form): Terms {
  const { person: requester, typed, approvals: requiredApprovals, migrations, excluded, ocp } = form;
  const { reason = '', approvers = [], start, keepClusterInfo } = typed;
  const { timezone, offPeak = [] } = form.times.calendar;
  const questions = questionsOf(form);
  const leaving = allHosts(form).filter((host) => !isKept(form, host));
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
    ...(ocp.exportInConsole !== undefined && { exportedInConsole: true }),
    ...(isPausedAfterFirst(form) && { pauseAfterFirst: true }),
    hours: { timezone, offPeak },
    migrations: migrations.map((part) =>
      part.map((facts) => {
        const move = moveWith(facts, hostIds, planOf(part, questions?.ocp, migrations));
        const isNew = ({ address }: Host) => questions?.newHosts.includes(address);
        return facts.cluster.hosts.some(isNew) ? { ...move, addsHosts: true } : move;
      }),
    ),
    ...(questions && { target: questions.ocp, proxied: [...questions.proxied] }),
  };
}

/** As if it were sent now. */
export function requestOf(form: Form): MoveRequest {
  const spec = termsOf(form);
  const at = form.now.toISOString();
  return fold('', [{ type: 'requested', at, actor: spec.requester, spec }]);
}

/** The request that has one of the clusters, or brings another one of its name and number. */
export function openRequestFor(requests: readonly MoveRequest[], part: readonly OcpFacts[], ocp: string) {
  const claims = part.map(({ cluster }) => claimOn(cluster, ocp));
  return requests.find((request) => holdsAnyOf(request, claims));
}
