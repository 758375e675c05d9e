/** Loads the settings of each OCP that OCP_NAMES lists, such as OCP_HZ_URL. */
import { uniq } from 'es-toolkit';
import * as z from 'zod';
import { formatLoginSettings } from '../ocp/errors.ts';
import { getOcpSettingName, type OcpConnection } from '../ocp/http/connection.ts';
import {
  createPatternSchema,
  fileContentSchema,
  formatConfigIssues,
  httpProxySchema,
  isHttpUrl,
  tryParseUrl,
} from './env.ts';

type EnvVariables = Readonly<Record<string, string>>;

const OCP_NAME_PATTERN = /^[a-z][a-z0-9-]{0,19}$/;
const INVALID_OCP_NAMES =
  'OCP_NAMES must be a comma-separated list of unique names, such as hz,sh. A name starts with a letter, and has up to 20 lowercase letters, digits or hyphens.';
const MISSING_OCP_URL = "is not set. Set it to the OCP's URL, such as https://ocp.example.com:8080";
const INVALID_OCP_URL =
  'must start with http:// or https://, as in https://ocp.example.com:8080, and have no user name, password, query or fragment';
const INVALID_CA_FILE =
  'must name a file with certificates in PEM format, which start with -----BEGIN CERTIFICATE-----';
const INVALID_CREDENTIAL_EXPORT =
  'must be "console", or an API path such as /api/...?id={clusterId}. The path needs {clusterId}, {clusterName} or {obClusterId}, and allows no other placeholder';

const ocpEnvSchema = z.object({
  URL: z.string(MISSING_OCP_URL).refine(isOcpUrl, INVALID_OCP_URL),
  CONSOLE_URL: z.string().refine(isOcpUrl, INVALID_OCP_URL).optional(),
  ACCESS_KEY_ID: z.string().optional(),
  ACCESS_KEY_SECRET: z.string().optional(),
  USERNAME: z.string().optional(),
  PASSWORD: z.string().optional(),
  CA_FILE: fileContentSchema
    .pipe(createPatternSchema(/-----BEGIN CERTIFICATE-----/, INVALID_CA_FILE))
    .optional(),
  PROXY: httpProxySchema.optional(),
  CREDENTIAL_EXPORT: z
    .string()
    .refine(isCredentialExportSetting, INVALID_CREDENTIAL_EXPORT)
    .default('console'),
});

/** The suffixes of the per-OCP settings, such as `URL` in `OCP_HZ_URL`. */
export const OCP_SETTING_SUFFIXES: readonly string[] = Object.keys(ocpEnvSchema.shape);

/** The value of OCP_NAMES that selects two simulated OCPs with example clusters. */
export const EXAMPLE_OCP_NAMES = 'example';

/** All lists are empty if simulators are used. */
export interface LoadedOcpConfigs {
  /** The names in OCP_NAMES, including those of OCPs with invalid settings. */
  readonly names: readonly string[];
  readonly ocps: readonly OcpConnection[];
  readonly issues: readonly string[];
}

/** Returns a connection for each valid OCP, and an issue for each invalid setting. */
export function loadOcpConfigs(env: EnvVariables): LoadedOcpConfigs {
  if (env.OCP_NAMES === undefined || env.OCP_NAMES === EXAMPLE_OCP_NAMES) {
    return { names: [], ocps: [], issues: [] };
  }

  const names = env.OCP_NAMES.split(/[\s,]+/).filter((name) => name !== '');
  const areNamesValid = names.length > 0 && names.every((name) => OCP_NAME_PATTERN.test(name));
  if (!areNamesValid || uniq(names).length < names.length) {
    return { names: [], ocps: [], issues: [INVALID_OCP_NAMES] };
  }

  const results = names.map((name) => loadOcpConfig(name, env));
  const ocps = results.flatMap((result) => result.ocps);
  const issues = results.flatMap((result) => result.issues);
  return { names, ocps, issues: [...issues, ...findDuplicateUrls(ocps)] };
}

/** Reports each OCP that repeats an earlier one's URL, because a cluster would be migrated to its own OCP. */
function findDuplicateUrls(ocps: readonly OcpConnection[]): string[] {
  // Behind different proxies, the same private address can belong to different OCPs.
  const getAddress = ({ url, proxy }: OcpConnection) => `${url.href.replace(/\/+$/, '')} ${proxy?.host}`;
  return ocps.flatMap((ocp, index) => {
    const earlier = ocps.slice(0, index).find((other) => getAddress(other) === getAddress(ocp));
    if (earlier === undefined) return [];
    return `${getOcpSettingName(ocp.name, 'URL')} is the same as ${getOcpSettingName(earlier.name, 'URL')}. Give each OCP its own URL, or remove one from OCP_NAMES.`;
  });
}

/** Derives a console's address. It has no credentials and no trailing slash. */
export function toConsoleUrl(address: URL | string): string {
  const { origin, pathname } = new URL(address);
  return `${origin}${pathname.replace(/\/+$/, '')}`;
}

/** Lists every setting that an OCP can have, such as `OCP_HZ_URL` for `hz`. */
export function listOcpSettingNames(ocpName: string): string[] {
  return OCP_SETTING_SUFFIXES.map((suffix) => getOcpSettingName(ocpName, suffix));
}

/** Finds OCPs that have settings but are not in `names`. A URL alone may belong to another program. */
export function findUnlistedOcps(env: EnvVariables, names: readonly string[]): string[] {
  const namesWithUrl = Object.keys(env).flatMap((variable) => {
    const upperCaseName = /^OCP_([A-Z0-9_]+)_URL$/.exec(variable)?.[1];
    return upperCaseName === undefined ? [] : upperCaseName.toLowerCase().replaceAll('_', '-');
  });
  const countSettings = (ocpName: string) =>
    listOcpSettingNames(ocpName).filter((setting) => setting in env).length;

  return namesWithUrl.filter((ocpName) => !names.includes(ocpName) && countSettings(ocpName) > 1);
}

/** Loads the settings of one OCP. `ocps` holds its connection, or is empty if a setting is invalid. */
function loadOcpConfig(name: string, env: EnvVariables): Omit<LoadedOcpConfigs, 'names'> {
  const ocpEnv = Object.fromEntries(
    OCP_SETTING_SUFFIXES.map((suffix) => [suffix, env[getOcpSettingName(name, suffix)]]),
  );
  const { data, error } = ocpEnvSchema.safeParse(ocpEnv);
  const login = parseLogin(ocpEnv);

  const issues = formatConfigIssues(error, (suffix) => getOcpSettingName(name, suffix));
  if (login === undefined) {
    issues.push(
      `OCP ${name} needs exactly one login. Set either ${formatLoginSettings(name, 'user')}, or ${formatLoginSettings(name, 'access key')}.`,
    );
  }
  if (data === undefined || login === undefined) return { ocps: [], issues };

  const connection: OcpConnection = {
    name,
    url: new URL(data.URL),
    consoleUrl: data.CONSOLE_URL,
    login,
    ca: data.CA_FILE,
    proxy: data.PROXY === undefined ? undefined : new URL(data.PROXY),
    credentialExport: data.CREDENTIAL_EXPORT === 'console' ? 'console' : { path: data.CREDENTIAL_EXPORT },
  };
  return { ocps: [connection], issues };
}

/** Returns undefined unless one kind of login is complete and the other is absent. */
function parseLogin(
  ocpEnv: Readonly<Record<string, string | undefined>>,
): OcpConnection['login'] | undefined {
  const { ACCESS_KEY_ID: id, ACCESS_KEY_SECRET: secret, USERNAME: username, PASSWORD: password } = ocpEnv;
  if (id && secret && !username && !password) return { kind: 'access key', id, secret };
  if (username && password && !id && !secret) return { kind: 'user', username, password };
  return undefined;
}

function isOcpUrl(text: string): boolean {
  const { username, password, search, hash } = tryParseUrl(text) ?? {};
  return isHttpUrl(text) && [username, password, search, hash].every((part) => part === '');
}

function isCredentialExportSetting(text: string): boolean {
  if (text === 'console') return true;

  // The path must identify a cluster, or the call might export the passwords of all clusters.
  const withoutPlaceholders = text.replace(/\{(?:clusterId|clusterName|obClusterId)\}/g, '');
  const hasPlaceholder = withoutPlaceholders !== text;
  return hasPlaceholder && /^\/[^\s#{}]*$/.test(withoutPlaceholders);
}
