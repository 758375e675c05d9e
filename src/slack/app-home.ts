/** Publishes the App Home tab. */
import type { App } from '@slack/bolt';
import type { HomeView } from '@slack/types';
import { hasApproved, type MigrationRequest } from '../domain/request/request.ts';
import { buildButton } from './blocks/builders.ts';
import type { SlackContext } from './context.ts';
import { encodeSelection } from './form/model.ts';
import { OPEN_FORM_ACTION_ID } from './form/view.ts';
import { loadListedRequests } from './request-list.ts';
import { createViewContext } from './request-view.ts';
import { checkViewAccess } from './users/view-access.ts';
import { NEW_REQUEST_LABEL, renderHome, renderRestrictedHome } from './views/app-home.ts';

const MAX_OPEN_REQUESTS = 30;
const MAX_RECENT_REQUESTS = 5;

/** Publishes a fresh Home tab whenever a user opens it. */
export function registerHomeListener(app: App, slack: SlackContext): void {
  app.event('app_home_opened', async ({ event: { tab, user } }) => {
    if (tab !== 'home') return;
    await slack.clients.interactive.views.publish({ user_id: user, view: await loadHome(slack, user) });
  });
}

async function loadHome(slack: SlackContext, userId: string): Promise<HomeView> {
  const { engine } = slack;
  const button = buildButton(NEW_REQUEST_LABEL, `${OPEN_FORM_ACTION_ID}.home`, encodeSelection(''), {
    style: 'primary',
  });
  const denial = await checkViewAccess(slack, userId);
  if (denial !== undefined) return renderRestrictedHome(denial, button);
  const open = await engine.loadOpenRequests();
  const ended = await engine.loadEndedRequests(100);
  const mayApprove = (await slack.users.checkRole(userId, 'approver')) === undefined;
  const isRequester = ({ spec }: MigrationRequest) => spec.requester === userId;
  const awaitsUser = (request: MigrationRequest) =>
    !request.isApproved && mayApprove && !isRequester(request) && !hasApproved(request, userId);
  const [approvable, openRequests, recentRequests] = await Promise.all([
    loadListedRequests(slack, open.filter(awaitsUser).slice(0, MAX_OPEN_REQUESTS)),
    loadListedRequests(slack, open.filter((request) => !awaitsUser(request)).slice(0, MAX_OPEN_REQUESTS)),
    loadListedRequests(slack, ended.filter(isRequester).slice(0, MAX_RECENT_REQUESTS)),
  ]);
  return renderHome(
    {
      ...createViewContext(slack),
      approvable,
      openRequests,
      recentRequests,
      ...engine.listFollowUps(),
    },
    button,
  );
}
