/** The App Home tab: follow-ups, requests that await the user's approval, and other requests. */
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

/** Publishes a fresh Home tab whenever a user opens it. Approving is possible only on the card. */
export function registerHomeListener(app: App, slack: SlackContext): void {
  app.event('app_home_opened', async ({ event: { tab, user } }) => {
    if (tab !== 'home') return;
    const blocks = await renderHome(slack, user);
    await slack.clients.interactive.views.publish({ user_id: user, view: { type: 'home', blocks } });
  });
}

async function renderHome(slack: SlackContext, userId: string): Promise<KnownBlock[]> {
  const { requestStore, users } = slack.engine;
  const newRequestButton = buildButtonRow([
    buildButton('Move Out a Cluster', `${OPEN_FORM_ACTION_ID}.home`, encodeSelection(''), {
      style: 'primary',
    }),
  ]);
  const denial = await checkViewAccess(slack, userId);
  if (denial !== undefined) return [...newRequestButton, buildSection(denial)];
  const openRequests = await loadOpenRequests(slack);
  const mayApprove = (await users.checkRole(userId, 'approver')) === undefined;
  const isRequester = ({ spec }: MigrationRequest) => spec.requester === userId;
  const awaitsUser = (request: MigrationRequest) =>
    !request.isApproved && mayApprove && !isRequester(request) && !hasApproved(request, userId);
  const otherRequests = openRequests.filter((request) => !awaitsUser(request));
  const endedRequests = (await requestStore.listEnded(100)).map(({ request }) => request);
  return [
    ...newRequestButton,
    ...renderFollowUps(createRenderContext(slack.engine)),
    ...(await renderRequestSection(slack, 'Waits for you', openRequests.filter(awaitsUser))),
    ...(await renderRequestSection(slack, 'Open', otherRequests)),
    ...(await renderRequestSection(
      slack,
      'Your last requests',
      endedRequests.filter(isRequester).slice(0, 5),
    )),
  ];
}

async function renderRequestSection(
  slack: SlackContext,
  title: string,
  requests: readonly MigrationRequest[],
): Promise<KnownBlock[]> {
  if (requests.length === 0) return [];
  const lines = await Promise.all(requests.slice(0, 30).map((request) => formatRequestLine(slack, request)));
  return buildSections([`*${title}*`, ...lines], { maxBlocks: 5 });
}
