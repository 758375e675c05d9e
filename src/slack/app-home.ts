/** The App Home: what waits for you, what runs, your requests. People approve on the card alone. */
import type { App } from '@slack/bolt';
import type { KnownBlock } from '@slack/types';
import type { MigrationRequest } from '../domain/request/request.ts';
import { hasApproved } from '../domain/request/request.ts';
import { buildButton, buildButtonRow, buildSection, buildSections } from './blocks/builders.ts';
import { loadOpenRequests, type SlackContext } from './context.ts';
import { renderFollowUps } from './follow-up/listeners.ts';
import { encodeSelection } from './form/model.ts';
import { OPEN_FORM_ACTION_ID } from './form/view.ts';
import { createRenderContext } from './messages/render-context.ts';
import { formatRequestLine } from './messages/request-line.ts';
import { checkViewAccess } from './users/view-access.ts';

export function registerHomeListener(app: App, bot: SlackContext): void {
  app.event('app_home_opened', async ({ event: { tab, user } }) => {
    if (tab !== 'home') return;
    const blocks = await renderHome(bot, user);
    await bot.clients.interactive.views.publish({ user_id: user, view: { type: 'home', blocks } });
  });
}

async function renderHome(bot: SlackContext, person: string): Promise<KnownBlock[]> {
  const { requestStore: store, users: people } = bot.engine;
  const first = buildButtonRow([
    buildButton('Move Out a Cluster', `${OPEN_FORM_ACTION_ID}.home`, encodeSelection(''), {
      style: 'primary',
    }),
  ]);
  const because = await checkViewAccess(bot, person);
  if (because !== undefined) return [...first, buildSection(because)];
  const open = await loadOpenRequests(bot);
  const mayApprove = (await people.checkRole(person, 'approver')) === undefined;
  const isOwn = ({ spec }: MigrationRequest) => spec.requester === person;
  const waitsForMe = (request: MigrationRequest) =>
    !request.isApproved && mayApprove && !isOwn(request) && !hasApproved(request, person);
  const others = open.filter((request) => !waitsForMe(request));
  const ended = (await store.listEnded(100)).map(({ request }) => request);
  return [
    ...first,
    ...renderFollowUps(createRenderContext(bot.engine)),
    ...(await renderRequestSection(bot, 'Waits for you', open.filter(waitsForMe))),
    ...(await renderRequestSection(bot, 'Open', others)),
    ...(await renderRequestSection(bot, 'Your last requests', ended.filter(isOwn).slice(0, 5))),
  ];
}

async function renderRequestSection(
  bot: SlackContext,
  title: string,
  requests: readonly MigrationRequest[],
): Promise<KnownBlock[]> {
  if (requests.length === 0) return [];
  const texts = await Promise.all(requests.slice(0, 30).map((request) => formatRequestLine(bot, request)));
  return buildSections([`*${title}*`, ...texts], { maxBlocks: 5 });
}
