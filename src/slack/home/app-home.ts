/** The App Home: what waits for you, what runs, your requests. People approve on the card alone. */
import type { App } from '@slack/bolt';
import type { KnownBlock } from '@slack/types';
import type { MoveRequest } from '../../request/request.ts';
import { hasApproved } from '../../request/vote.ts';
import { type Bot, openRequestsOf } from '../bot.ts';
import { needBlocks } from '../card/need-buttons.ts';
import { lineAbout } from '../commands/request-lines.ts';
import { targetValue } from '../form/form.ts';
import { OPEN } from '../form/view.ts';
import { whyNotView } from '../people/who-may-view.ts';
import { button, buttonRow, lines, section } from '../words/elements.ts';
import { aboutNow } from '../words/time.ts';

export function registerHome(app: App, bot: Bot): void {
  app.event('app_home_opened', async ({ event: { tab, user } }) => {
    if (tab !== 'home') return;
    const blocks = await homeBlocks(bot, user);
    await bot.clients.interactive.views.publish({ user_id: user, view: { type: 'home', blocks } });
  });
}

async function homeBlocks(bot: Bot, person: string): Promise<KnownBlock[]> {
  const { store, people } = bot.world;
  const first = buttonRow([
    button('Move Out a Cluster', `${OPEN}.home`, targetValue(''), { style: 'primary' }),
  ]);
  const because = await whyNotView(bot, person);
  if (because !== undefined) return [...first, section(because)];
  const open = await openRequestsOf(bot);
  const mayApprove = (await people.whyNot(person, 'approver')) === undefined;
  const isOwn = ({ spec }: MoveRequest) => spec.requester === person;
  const waitsForMe = (request: MoveRequest) =>
    !request.isApproved && mayApprove && !isOwn(request) && !hasApproved(request, person);
  const others = open.filter((request) => !waitsForMe(request));
  const ended = (await store.ended(100)).map(({ request }) => request);
  return [
    ...first,
    ...needBlocks(aboutNow(bot.world)),
    ...(await part(bot, 'Waits for you', open.filter(waitsForMe))),
    ...(await part(bot, 'Open', others)),
    ...(await part(bot, 'Your last requests', ended.filter(isOwn).slice(0, 5))),
  ];
}

async function part(bot: Bot, title: string, requests: readonly MoveRequest[]): Promise<KnownBlock[]> {
  if (requests.length === 0) return [];
  const texts = await Promise.all(requests.slice(0, 30).map((request) => lineAbout(bot, request)));
  return lines([`*${title}*`, ...texts], { blocks: 5 });
}
