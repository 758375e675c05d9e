/** The diagnostic checks of the Slack setup. They only read, and open no Socket Mode connection. */
import type { WebClient } from '@slack/web-api';
import type { Config } from '../config/config.ts';
import { type Allowlist, splitUsersAndGroups } from '../domain/actions/permissions.ts';
import { type CheckOutcome, type CheckResult, type DiagnosticCheck, runChecks } from '../lib/diagnostics.ts';
import { formatError } from '../lib/errors.ts';
import { CheckFailedError } from '../ports/errors.ts';
import type { Logger } from '../ports/runtime.ts';
import { getPlatformErrorCode, wrapSlackError } from '../slack/client/errors.ts';
import { formatSetupAdvice, isChannelHidden, type TokenSetting } from '../slack/client/setup-advice.ts';
import {
  fetchChannelMembers,
  fetchGroupMembers,
  fetchGroupWorkspace,
} from '../slack/client/user-directory.ts';
import { toBotIdentity } from '../slack/client/web-client.ts';

export interface SlackCheckOptions {
  /** A client with the bot token. */
  readonly client: WebClient;
  /** A client with the app token. The SDK sends a per-call token in the body too, which Slack may reject. */
  readonly appClient: WebClient;
  readonly channel: string;
  readonly config: Pick<Config, 'admins' | 'approvers' | 'requesters'>;
}

const READ_SCOPES = ['users:read', 'usergroups:read', 'channels:read', 'groups:read'];
/** The OAuth scopes that the bot token needs. They must match `manifest.yml`. */
export const REQUIRED_SCOPES = ['chat:write', 'commands', ...READ_SCOPES, 'im:write', 'files:write'];

const PASSED: CheckOutcome = { kind: 'passed' };

/**
 * Creates the checks of the tokens, the scopes, the channel, the user groups and the users.
 *
 * @param occasion Startup omits the users, because each of them takes a call to Slack.
 */
export function createSlackChecks(
  options: SlackCheckOptions,
  occasion: 'doctor' | 'startup' = 'doctor',
): DiagnosticCheck[] {
  const { client, appClient, config } = options;

  // If the bot token is rejected, all other checks are skipped, so that this one cause is reported only once.
  const botTokenCheck = createCheck('Slack bot token', () => client.auth.test().then(() => PASSED));
  const requireBotToken = (check: DiagnosticCheck) => ({ ...check, requires: [botTokenCheck] });
  const scopeCheck = requireBotToken(createCheck('Slack permissions', () => checkScopes(client)));
  const appTokenCheck = requireBotToken(
    createCheck('Slack app token', () => checkSocketMode(appClient), 'SLACK_APP_TOKEN'),
  );
  const sameAppCheck = {
    ...createCheck('Slack tokens match', () => checkSameApp(options)),
    requires: [appTokenCheck],
  };
  const channelCheck = requireBotToken(createCheck('Slack channel', () => checkChannel(options)));
  const checks = [botTokenCheck, scopeCheck, appTokenCheck, sameAppCheck, channelCheck];

  const allowlists = [
    ['MOVEOUT_APPROVERS', config.approvers],
    ['MOVEOUT_REQUESTERS', config.requesters],
    ['MOVEOUT_ADMINS', splitUsersAndGroups(config.admins)],
  ] as const;
  for (const [setting, allowlist] of allowlists) {
    if (allowlist === undefined || allowlist.groups.length === 0) continue;
    const groupCheck = createCheck(`User groups in ${setting}`, () =>
      checkGroups(options, setting, allowlist),
    );
    checks.push(requireBotToken(groupCheck));
  }
  if (occasion === 'startup') return checks;

  for (const [setting, allowlist] of allowlists) {
    if (allowlist === undefined || allowlist.users.length === 0) continue;
    const userCheck = createCheck(`Users in ${setting}`, () => checkUsers(options, setting, allowlist.users));
    checks.push({ ...userCheck, requires: [channelCheck] });
  }
  return checks;
}

/** Runs the checks and logs those that fail, because a broken Slack setup cannot be diagnosed in Slack. */
export async function logSlackProblems(options: SlackCheckOptions, log: Logger): Promise<void> {
  const results = await runChecks(createSlackChecks(options, 'startup'), (error) =>
    formatError(wrapSlackError(error)),
  );
  logFailedChecks(results, log);
}

export function logFailedChecks(results: readonly CheckResult[], log: Logger): void {
  for (const { name, kind, message } of results) {
    if (kind === 'failed') log.warn('setup check failed', { check: name, problem: message });
  }
}

/** Creates a check that turns Slack's errors into advice. */
function createCheck(
  name: string,
  run: DiagnosticCheck['run'],
  token: TokenSetting = 'SLACK_BOT_TOKEN',
): DiagnosticCheck {
  const explain = (error: unknown): never => {
    const advice = formatSetupAdvice(error, token);
    if (advice !== undefined) throw new CheckFailedError(advice);

    const isFromSlack = wrapSlackError(error) !== error;
    if (!isFromSlack) throw error;
    throw new CheckFailedError(
      `A call to Slack failed (${formatError(error)}). Try again in a minute, and check slack-status.com.`,
    );
  };
  return { name, addressSettings: 'HTTPS_PROXY', run: () => run().catch(explain) };
}

async function checkScopes(client: WebClient): Promise<CheckOutcome> {
  const grantedScopes = (await client.auth.test()).response_metadata?.scopes;
  if (grantedScopes === undefined) return { kind: 'skipped', message: 'Slack did not report the scopes.' };
  const missingScopes = REQUIRED_SCOPES.filter((scope) => !grantedScopes.includes(scope));
  if (missingScopes.length === 0) return PASSED;
  throw new CheckFailedError(
    `The Slack app is missing these scopes: ${missingScopes.join(', ')}. Add them to the bot token scopes at api.slack.com/apps, and reinstall the app.`,
  );
}

/**
 * With Socket Mode off, Slack still accepts connections but sends nothing over them. This warning is the only
 * sign. It is known from other apps' logs, not from Slack's documentation.
 */
const SOCKET_MODE_OFF = /Socket Mode is not turned on/i;

async function checkSocketMode(appClient: WebClient): Promise<CheckOutcome> {
  // This only issues a URL. Nothing connects to it, so a running Moveout keeps receiving all events.
  const { response_metadata } = await appClient.apps.connections.open();
  if (!response_metadata?.messages?.some((message) => SOCKET_MODE_OFF.test(message))) return PASSED;
  throw new CheckFailedError(
    'Socket Mode is off, so Moveout receives no commands or clicks. Turn it on under "Socket Mode" in the app at api.slack.com/apps.',
  );
}

/** Checks that the bot token and the app token belong to the same Slack app. */
async function checkSameApp({ client, appClient, channel }: SlackCheckOptions): Promise<CheckOutcome> {
  const [auth, { app_id: appTokenAppId }] = await Promise.all([client.auth.test(), appClient.auth.test()]);
  const workspace = await fetchGroupWorkspace(client, toBotIdentity(auth), channel);
  const team = workspace === undefined ? {} : { team_id: workspace };
  const botAppId = (await client.bots.info({ bot: auth.bot_id ?? '', ...team })).bot?.app_id;

  if (botAppId === undefined || appTokenAppId === undefined) {
    return { kind: 'skipped', message: 'Slack did not report which app each token belongs to.' };
  }
  if (botAppId === appTokenAppId) return PASSED;
  throw new CheckFailedError(
    `SLACK_BOT_TOKEN belongs to the Slack app ${botAppId}, but SLACK_APP_TOKEN belongs to ${appTokenAppId}, so Moveout cannot open forms. Copy both tokens from the same app at api.slack.com/apps.`,
  );
}

/** Checks that Moveout can see the channel and post in it. */
async function checkChannel({ client, channel, config }: SlackCheckOptions): Promise<CheckOutcome> {
  const { channel: info } = await client.conversations.info({ channel }).catch((error: unknown) => {
    if (!isChannelHidden(error)) throw error;
    throw new CheckFailedError(
      `Channel ${channel} is private or does not exist. Invite @Moveout, or check MOVEOUT_CHANNEL.`,
    );
  });

  if (info?.is_archived === true) {
    throw new CheckFailedError(`Channel ${channel} is archived. Set MOVEOUT_CHANNEL to another channel.`);
  }
  if (info?.is_member !== true) {
    throw new CheckFailedError(
      `Moveout is not a member of channel ${channel}. Run /invite @Moveout in that channel, or check MOVEOUT_CHANNEL.`,
    );
  }
  if (info.is_read_only === true || info.is_thread_only === true) {
    throw new CheckFailedError(
      `Posting in channel ${channel} is restricted. Allow Moveout under "Posting permissions" in the channel's settings, or change MOVEOUT_CHANNEL.`,
    );
  }

  return info.is_private === true ? PASSED : checkPublicChannel(config);
}

/** Warns unless both lists are set, because anyone who may request or approve can operate every request. */
function checkPublicChannel({ requesters, approvers }: SlackCheckOptions['config']): CheckOutcome {
  const missingSettings: string[] = [];
  if (requesters === undefined) missingSettings.push('MOVEOUT_REQUESTERS');
  if (approvers === undefined) missingSettings.push('MOVEOUT_APPROVERS');
  if (missingSettings.length === 0) return PASSED;

  const actions = approvers === undefined ? 'approve, cancel or roll back' : 'cancel or roll back';
  return {
    kind: 'warning',
    message: `The channel is public, so any full member of the workspace can join it, ${actions} other users' migrations, and override their safeguards. Set ${missingSettings.join(' and ')}, or make the channel private.`,
  };
}

/** Fails if a user group in the allowlist that `setting` names has no members. */
async function checkGroups(
  { client, channel }: SlackCheckOptions,
  setting: string,
  { groups }: Allowlist,
): Promise<CheckOutcome> {
  const workspace = await fetchGroupWorkspace(client, toBotIdentity(await client.auth.test()), channel);
  const members = await Promise.all(groups.map((id) => fetchGroupMembers(client, id, workspace)));

  const emptyGroups = groups.filter((_, index) => members[index]?.length === 0);
  if (emptyGroups.length === 0) return PASSED;
  throw new CheckFailedError(
    `These user groups do not exist, are deactivated or have no members: ${emptyGroups.join(', ')}. Correct ${setting}.`,
  );
}

/** Fails if a listed user does not exist, and warns if one is deactivated or not in the channel. */
async function checkUsers(
  { client, channel }: SlackCheckOptions,
  setting: string,
  users: readonly string[],
): Promise<CheckOutcome> {
  const accounts = await Promise.all(users.map((user) => fetchAccount(client, user)));
  const unknownUsers = users.filter((_, index) => accounts[index] === undefined);
  if (unknownUsers.length > 0) {
    throw new CheckFailedError(
      `These users do not exist: ${unknownUsers.join(', ')}. Correct ${setting}. To find an ID, open the user's Slack profile and select "Copy member ID".`,
    );
  }

  const members = await fetchChannelMembers(client, channel);
  const absentUsers = users.filter((user, index) => accounts[index]?.deleted || !members.includes(user));
  if (absentUsers.length === 0) return PASSED;
  const message = `These users are not in the channel, or are deactivated: ${absentUsers.join(', ')}. Invite them, or replace them in ${setting}.`;
  return { kind: 'warning', message };
}

/** Resolves to undefined if Slack does not know the user. */
function fetchAccount(client: WebClient, user: string): Promise<{ readonly deleted?: boolean } | undefined> {
  return client.users.info({ user }).then(
    (response) => response.user ?? {},
    (error: unknown) => {
      if (getPlatformErrorCode(error) !== 'user_not_found') throw error;
      return undefined;
    },
  );
}
