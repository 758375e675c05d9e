/** What people must still do after a move. The thread says it as soon as it is known, and again at the end. */
import { clusterKey } from '../../request/cluster.ts';
import { hostNameIn } from '../../request/move.ts';
import { proxiesOf } from '../../request/obproxies.ts';
import { hasMoved } from '../../request/part.ts';
import type { RequestPart } from '../../request/part-history.ts';
import type { MoveRequest } from '../../request/request.ts';
import { enumerateNames } from '../../request/sentence.ts';
import { escapeText, person, present } from './mrkdwn.ts';
import { ocpName, shortName } from './names.ts';
import { checkedOf, hadText, needsToMeet, withTenant } from './needs.ts';
import type { About } from './time.ts';

/** `needs`: what its clusters need, as it is said there. */
export function leftToDo(request: MoveRequest, about: About, needs = needsToMeet(request, about)): string[] {
  const { spec, migrations } = request;
  const [old, to] = [ocpName(spec.source), spec.target === undefined ? 'its new OCP' : ocpName(spec.target)];
  const gone = migrations.filter(hasMoved);
  const proxies = proxiesOf(gone.flatMap(({ clusterSpecs }) => clusterSpecs)) ?? [];
  const names = (all: readonly string[]) => escapeText(enumerateNames([...new Set(all)]), 400);
  // Once a cluster's hosts were checked, `keptHosts` tells whether an offline one is still there.
  const neverChosen = (part: RequestPart) =>
    part.clusterSpecs.flatMap((move) => {
      const isChecked = part.history.clustersWithDeletedHosts.includes(clusterKey(move));
      const hosts = move.retainedHosts.filter(({ deleteIfOnline }) => !(deleteIfOnline && isChecked));
      return hosts.map((host) => hostNameIn(part, host));
    });
  const listUnknownHosts = (part: RequestPart) =>
    part.clusterSpecs
      .flatMap(({ retainedHosts }) => retainedHosts.filter(({ isUseUnknown }) => isUseUnknown))
      .map((host) => hostNameIn(part, host));
  const kept = gone.flatMap((part) => [
    ...part.history.remainingHosts,
    ...(spec.target === undefined ? listUnknownHosts(part) : neverChosen(part)),
  ]);
  const hosts = new Set(kept).size === 1 ? 'that host' : 'these hosts';
  // After an override Moveout no longer reads the source's inventory.
  const isOverridden = gone.some(({ history }) =>
    history.decisions.some(({ action }) => action === 'take-over-anyway'),
  );
  const files = gone.flatMap(({ history }) => history.files);
  return present([
    ...needs,
    ...rememberedText(request, about),
    proxies.length > 0 &&
      `In a quiet hour, move the OBProxy ${names(proxies)} from ${old} into ${to}, too: that restarts it, which breaks connections.`,
    spec.target !== undefined &&
      files.length > 0 &&
      `${person(spec.requester)}: import ${names(files)} from your direct messages, with your key: ${to}, System Management > Credential Management > Import Credential.`,
    kept.length > 0 &&
      (spec.target === undefined
        ? `${old} still has ${names(kept)}. Delete ${hosts} there before another OCP takes the cluster over.`
        : `${old} ${isOverridden ? 'may still have' : 'still has'} ${names(kept)}. Do not delete ${hosts} there: ${to} could lose ${hosts}, too.`),
  ]);
}

/** Backup strategies that Moveout knows only from an earlier move, since the old OCP did not tell them. Their storage may have changed. */
function rememberedText(request: MoveRequest, about: About): string[] {
  const { spec } = request;
  const own = checkedOf(request, about).filter(({ needs }) => needs.length === 0);
  const those = own.flatMap(({ kept }) =>
    kept.strategies
      .filter(({ isFromEarlierMigration }) => isFromEarlierMigration)
      .map((one) => hadText(one, withTenant(shortName(spec, kept), one.tenant))),
  );
  return those.length === 0
    ? []
    : ['These backups run as before an earlier move. Is their storage still the right one?', ...those];
}

/** What people must press in the OCPs. This message is edited: the list gets shorter by itself. */
export function toDoText(request: MoveRequest, about: About): string | undefined {
  // For one cluster the last message says it.
  const toDo = request.migrations.length === 1 ? [] : needsToMeet(request, about);
  return toDo.length === 0 ? undefined : ['⚠ Left to do:', ...toDo.map((text) => `• ${text}`)].join('\n');
}
