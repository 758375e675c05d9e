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
/** How many of everyone's latest ended requests are searched for the user's own. */
const MAX_SEARCHED_REQUESTS = 100;

export async function publishHome(slack: ListenerContext, userId: string): Promise<void> {
  await slack.clients.interactive.views.publish({ user_id: userId, view: await loadHome(slack, userId) });
}

/** Creates middleware that refreshes the Home tab after a user clicks in it, or submits a modal that it opened. */
export function createHomeRefresher(slack: ListenerContext): Middleware<AnyMiddlewareArgs> {
  // A submission does not say where its modal was opened. So this holds the users whose last click outside a modal
  // was in the Home tab.
  const usersInHome = new Set<string>();

  return async ({ body, context: { userId = '' }, next }) => {
    // A payload without a view is a command or a click on a message, unless it is an event.
    const viewType: unknown = 'view' in body ? body.view?.type : undefined;
    const isInHome = viewType === 'home';
    const isElsewhere = viewType === undefined && body.type !== 'event_callback';
    if (isInHome) usersInHome.add(userId);
    if (isElsewhere) usersInHome.delete(userId);

    // The listener runs first, so that the tab shows the result of the action.
    const shouldPublish = isInHome || (body.type === 'view_submission' && usersInHome.has(userId));
    await next();

    // The action has already been taken, so an error here must not make it look failed.
    if (shouldPublish) {
      await publishHome(slack, userId).catch((error: unknown) =>
        reportError(slack, 'home update', error, { user: userId }),
      );
    }
  };
}

/** Builds a user's Home tab: the overview, the requests that await their approval, and their own recent ones. */
async function loadHome(slack: ListenerContext, userId: string): Promise<HomeView> {
  const { engine } = slack;
  const button = buildButton(NEW_REQUEST_LABEL, `${OPEN_FORM_ACTION_ID}.home`, encodeSelection(''), {
    style: 'primary',
  });

  const denial = await checkViewAccess(slack, userId);
  if (denial !== undefined) return renderRestrictedHome(denial, button);

  const open = await engine.loadOpenRequests();
  const ended = await engine.loadEndedRequests(MAX_SEARCHED_REQUESTS);
  const overview = await loadOverview(slack);

  // Nobody can approve their own request, or the same request twice.
  const mayApprove = (await slack.users.checkRole(userId, 'approver')) === undefined;
  const isRequester = ({ spec }: MigrationRequest) => spec.requester === userId;
  const awaitsUser = (request: MigrationRequest) =>
    !request.isApproved && mayApprove && !isRequester(request) && !hasApproved(request, userId);
  const approvableIds = open.filter(awaitsUser).map(({ id }) => id);

  const recentRequests = await loadListedRequests(
    slack,
    ended.filter(isRequester).slice(0, MAX_RECENT_REQUESTS),
  );
  const hasSkippedRecords = engine.hasSkippedRecords();
  return renderHome({ ...overview, approvableIds, recentRequests, hasSkippedRecords }, button);
}
