/** A request in a list: one line with the link to its card. */
import { canMean } from '../../request/cluster.ts';
import type { MoveRequest } from '../../request/request.ts';
import type { Bot } from '../bot.ts';
import { describe } from '../words/card-text.ts';
import { link } from '../words/elements.ts';
import { markOf, placeText } from '../words/how-it-ended.ts';
import { person } from '../words/mrkdwn.ts';
import { partName } from '../words/names.ts';
import { aboutNow, dayText } from '../words/time.ts';

/** One line about a request: its state, and a link to its card. With `cluster`: the end of that cluster's move, if it has ended. */
export async function lineAbout(bot: Bot, request: MoveRequest, cluster?: string) {
  const { spec, id, endedAt, migrations } = request;
  const about = aboutNow(bot.world);
  const { mark, headline } = describe(request, about);
  const own = migrations.find(
    ({ outcome, clusterSpecs }) =>
      outcome !== undefined && cluster && clusterSpecs.some((move) => canMean(cluster, move)),
  );
  const text =
    own &&
    `${markOf(request, own, about)} ${partName(spec, own.clusterSpecs)} ${placeText(request, own, about)}`;
  return [
    (text ?? `${mark} ${headline}`).replace(/\.$/, ''),
    `asked by ${person(spec.requester)}`,
    ...(endedAt === undefined ? [] : [dayText(endedAt, about)]),
    link(await bot.cardLink(id), id),
  ].join(' · ');
}

/** The lines of the card for what runs or has stopped, and a line each for what waits. */
export async function statusLines(bot: Bot, open: readonly MoveRequest[]): Promise<string[]> {
  // Without the needs: `answerStatus` shows them separately, with their buttons.
  const about = { ...aboutNow(bot.world), checked: [] };
  const texts = open.map(async (request) => {
    const { lines: why, more } = describe(request, about);
    return [await lineAbout(bot, request), ...(request.isApproved ? [...why, ...more] : [])];
  });
  return (await Promise.all(texts)).flat();
}
