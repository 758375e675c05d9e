/** Reads the settings of Moveout from the environment, and checks them. */
import { join } from 'node:path';
import { z } from 'zod';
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

/** `label` and `page` say where Slack shows the token. */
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

/** The driver drops options that it does not know, and then nothing is encrypted. */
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

/** docs/settings.md tells of each. Those of an OCP are in ocps.ts. */
export const SETTING_NAMES: readonly string[] = Object.keys(envSchema.shape);

export function loadConfig(env: Environment = process.env) {
  const { HTTPS_PROXY: proxy, ...others } = normalizeEnv(env);
  // The local Slack needs no proxy, so a strange one is no fault there.
  const set = proxy && others.SLACK_BOT_TOKEN ? { ...others, HTTPS_PROXY: proxy } : others;
  const { data: read, error } = envSchema.safeParse(set);
  const found = loadOcpConfigs(set);
  const ocps = found.filter((one) => 'url' in one);
  const faults = [
    ...findUnknownSettings(set, SETTING_NAMES),
    ...toConfigIssues(error),
    ...found.filter((one) => 'message' in one),
    ...findModeIssues(set, ocps.length > 0),
  ];
  if (read === undefined || faults.length > 0) throw createConfigError('Moveout', faults, set);
  const isPractice = read.MOVEOUT_PRACTICE === 'yes';
  const { MOVEOUT_KEY_FILE: key, MOVEOUT_DATA_DIR: folder } = read;
  return {
    calendar: toCalendar(read),
    channel: read.MOVEOUT_CHANNEL,
    approvals: read.MOVEOUT_APPROVALS,
    approvalTtlMs: read.MOVEOUT_APPROVAL_TTL,
    requesters: read.MOVEOUT_REQUESTERS,
    approvers: read.MOVEOUT_APPROVERS,
    admins: read.MOVEOUT_ADMINS,
    /** Seals passwords in place of the bot token, and signs the data. */
    key,
    /** A folder, or the URL of a database. The example has a folder of its own, apart from real clusters. */
    data:
      read.OCP_NAMES === EXAMPLE_OCP_NAMES
        ? join(folder, EXAMPLE_OCP_NAMES)
        : (read.MOVEOUT_DATABASE_URL ?? folder),
    inventory: read.MOVEOUT_INVENTORY,
    ocpPaceMs: read.MOVEOUT_OCP_PACE_MS,
    localPort: read.MOVEOUT_LOCAL_PORT,
    logLevel: read.LOG_LEVEL,
    metricsPort: read.MOVEOUT_METRICS_PORT,
    metricsHost: read.MOVEOUT_METRICS_HOST,
    isPractice,
    /** The OCPs over HTTP; two local ones when there are none. */
    ocps: ocps.map((ocp) => ({ ...ocp, isReadOnly: isPractice })),
    passwordCommand: isPractice ? undefined : read.MOVEOUT_PASSWORD_COMMAND,
    secrets: [...listEnvSecrets(set), ...(key === undefined ? [] : [key])],
    slack: toSlackConfig(read),
  };
}

/** How Slack is reached; undefined for the local one. */
function toSlackConfig(read: z.infer<typeof envSchema>) {
  const { SLACK_BOT_TOKEN: botToken, SLACK_APP_TOKEN: appToken, HTTPS_PROXY: url } = read;
  if (botToken === undefined || appToken === undefined) return undefined;
  return {
    botToken,
    appToken,
    apiUrl: read.SLACK_API_URL,
    proxy: url === undefined ? undefined : { url, except: read.NO_PROXY },
  };
}

const MISSING_TOKEN_PAIR = 'goes with SLACK_APP_TOKEN: set both, or none';
const MISSING_OCP_NAMES =
  'is missing: name your OCPs, with URL and login of each; or write example, to try it';
const MISSING_PRACTICE_FLAG =
  'is missing: without Slack tokens only copies of your OCPs move. Set it to yes for that';
const MISSING_CHANNEL = 'is missing: the id of the channel for all cards, such as C0123456789, not its #name';
const MISSING_TOKEN_IN_PRODUCTION = 'is missing; with NODE_ENV=production the local Slack does not start';

/** What must be set together, and what must not. */
function findModeIssues(set: Record<string, string>, hasOcps: boolean): ConfigIssue[] {
  const isLocal = !('SLACK_BOT_TOKEN' in set);
  const hasAppToken = 'SLACK_APP_TOKEN' in set;
  if (hasAppToken === isLocal) return [{ name: 'SLACK_BOT_TOKEN', message: MISSING_TOKEN_PAIR }];
  const isPractice = 'MOVEOUT_PRACTICE' in set;
  const rows: readonly (readonly [name: string, fault: string, isWrong: boolean])[] = [
    ['SLACK_BOT_TOKEN', MISSING_TOKEN_IN_PRODUCTION, isLocal && set.NODE_ENV === 'production'],
    ['OCP_NAMES', MISSING_OCP_NAMES, !('OCP_NAMES' in set) && (isPractice || !isLocal)],
    ['MOVEOUT_CHANNEL', MISSING_CHANNEL, !('MOVEOUT_CHANNEL' in set) && !isLocal],
    ['MOVEOUT_PRACTICE', MISSING_PRACTICE_FLAG, hasOcps && isLocal && !isPractice],
  ];
  return rows.flatMap(([name, fault, isWrong]) => (isWrong ? [{ name, message: fault }] : []));
}
