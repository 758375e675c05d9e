import { parseView } from '../block-kit/block-parser.ts';
import { SlackApiError, type WebApiResult } from '../errors.ts';
import { filterObjects } from '../shared/json.ts';
import { buildStateValues } from '../shared/state-values.ts';
import { toApiView } from './api-objects.ts';
import { defineBotMethod, type WebApiCall, type WebApiMethods } from './call.ts';

function openView({ workspace, args }: WebApiCall): WebApiResult {
  const body = parseView(args.getJson('view'), 'modal');
  if (body instanceof SlackApiError) return body;
  const userId = workspace.triggers.use(args.getString('trigger_id') ?? '');
  if (userId instanceof SlackApiError) return userId;
  const view = workspace.views.open(userId, body, buildStateValues(filterObjects(body.blocks)));
  return { view: toApiView(workspace, view) };
}

function updateView({ workspace, args }: WebApiCall): WebApiResult {
  const view = workspace.views.find(args.getString('view_id') ?? '');
  if (!view) return new SlackApiError('not_found');
  const body = parseView(args.getJson('view'), view.body.type === 'home' ? 'home' : 'modal');
  if (body instanceof SlackApiError) return body;
  const hash = args.getString('hash');
  if (hash && hash !== view.hash) return new SlackApiError('hash_conflict');
  const state = buildStateValues(filterObjects(body.blocks), view.state);
  return { view: toApiView(workspace, workspace.views.update(view, body, state)) };
}

function publishView({ workspace, args }: WebApiCall): WebApiResult {
  if (!workspace.manifest.homeTab) return new SlackApiError('not_enabled');
  const userId = args.getString('user_id') ?? '';
  if (!workspace.users.has(userId)) return new SlackApiError('user_not_found');
  const body = parseView(args.getJson('view'), 'home');
  if (body instanceof SlackApiError) return body;
  const home = workspace.views.findByUser(userId, 'home');
  const hash = args.getString('hash');
  if (hash && hash !== home?.hash) return new SlackApiError('hash_conflict');
  const state = buildStateValues(filterObjects(body.blocks), home?.state ?? {});
  const view = home ? workspace.views.update(home, body, state) : workspace.views.open(userId, body, state);
  return { view: toApiView(workspace, view) };
}

export const viewMethods: WebApiMethods = {
  'views.open': defineBotMethod([], openView),
  'views.update': defineBotMethod([], updateView),
  'views.publish': defineBotMethod([], publishView),
};
