/** Reads the settings of Moveout from the environment, and checks them. */
import { join } from 'node:path';
import { z } from 'zod';
import { LOG_LEVELS } from '../monitoring/log.ts';
import {
  configError,
  type Environment,
  type EnvironmentFault,
  httpProxy,
  isLoopback,
  issueFaults,
  matching,
  secretsIn,
  textIn,
  urlOf,
  wholeNumber,
  withoutEmpty,
} from './environment.ts';
import { EXAMPLE, readOcps } from './ocps.ts';
import { unknownFaults } from './unknown-settings.ts';
import { calendarOf, whoAndWhen } from './who-and-when.ts';

export type Config = ReturnType<typeof readConfig>;

const API_URL = 'must be a URL such as https://slack.example.com/api/; plain http only to this machine';
const DATABASE = 'must be a URL such as mysql://user@tenant:password@host:2881/moveout; write # as %23';
const TLS = 'for TLS write ?ssl={"rejectUnauthorized":true}, and nothing else behind the ?';
const KEY = 'must be a readable file with 32 characters or more, such as from `openssl rand -hex 32`';
const PROGRAM = 'must be the whole path of a program, such as /etc/moveout/password';
const LEVEL = `must be ${LOG_LEVELS.slice(0, -1).join(', ')} or ${LOG_LEVELS.at(-1)}`;

const port = wholeNumber(0, 65_535);
const ADDRESS = 'must be an address to listen on, such as 127.0.0.1 or 0.0.0.0';

/** `label` and `page` say where Slack shows the token. */
function ofSlack(pattern: RegExp, label: string, page: string) {
  return matching(pattern, `must be the ${label}, from the page "${page}" of the app at api.slack.com/apps`);
}

function isSafeUrl(text: string): boolean {
  const { protocol, hostname = '' } = urlOf(text) ?? {};
  return protocol === 'https:' || (protocol === 'http:' && isLoopback(hostname));
}

function isDatabase(text: string): boolean {
  const { protocol, hostname = '', pathname = '', hash } = urlOf(text) ?? {};
  return protocol === 'mysql:' && hostname !== '' && pathname.length > 1 && hash === '';
}

/** The driver drops options that it does not know, and then nothing is encrypted. */
const KNOWN_OPTIONS = /^[^?]*(\?ssl=(\{|%7B)[^&]*(\}|%7D))?$/i;

const variables = whoAndWhen.extend({
  SLACK_BOT_TOKEN: ofSlack(/^xoxb-[\w-]+$/, 'Bot User OAuth Token (xoxb-)', 'OAuth & Permissions').optional(),
  SLACK_APP_TOKEN: ofSlack(/^xapp-[\w-]+$/, 'App-Level Token (xapp-)', 'Basic Information').optional(),
  SLACK_API_URL: z.string().refine(isSafeUrl, API_URL).optional(),
  HTTPS_PROXY: httpProxy.optional(),
  NO_PROXY: z.string().optional(),
  MOVEOUT_DATA_DIR: z.string().default('./data'),
  MOVEOUT_DATABASE_URL: matching(KNOWN_OPTIONS, TLS).refine(isDatabase, DATABASE).optional(),
  MOVEOUT_KEY_FILE: z.string().transform(textIn).pipe(z.string().min(32, KEY)).optional(),
  NODE_ENV: z.string().optional(),
  OCP_NAMES: z.string().optional(),
  MOVEOUT_PRACTICE: z.literal('yes', 'must be "yes", or unset').optional(),
  MOVEOUT_INVENTORY: z.string().optional(),
  MOVEOUT_PASSWORD_COMMAND: matching(/^\//, PROGRAM).optional(),
  MOVEOUT_OCP_PACE_MS: wholeNumber(0, 600_000).default(1_000),
  MOVEOUT_LOCAL_PORT: port.default(8_787),
  LOG_LEVEL: z.string().toLowerCase().pipe(z.enum(LOG_LEVELS, LEVEL)).default('info'),
  MOVEOUT_METRICS_PORT: port.optional(),
  MOVEOUT_METRICS_HOST: matching(/^[\w.:-]+$/, ADDRESS).default('127.0.0.1'),
});

/** docs/settings.md tells of each. Those of an OCP are in ocps.ts. */
export const SETTINGS: readonly string[] = Object.keys(variables.shape);

export function readConfig(env: Environment = process.env) {
  const { HTTPS_PROXY: proxy, ...others } = withoutEmpty(env);
  // The local Slack needs no proxy, so a strange one is no fault there.
  const set = proxy && others.SLACK_BOT_TOKEN ? { ...others, HTTPS_PROXY: proxy } : others;
  const { data: read, error } = variables.safeParse(set);
  const found = readOcps(set);
  const ocps = found.filter((one) => 'url' in one);
  const faults = [
    ...unknownFaults(set, SETTINGS),
    ...issueFaults(error),
    ...found.filter((one) => 'fault' in one),
    ...modeFaults(set, ocps.length > 0),
  ];
  if (read === undefined || faults.length > 0) throw configError('Moveout', faults, set);
  const isPractice = read.MOVEOUT_PRACTICE === 'yes';
  const { MOVEOUT_KEY_FILE: key, MOVEOUT_DATA_DIR: folder } = read;
  return {
    calendar: calendarOf(read),
    channel: read.MOVEOUT_CHANNEL,
    approvals: read.MOVEOUT_APPROVALS,
    approvalTtlMs: read.MOVEOUT_APPROVAL_TTL,
    requesters: read.MOVEOUT_REQUESTERS,
    approvers: read.MOVEOUT_APPROVERS,
    admins: read.MOVEOUT_ADMINS,
    /** Seals passwords in place of the bot token, and signs the data. */
    key,
    /** A folder, or the URL of a database. The example has a folder of its own, apart from real clusters. */
    data: read.OCP_NAMES === EXAMPLE ? join(folder, EXAMPLE) : (read.MOVEOUT_DATABASE_URL ?? folder),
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
    secrets: [...secretsIn(set), ...(key === undefined ? [] : [key])],
    slack: slackOf(read),
  };
}

/** How Slack is reached; undefined for the local one. */
function slackOf(read: z.infer<typeof variables>) {
  const { SLACK_BOT_TOKEN: botToken, SLACK_APP_TOKEN: appToken, HTTPS_PROXY: url } = read;
  if (botToken === undefined || appToken === undefined) return undefined;
  return {
    botToken,
    appToken,
    apiUrl: read.SLACK_API_URL,
    proxy: url === undefined ? undefined : { url, except: read.NO_PROXY },
  };
}

const ONE_TOKEN = 'goes with SLACK_APP_TOKEN: set both, or none';
const NO_OCPS = 'is missing: name your OCPs, with URL and login of each; or write example, to try it';
const ONLY_COPIES = 'is missing: without Slack tokens only copies of your OCPs move. Set it to yes for that';
const NO_CHANNEL = 'is missing: the id of the channel for all cards, such as C0123456789, not its #name';
const NO_LOCAL = 'is missing; with NODE_ENV=production the local Slack does not start';

/** What must be set together, and what must not. */
function modeFaults(set: Record<string, string>, hasOcps: boolean): EnvironmentFault[] {
  const isLocal = !('SLACK_BOT_TOKEN' in set);
  const hasAppToken = 'SLACK_APP_TOKEN' in set;
  if (hasAppToken === isLocal) return [{ name: 'SLACK_BOT_TOKEN', fault: ONE_TOKEN }];
  const isPractice = 'MOVEOUT_PRACTICE' in set;
  const rows: readonly (readonly [name: string, fault: string, isWrong: boolean])[] = [
    ['SLACK_BOT_TOKEN', NO_LOCAL, isLocal && set.NODE_ENV === 'production'],
    ['OCP_NAMES', NO_OCPS, !('OCP_NAMES' in set) && (isPractice || !isLocal)],
    ['MOVEOUT_CHANNEL', NO_CHANNEL, !('MOVEOUT_CHANNEL' in set) && !isLocal],
    ['MOVEOUT_PRACTICE', ONLY_COPIES, hasOcps && isLocal && !isPractice],
  ];
  return rows.flatMap(([name, fault, isWrong]) => (isWrong ? [{ name, fault }] : []));
}
