/** What clusters need after a move, in words: for the card, the thread, lists and App Home. */
import { parseBackupScope } from '../../request/backup-scope.ts';
import { clusterKey } from '../../request/cluster.ts';
import type { KeptCluster, KeptStrategy } from '../../request/cluster-record.ts';
import type { Need } from '../../request/needs.ts';
import type { RequestPart } from '../../request/part-history.ts';
import type { MoveRequest } from '../../request/request.ts';
import type { CheckedCluster } from '../../run/check-needs.ts';
import { escapeText, person } from './mrkdwn.ts';
import { type Among, clusterCode, MAX_NAMES, ocpName, shortName } from './names.ts';
import { type About, hourText } from './time.ts';

type Broken = Exclude<Need['kind'], 'first-backup'>;

/** A sentence for each kind of need, the most urgent one first. `names`: the clusters that have it; `place`: where to set up their backups. */
const SAYS: Readonly<Record<Broken, (names: string, ocps: string, place: string) => string>> = {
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

export type Lack = CheckedCluster & { readonly need: Need };

export function lacksOf(all: readonly CheckedCluster[]): readonly Lack[] {
  return all.flatMap((checked) => checked.needs.map((need) => ({ ...checked, need })));
}

/** The clusters that this request has moved last. */
export function checkedOf({ id }: MoveRequest, { checked = [] }: About): readonly CheckedCluster[] {
  return checked.filter(({ kept }) => kept.request === id);
}

export function openNeeds(request: MoveRequest, about: About, part?: RequestPart): readonly Lack[] {
  const isMeant = ({ kept }: CheckedCluster) =>
    part === undefined || part.clusters.includes(clusterKey(kept));
  return lacksOf(checkedOf(request, about).filter(isMeant));
}

/** Names up to `most` clusters. */
function needText(kind: Broken, all: readonly Lack[], among: Among, about: About, most: number): string[] {
  const own = all.filter(({ need }) => need.kind === kind);
  if (own.length === 0) return [];
  const hidden = own.length - most;
  const names = own.map(({ kept, need }) => {
    if (need.kind === 'handoff-task-failed') return byHandText(kept, shortName(among, kept));
    if (need.kind === 'shared-host')
      return `${escapeText(need.neighbor)} (shares it with ${shortName(among, kept)})`;
    const since = kind === 'unmanaged' && kept.leftAt ? ` (since ${hourText(kept.leftAt, about)})` : '';
    return withTenant(shortName(among, kept), tenantWith(need)) + since;
  });
  const shown = ocpsOf(own);
  const shownNames = [...names.slice(0, most), ...(hidden > 0 ? [`${hidden} more`] : [])].join(', ');
  const [tenant, ...others] = own.map(({ need }) => tenantWith(need));
  const below =
    tenant && parseBackupScope(tenant).kind === 'tenant' && others.length === 0
      ? ` > ${escapeText(tenant, 80)}`
      : '';
  return [SAYS[kind](shownNames, shown, `${shown}, Backup & Recovery${below}`)];
}

function ocpsOf(all: readonly Lack[]): string {
  const ocps = all.flatMap(({ kept, ocp, need }) => {
    if (need.kind === 'shared-host') return kept.source;
    return need.kind === 'managed-twice' ? need.ocps : (ocp ?? []);
  });
  return [...new Set(ocps)].map(ocpName).join(' and ') || 'each OCP';
}

const firstBackups = (all: readonly Lack[]) => all.filter(({ need }) => need.kind === 'first-backup');

/** What to press in the console, and a line for each tenant. */
export function firstBackupText(all: readonly Lack[], among: Among): string[] {
  const own = firstBackups(all);
  if (own.length === 0) return [];
  const which = own.length === 1 ? 'this tenant' : `each of these ${own.length} tenants`;
  const press = `Backups run only after a first one. In ${ocpsOf(own)}, Backup & Recovery, press Back Up Now for ${which}:`;
  const names = own.map(({ kept, need }) => `◦ ${withTenant(shortName(among, kept), tenantWith(need))}`);
  return [[press, ...names].join('\n')];
}

/** `Grace finishes the move of billing by hand: task 1001 in OCP hz has failed` */
function byHandText({ handoff, source }: KeptCluster, name: string): string {
  const { by = '', task } = handoff ?? {};
  const why = task === undefined ? '' : `: task ${task} in ${ocpName(source)} has failed`;
  return `${person(by)} finishes the move of ${name} by hand${why}`;
}

const KINDS = Object.keys(SAYS) as Broken[];

/** For the card: a line for each kind of need. */
export function sharedNeeds(request: MoveRequest, about: About): string[] {
  const lacks = openNeeds(request, about);
  const count = firstBackups(lacks).length;
  const need = count === 1 ? 'tenant needs' : 'tenants need';
  return [
    ...KINDS.flatMap((kind) => needText(kind, lacks, request.spec, about, MAX_NAMES)),
    ...(count === 0 ? [] : [`${count} ${need} a first backup: the thread says which.`]),
  ];
}

/** With every name, and with what the clusters had, to set it up again. */
export function needsToMeet(request: MoveRequest, about: About): string[] {
  const { spec } = request;
  const lacks = openNeeds(request, about);
  const had = lacks.flatMap(({ kept, need }) => {
    const own = 'strategy' in need && need.kind !== 'first-backup' ? [need.strategy] : [];
    const lost = need.kind === 'unmanaged' ? kept.strategies : own;
    return lost.map((one) => hadText(one, withTenant(shortName(spec, kept), one.tenant)));
  });
  const broken = KINDS.flatMap((kind) => needText(kind, lacks, spec, about, lacks.length));
  return [...broken, ...had, ...firstBackupText(lacks, spec)];
}

/** A line for each need but first backups. */
export function needRows(lacks: readonly Lack[], among: Among, about: About) {
  return lacks.flatMap((lack) => {
    const { kind } = lack.need;
    return kind === 'first-backup' ? [] : { lack, text: needText(kind, [lack], among, about, 1).join() };
  });
}

function tenantWith(need: Need): string | undefined {
  return 'strategy' in need ? need.strategy.tenant : undefined;
}

/** `loyalty (tenant points)`, or `shop (every tenant)` if OCP does not tell the tenants one by one. */
export function withTenant(name: string, tenant = ''): string {
  const { kind } = parseBackupScope(tenant);
  return kind === 'cluster'
    ? name
    : `${name} (${kind === 'tenant' ? 'tenant ' : ''}${escapeText(tenant, 80)})`;
}

/** `It had these backups: full on Tuesday, 02:15.`, and why an OCP did not take that. */
export function hadText(
  { summary = 'what you wrote down', rejection = '' }: KeptStrategy,
  who = 'It',
): string {
  return `${who} had these backups: ${escapeText(summary, 400)}. ${escapeText(rejection, 300)}`.trim();
}

export function elsewhereText(kept: KeptCluster): string {
  const { ocp = '', by = '' } = kept.externalOcp ?? {};
  return `${clusterCode(kept)} is in ${escapeText(ocp, 100)}, says ${person(by)}`;
}
