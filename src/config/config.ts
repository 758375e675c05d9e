/** Loads and validates Moveout's settings from the environment. */
import { join } from 'node:path';
import * as z from 'zod';
import { LOG_LEVELS } from '../observability/logger.ts';
import {
  type ConfigIssue,
  createConfigError,
  createIntegerSchema,
  createPatternSchema,
  type Environment,
  findUnknownSettings,
  httpProxySchema,
  isLoopback,
  listEnvSecrets,
  normalizeEnv,
  readFileOrEmpty,
  toConfigIssues,
  tryParseUrl,
} from './env.ts';
import { EXAMPLE_OCP_NAMES, loadOcpConfigs } from './ocp-config.ts';
import { policyEnvSchema, toCalendar } from './policy-config.ts';

/** Moveout's validated configuration. */
export type Config = ReturnType<typeof loadConfig>;

const INVALID_API_URL =
  'must be a URL such as https://slack.example.com/api/; plain http only to this machine';
const INVALID_DATABASE_URL =
  'must be a URL such as mysql://user@tenant:password@host:2881/moveout; write # as %23';
const INVALID_DATABASE_OPTIONS =
  'for TLS write ?ssl={"rejectUnauthorized":true}, and nothing else behind the ?';
const INVALID_KEY_FILE =
  'must be a readable file with 32 characters or more, such as from `openssl rand -hex 32`';
const INVALID_PASSWORD_COMMAND = 'must be the whole path of a program, such as /etc/moveout/password';
const INVALID_LOG_LEVEL = `must be ${LOG_LEVELS.slice(0, -1).join(', ')} or ${LOG_LEVELS.at(-1)}`;

const portSchema = createIntegerSchema(0, 65_535);
const INVALID_LISTEN_ADDRESS = 'must be an address to listen on, such as 127.0.0.1 or 0.0.0.0';

/** `label` and `page` tell the user where to find the token in Slack's app settings. */
function createSlackTokenSchema(pattern: RegExp, label: string, page: string) {
  return createPatternSchema(
    pattern,
    `must be the ${label}, from the page "${page}" of the app at api.slack.com/apps`,
  );
}

function isSafeUrl(text: string): boolean {
  const { protocol, hostname = '' } = tryParseUrl(text) ?? {};
  return protocol === 'https:' || (protocol === 'http:' && isLoopback(hostname));
}

function isDatabaseUrl(text: string): boolean {
  const { protocol, hostname = '', pathname = '', hash } = tryParseUrl(text) ?? {};
  return protocol === 'mysql:' && hostname !== '' && pathname.length > 1 && hash === '';
}

/**
 * Allows only the `ssl` option. The driver ignores unknown options, so another spelling would silently
 * disable TLS.
 */
const DATABASE_OPTIONS_PATTERN = /^[^?]*(\?ssl=(\{|%7B)[^&]*(\}|%7D))?$/i;

const envSchema = policyEnvSchema.extend({
  SLACK_BOT_TOKEN: createSlackTokenSchema(
    /^xoxb-[\w-]+$/,
    'Bot User OAuth Token (xoxb-)',
    'OAuth & Permissions',
  ).optional(),
  SLACK_APP_TOKEN: createSlackTokenSchema(
    /^xapp-[\w-]+$/,
    'App-Level Token (xapp-)',
    'Basic Information',
  ).optional(),
  SLACK_API_URL: z.string().refine(isSafeUrl, INVALID_API_URL).optional(),
  HTTPS_PROXY: httpProxySchema.optional(),
  NO_PROXY: z.string().optional(),
  MOVEOUT_DATA_DIR: z.string().default('./data'),
  MOVEOUT_DATABASE_URL: createPatternSchema(DATABASE_OPTIONS_PATTERN, INVALID_DATABASE_OPTIONS)
    .refine(isDatabaseUrl, INVALID_DATABASE_URL)
    .optional(),
  MOVEOUT_KEY_FILE: z
    .string()
    .transform(readFileOrEmpty)
    .pipe(z.string().min(32, INVALID_KEY_FILE))
    .optional(),
  NODE_ENV: z.string().optional(),
  OCP_NAMES: z.string().optional(),
  MOVEOUT_PRACTICE: z.literal('yes', 'must be "yes", or unset').optional(),
  MOVEOUT_INVENTORY: z.string().optional(),
  MOVEOUT_PASSWORD_COMMAND: createPatternSchema(/^\//, INVALID_PASSWORD_COMMAND).optional(),
  MOVEOUT_OCP_PACE_MS: createIntegerSchema(0, 600_000).default(1_000),
  MOVEOUT_LOCAL_PORT: portSchema.default(8_787),
  LOG_LEVEL: z.string().toLowerCase().pipe(z.enum(LOG_LEVELS, INVALID_LOG_LEVEL)).default('info'),
  MOVEOUT_METRICS_PORT: portSchema.optional(),
  MOVEOUT_METRICS_HOST: createPatternSchema(/^[\w.:-]+$/, INVALID_LISTEN_ADDRESS).default('127.0.0.1'),
});

/** The names of all settings except the per-OCP ones in `ocp-config.ts`. `docs/settings.md` describes each. */
export const SETTING_NAMES: readonly string[] = Object.keys(envSchema.shape);

/**
 * Loads the configuration from environment variables and the files that they name.
 *
 * @throws {ConfigError} With a list of every invalid setting.
 */
export function loadConfig(env: Environment = process.env) {
  const { HTTPS_PROXY: proxy, ...withoutProxy } = normalizeEnv(env);
  // The Slack simulator uses no proxy, so an invalid HTTPS_PROXY must not prevent it from starting.
  const variables =
    proxy && withoutProxy.SLACK_BOT_TOKEN ? { ...withoutProxy, HTTPS_PROXY: proxy } : withoutProxy;
  const { data: settings, error } = envSchema.safeParse(variables);
  const ocpResults = loadOcpConfigs(variables);
  const ocps = ocpResults.filter((result) => 'url' in result);
  const issues = [
    ...findUnknownSettings(variables, SETTING_NAMES),
    ...toConfigIssues(error),
    ...ocpResults.filter((result) => 'message' in result),
    ...findModeIssues(variables, ocps.length > 0),
  ];
  if (settings === undefined || issues.length > 0) throw createConfigError('Moveout', issues, variables);
  const isPractice = settings.MOVEOUT_PRACTICE === 'yes';
  const { MOVEOUT_KEY_FILE: key, MOVEOUT_DATA_DIR: dataDirectory } = settings;
  return {
    calendar: toCalendar(settings),
    channel: settings.MOVEOUT_CHANNEL,
    approvals: settings.MOVEOUT_APPROVALS,
    approvalTtlMs: settings.MOVEOUT_APPROVAL_TTL,
    requesters: settings.MOVEOUT_REQUESTERS,
    approvers: settings.MOVEOUT_APPROVERS,
    admins: settings.MOVEOUT_ADMINS,
    /** Signs records, and encrypts secrets instead of the bot token. Undefined without MOVEOUT_KEY_FILE. */
    key,
    /** A directory or a database URL. Example data gets its own directory, so it never mixes with real data. */
    data:
      settings.OCP_NAMES === EXAMPLE_OCP_NAMES
        ? join(dataDirectory, EXAMPLE_OCP_NAMES)
        : (settings.MOVEOUT_DATABASE_URL ?? dataDirectory),
    inventory: settings.MOVEOUT_INVENTORY,
    subtaskDurationMs: settings.MOVEOUT_OCP_PACE_MS,
    localPort: settings.MOVEOUT_LOCAL_PORT,
    logLevel: settings.LOG_LEVEL,
    metricsPort: settings.MOVEOUT_METRICS_PORT,
    metricsHost: settings.MOVEOUT_METRICS_HOST,
    isPractice,
    /** The configured OCPs. If this is empty, two simulators are used. */
    ocps: ocps.map((ocp) => ({ ...ocp, isReadOnly: isPractice })),
    passwordCommand: isPractice ? undefined : settings.MOVEOUT_PASSWORD_COMMAND,
    secrets: [...listEnvSecrets(variables), ...(key === undefined ? [] : [key])],
    slack: toSlackConfig(settings),
  };
}

/** Returns the Slack connection settings, or undefined if the simulator is to be used. */
function toSlackConfig(settings: z.infer<typeof envSchema>) {
  const { SLACK_BOT_TOKEN: botToken, SLACK_APP_TOKEN: appToken, HTTPS_PROXY: url } = settings;
  if (botToken === undefined || appToken === undefined) return undefined;
  return {
    botToken,
    appToken,
    apiUrl: settings.SLACK_API_URL,
    proxy: url === undefined ? undefined : { url, except: settings.NO_PROXY },
  };
}

const MISSING_TOKEN_PAIR = 'goes with SLACK_APP_TOKEN: set both, or none';
const MISSING_OCP_NAMES =
  'is missing: name your OCPs, with URL and login of each; or write example, to try it';
const MISSING_PRACTICE_FLAG =
  'is missing: without Slack tokens only copies of your OCPs move. Set it to yes for that';
const MISSING_CHANNEL = 'is missing: the id of the channel for all cards, such as C0123456789, not its #name';
const MISSING_TOKEN_IN_PRODUCTION = 'is missing; with NODE_ENV=production the local Slack does not start';

/** Checks the rules that involve several settings. */
function findModeIssues(variables: Record<string, string>, hasOcps: boolean): ConfigIssue[] {
  const usesSimulator = !('SLACK_BOT_TOKEN' in variables);
  const hasAppToken = 'SLACK_APP_TOKEN' in variables;
  if (hasAppToken === usesSimulator) return [{ name: 'SLACK_BOT_TOKEN', message: MISSING_TOKEN_PAIR }];
  const isPractice = 'MOVEOUT_PRACTICE' in variables;
  const rules: readonly (readonly [name: string, message: string, isViolated: boolean])[] = [
    ['SLACK_BOT_TOKEN', MISSING_TOKEN_IN_PRODUCTION, usesSimulator && variables.NODE_ENV === 'production'],
    ['OCP_NAMES', MISSING_OCP_NAMES, !('OCP_NAMES' in variables) && (isPractice || !usesSimulator)],
    ['MOVEOUT_CHANNEL', MISSING_CHANNEL, !('MOVEOUT_CHANNEL' in variables) && !usesSimulator],
    ['MOVEOUT_PRACTICE', MISSING_PRACTICE_FLAG, hasOcps && usesSimulator && !isPractice],
  ];
  return rules.flatMap(([name, message, isViolated]) => (isViolated ? [{ name, message }] : []));
}
