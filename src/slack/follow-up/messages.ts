/** What clusters need after a move, in words: for the card, the thread, lists and App Home. */

import { getClusterKey } from '../../domain/cluster/cluster.ts';
import { parseBackupScope } from '../../domain/follow-up/backup-scope.ts';
import type { TrackedCluster, TrackedStrategy } from '../../domain/follow-up/cluster-record.ts';
import type { FollowUp } from '../../domain/follow-up/follow-up.ts';
import type { Migration } from '../../domain/migration/history.ts';
import type { MigrationRequest } from '../../domain/request/request.ts';
import type { ClusterFollowUps } from '../../engine/follow-up/follow-up-checker.ts';
import { escapeText, formatMention } from '../blocks/mrkdwn.ts';
import {
  formatClusterKey,
  formatClusterName,
  formatOcpName,
  MAX_LISTED_NAMES,
  type NamingScope,
} from '../messages/names.ts';
import type { RenderContext } from '../messages/render-context.ts';
import { formatTime } from '../messages/time.ts';

type UrgentFollowUpKind = Exclude<FollowUp['kind'], 'first-backup'>;

/** A sentence for each kind of need, the most urgent one first. `names`: the clusters that have it; `place`: where to set up their backups. */
const FOLLOW_UP_TEXTS: Readonly<
  Record<UrgentFollowUpKind, (names: string, ocps: string, place: string) => string>
> = {
  unmanaged: (names) =>
    `No OCP watches ${names}: alarms and backups are off. Press Take Over in the new OCP.`,
  'managed-twice': (names, ocps) =>
    `${ocps} both list ${names}. Choose the one that keeps it. In the console of the other one press Migrate Cluster, never Delete.`,
  'handoff-task-failed': (names) => `${names}.`,
  'shared-host': (names, ocps) => `Two OCPs manage one host. Move out of ${ocps}, too: ${names}.`,
  'backups-off': (names, _, place) => `Backups are off: ${names}. Set them up: ${place}.`,
  'location-unknown': (names, ocps) => `It is not known whether an OCP watches ${names}. Look into ${ocps}.`,
  'backups-unknown': (names, _, place) =>
    `It is not known whether backups are on: ${names}. Look there: ${place}.`,
};

export type OpenFollowUp = ClusterFollowUps & { readonly followUp: FollowUp };

export function flattenFollowUps(all: readonly ClusterFollowUps[]): readonly OpenFollowUp[] {
  return all.flatMap((checked) => checked.followUps.map((need) => ({ ...checked, followUp: need })));
}

/** The clusters that this request has moved last. */
export function listRequestClusters(
  { id }: MigrationRequest,
  { checkedClusters: checked = [] }: RenderContext,
): readonly ClusterFollowUps[] {
  return checked.filter(({ cluster: kept }) => kept.request === id);
}

export function listOpenFollowUps(
  request: MigrationRequest,
  about: RenderContext,
  part?: Migration,
): readonly OpenFollowUp[] {
  const isMeant = ({ cluster: kept }: ClusterFollowUps) =>
    part === undefined || part.clusters.includes(getClusterKey(kept));
  return flattenFollowUps(listRequestClusters(request, about).filter(isMeant));
}

/** Names up to `most` clusters. */
function formatFollowUpKind(
  kind: UrgentFollowUpKind,
  all: readonly OpenFollowUp[],
  among: NamingScope,
  about: RenderContext,
  most: number,
): string[] {
  const own = all.filter(({ followUp: need }) => need.kind === kind);
  if (own.length === 0) return [];
  const hidden = own.length - most;
  const names = own.map(({ cluster: kept, followUp: need }) => {
    if (need.kind === 'handoff-task-failed') return formatHandOff(kept, formatClusterName(among, kept));
    if (need.kind === 'shared-host')
      return `${escapeText(need.neighbor)} (shares it with ${formatClusterName(among, kept)})`;
    const since = kind === 'unmanaged' && kept.leftAt ? ` (since ${formatTime(kept.leftAt, about)})` : '';
    return formatWithTenant(formatClusterName(among, kept), getFollowUpTenant(need)) + since;
  });
  const shown = formatFollowUpOcps(own);
  const shownNames = [...names.slice(0, most), ...(hidden > 0 ? [`${hidden} more`] : [])].join(', ');
  const [tenant, ...others] = own.map(({ followUp: need }) => getFollowUpTenant(need));
  const below =
    tenant && parseBackupScope(tenant).kind === 'tenant' && others.length === 0
      ? ` > ${escapeText(tenant, 80)}`
      : '';
  return [FOLLOW_UP_TEXTS[kind](shownNames, shown, `${shown}, Backup & Recovery${below}`)];
}

function formatFollowUpOcps(all: readonly OpenFollowUp[]): string {
  const ocps = all.flatMap(({ cluster: kept, ocp, followUp: need }) => {
    if (need.kind === 'shared-host') return kept.source;
    return need.kind === 'managed-twice' ? need.ocps : (ocp ?? []);
  });
  return [...new Set(ocps)].map(formatOcpName).join(' and ') || 'each OCP';
}

const filterFirstBackups = (all: readonly OpenFollowUp[]) =>
  all.filter(({ followUp: need }) => need.kind === 'first-backup');

/** What to press in the console, and a line for each tenant. */
export function formatFirstBackups(all: readonly OpenFollowUp[], among: NamingScope): string[] {
  const own = filterFirstBackups(all);
  if (own.length === 0) return [];
  const which = own.length === 1 ? 'this tenant' : `each of these ${own.length} tenants`;
  const press = `Backups run only after a first one. In ${formatFollowUpOcps(own)}, Backup & Recovery, press Back Up Now for ${which}:`;
  const names = own.map(
    ({ cluster: kept, followUp: need }) =>
      `◦ ${formatWithTenant(formatClusterName(among, kept), getFollowUpTenant(need))}`,
  );
  return [[press, ...names].join('\n')];
}

/** `Grace finishes the move of billing by hand: task 1001 in OCP hz has failed` */
function formatHandOff({ handoff, source }: TrackedCluster, name: string): string {
  const { by = '', task } = handoff ?? {};
  const why = task === undefined ? '' : `: task ${task} in ${formatOcpName(source)} has failed`;
  return `${formatMention(by)} finishes the move of ${name} by hand${why}`;
}

const URGENT_FOLLOW_UP_KINDS = Object.keys(FOLLOW_UP_TEXTS) as UrgentFollowUpKind[];

/** For the card: a line for each kind of need. */
export function formatFollowUpSummary(request: MigrationRequest, about: RenderContext): string[] {
  const lacks = listOpenFollowUps(request, about);
  const count = filterFirstBackups(lacks).length;
  const need = count === 1 ? 'tenant needs' : 'tenants need';
  return [
    ...URGENT_FOLLOW_UP_KINDS.flatMap((kind) =>
      formatFollowUpKind(kind, lacks, request.spec, about, MAX_LISTED_NAMES),
    ),
    ...(count === 0 ? [] : [`${count} ${need} a first backup: the thread says which.`]),
  ];
}

/** With every name, and with what the clusters had, to set it up again. */
export function formatFollowUpDetails(request: MigrationRequest, about: RenderContext): string[] {
  const { spec } = request;
  const lacks = listOpenFollowUps(request, about);
  const had = lacks.flatMap(({ cluster: kept, followUp: need }) => {
    const own = 'strategy' in need && need.kind !== 'first-backup' ? [need.strategy] : [];
    const lost = need.kind === 'unmanaged' ? kept.strategies : own;
    return lost.map((one) =>
      formatPreviousStrategy(one, formatWithTenant(formatClusterName(spec, kept), one.tenant)),
    );
  });
  const broken = URGENT_FOLLOW_UP_KINDS.flatMap((kind) =>
    formatFollowUpKind(kind, lacks, spec, about, lacks.length),
  );
  return [...broken, ...had, ...formatFirstBackups(lacks, spec)];
}

/** A line for each need but first backups. */
export function formatFollowUpRows(lacks: readonly OpenFollowUp[], among: NamingScope, about: RenderContext) {
  return lacks.flatMap((lack) => {
    const { kind } = lack.followUp;
    return kind === 'first-backup'
      ? []
      : { item: lack, text: formatFollowUpKind(kind, [lack], among, about, 1).join() };
  });
}

function getFollowUpTenant(need: FollowUp): string | undefined {
  return 'strategy' in need ? need.strategy.tenant : undefined;
}

/** `loyalty (tenant points)`, or `shop (every tenant)` if OCP does not tell the tenants one by one. */
export function formatWithTenant(name: string, tenant = ''): string {
  const { kind } = parseBackupScope(tenant);
  return kind === 'cluster'
    ? name
    : `${name} (${kind === 'tenant' ? 'tenant ' : ''}${escapeText(tenant, 80)})`;
}

/** `It had these backups: full on Tuesday, 02:15.`, and why an OCP did not take that. */
export function formatPreviousStrategy(
  { summary = 'what you wrote down', rejection = '' }: TrackedStrategy,
  who = 'It',
): string {
  return `${who} had these backups: ${escapeText(summary, 400)}. ${escapeText(rejection, 300)}`.trim();
}

export function formatManagedElsewhere(kept: TrackedCluster): string {
  const { ocp = '', by = '' } = kept.externalOcp ?? {};
  return `${formatClusterKey(kept)} is in ${escapeText(ocp, 100)}, says ${formatMention(by)}`;
}
