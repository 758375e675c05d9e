/** Publishes the App Home tab. */

import type { AnyMiddlewareArgs, Middleware } from '@slack/bolt';
import type { HomeView } from '@slack/types';
import { hasApproved, type MigrationRequest } from '../../domain/request/request.ts';
import { reportError } from '../client/error-reporter.ts';
import type { ListenerContext } from '../context.ts';
import { encodeSelection } from '../form/model.ts';
import { OPEN_FORM_ACTION_ID } from '../form/view.ts';
import { loadListedRequests } from '../listed-requests.ts';
import { buildButton } from '../text/blocks.ts';
import { checkViewAccess } from '../view-access.ts';
import { NEW_REQUEST_LABEL, renderHome, renderRestrictedHome } from '../views/commands/app-home.ts';
import { loadOverview } from './overview.ts';

const MAX_RECENT_REQUESTS = 5;

export async function publishHome(slack: ListenerContext, userId: string): Promise<void> {
  await slack.clients.interactive.views.publish({ user_id: userId, view: await loadHome(slack, userId) });
}

/** Creates middleware that refreshes the Home tab after a user clicks in it, or submits a modal that it opened. */
export function createHomeRefresher(slack: ListenerContext): Middleware<AnyMiddlewareArgs> {
  // A submission does not say where its modal was opened, so this tracks who has not acted elsewhere since a click here.
  const usersInHome = new Set<string>();
  return async ({ body, context: { userId = '' }, next }) => {
    const viewType: unknown = 'view' in body ? body.view?.type : undefined;
    if (viewType === 'home') usersInHome.add(userId);
    if (viewType === undefined && body.type !== 'event_callback') usersInHome.delete(userId);
    const shouldPublish = viewType === 'home' || (body.type === 'view_submission' && usersInHome.has(userId));
    await next();
    // The action has already been taken, so an error here must not make it look failed.
    if (shouldPublish) {
      await publishHome(slack, userId).catch((error: unknown) =>
        reportError(slack, 'home update', error, { user: userId }),
      );
    }
  };
}

async function loadHome(slack: ListenerContext, userId: string): Promise<HomeView> {
  const { engine } = slack;
  const button = buildButton(NEW_REQUEST_LABEL, `${OPEN_FORM_ACTION_ID}.home`, encodeSelection(''), {
    style: 'primary',
  });
  const denial = await checkViewAccess(slack, userId);
  if (denial !== undefined) return renderRestrictedHome(denial, button);

  const open = await engine.loadOpenRequests();
  const ended = await engine.loadEndedRequests(100);
  const overview = await loadOverview(slack);
  const mayApprove = (await slack.users.checkRole(userId, 'approver')) === undefined;
  const isRequester = ({ spec }: MigrationRequest) => spec.requester === userId;
  const awaitsUser = (request: MigrationRequest) =>
    !request.isApproved && mayApprove && !isRequester(request) && !hasApproved(request, userId);

  return renderHome(
    {
      ...overview,
      approvableIds: open.filter(awaitsUser).map(({ id }) => id),
      recentRequests: await loadListedRequests(
        slack,
        ended.filter(isRequester).slice(0, MAX_RECENT_REQUESTS),
      ),
      hasSkippedRecords: engine.hasSkippedRecords(),
    },
    button,
  );
}
