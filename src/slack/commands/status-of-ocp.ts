/** `/moveout status hz`: can an OCP be switched off, and what must leave it first? */
import type { KnownBlock } from '@slack/types';
import { sortOut } from '../../request/all-that-can-go.ts';
import { type ClusterSummary, clusterKey, listedClusters } from '../../request/cluster.ts';
import { isOcpsOwn } from '../../request/cluster-record.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { canBeSwitchedOff, mayComeBack, type StillThere, stillThere } from '../../request/switch-off.ts';
import type { Ocp } from '../../run/ocp-port.ts';
import { COMMAND_MS, readListings } from '../../run/read-facts.ts';
import { type Bot, openRequestsOf } from '../bot.ts';
import { needBlocks } from '../card/need-buttons.ts';
import { allButton } from '../form/view.ts';
import { counted, lines, type Message, section } from '../words/elements.ts';
import { escapeText } from '../words/mrkdwn.ts';
import { ocpName } from '../words/names.ts';
import { aboutNow } from '../words/time.ts';
import { statusLines } from './request-lines.ts';

export async function answerSwitchOff(bot: Bot, ocp: Ocp): Promise<Message> {
  const [clusters, leftovers, listings] = await Promise.all([
    ocp.listClusters(),
    ocp.leftovers(),
    readListings(bot.world, COMMAND_MS),
  ]);
  const elsewhere = listedClusters(listings).filter((one) => one.ocp !== ocp.name);
  const records = bot.world.clusters.all();
  const left = stillThere(clusters, leftovers, [...elsewhere, ...records]);
  const about = aboutNow(bot.world);
  const away = about.checked.filter(({ kept, needs }) => mayComeBack(ocp.name, kept, needs));
  const open = (await openRequestsOf(bot)).filter(({ spec }) =>
    [spec.source, spec.target].includes(ocp.name),
  );
  const can = canBeSwitchedOff(left, { openRequests: open.length, away: away.length });
  const isUnsure = leftovers.arbitration === undefined;
  const isOwn = (one: ClusterSummary) => isOcpsOwn(records, one);
  const all = names(left.clusters.map(clusterKey));
  const answers = {
    yes: `Yes${isUnsure ? ', if it has no arbitration service' : ''}: no cluster or OBProxy is left in it.`,
    'one-cluster-left': left.clusters.some(isOwn)
      ? `Yes: only ${all} is left, which holds the data of ${ocpName(ocp.name)} itself.`
      : `Only ${all} is left. Yes, if it is the database of ${ocpName(ocp.name)} itself.`,
    no: 'Not yet. In this order:',
  };
  const text = `*Can ${ocpName(ocp.name)} be switched off?* ${answers[can]}`;
  const idle = left.idleHosts.flatMap(({ name, of }) => (of === undefined ? name : []));
  const behind = left.idleHosts.flatMap(({ name, of }) => (of ? `${name} (of ${clusterKey(of)})` : []));
  const more = [
    ...(can === 'no' ? [] : afterwards(ocpName(ocp.name))),
    isUnsure &&
      `⚠ ${ocpName(ocp.name)} does not tell its arbitration services. Look there: Arbitration Service.`,
    idle.length > 0 && `Not counted: ${counted(idle.length, 'host')} without a cluster: ${names(idle)}`,
    behind.length > 0 && `Not counted: hosts of clusters that it does not have: ${names(behind)}`,
  ].filter((text) => text !== false);
  const free = sortOut(left.clusters, open, records).free.flat();
  const steps =
    can === 'no'
      ? stepsOf(ocp, { ...left, clusters: left.clusters.filter((one) => !isOwn(one)) }, free.length)
      : [];
  const moves = lines(await statusLines(bot, open), { blocks: 5 });
  const blocks = [
    section(text),
    ...moves,
    ...steps,
    ...needBlocks(about, away),
    ...lines(more, { blocks: 2 }),
  ];
  return { text, blocks };
}

const names = (all: readonly string[]) => escapeText(enumerateNames(all), 500);

const afterwards = (ocp: string) => [
  'Did you move OBProxies out? Take them over in their new OCP: OBProxy > Take Over.',
  `Other programs may still use the address of ${ocp}, such as data pipelines or scripts. Moveout cannot see them. Stop ${ocp} for a day before you delete it.`,
];

/** `free`: how many clusters can go now. */
function stepsOf(
  { name: ocp }: Ocp,
  { proxies, arbitration, clusters, hidden }: StillThere,
  free: number,
): KnownBlock[] {
  const at = ocpName(ocp);
  const texts = [
    ...(hidden.length > 0
      ? [`Look at ${names(hidden)}: hosts carry it, and Moveout's user does not see it.\n${at}, Hosts`]
      : []),
    ...proxies.map(({ name, serves }) => {
      const together = serves.length > 0 ? ` It serves ${names(serves)}: move them in the same night.` : '';
      return `In a quiet hour, move the OBProxy ${names([name])} out.${together}\n${at}, OBProxy > ${names([name])} > More > Migrate Cluster`;
    }),
    ...arbitration.map(
      (address) =>
        `Move the arbitration service ${names([address])} into the new OCP, before the clusters that use it.\n${at}, Arbitration Service`,
    ),
  ].map((text, index) => `${index + 1}. ${text}`);
  const before = lines(texts, { blocks: 10 });
  if (clusters.length === 0) return before;
  const keys = clusters.map(clusterKey);
  const last = section(`${texts.length + 1}. Move ${counted(keys.length, 'cluster')}: ${names(keys)}`);
  return [...before, free === 0 ? last : { ...last, accessory: allButton(ocp, free) }];
}
