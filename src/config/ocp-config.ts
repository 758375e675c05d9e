/** Loads and validates the per-OCP settings, such as `OCP_HZ_URL`. */
import * as z from 'zod';
import { getOcpSettingName, type OcpConnection } from '../ocp/http/connection.ts';
import type { ConfigIssue } from './env.ts';
import {
  createPatternSchema,
  httpProxySchema,
  isHttpUrl,
  readFileOrEmpty,
  toConfigIssues,
  tryParseUrl,
} from './env.ts';

type EnvVariables = Readonly<Record<string, string>>;
type OcpConfigResults = readonly (OcpConnection | ConfigIssue)[];

const INVALID_OCP_NAMES =
  'must list different names such as hz,sh: up to 20 small letters, digits or hyphens, a letter first';
const INVALID_OCP_URL =
  'must be an address such as https://ocp.example.com:8080, without user, password or query';
const INVALID_CA_FILE = 'must be a file with certificates in PEM form that Moveout can read';
const INVALID_LOGIN =
  'goes with ..._ACCESS_KEY_SECRET; or set ..._USERNAME and ..._PASSWORD in place of these two';
const INVALID_CREDENTIAL_EXPORT =
  'must be "console", or a path that names the cluster, such as /api/...?id={clusterId}';

const ocpEnvSchema = z.object({
  URL: z.string(INVALID_OCP_URL).refine(isOcpUrl, INVALID_OCP_URL),
  ACCESS_KEY_ID: z.string().optional(),
  ACCESS_KEY_SECRET: z.string().optional(),
  USERNAME: z.string().optional(),
  PASSWORD: z.string().optional(),
  CA_FILE: z
    .string()
    .transform(readFileOrEmpty)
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

/** Returns a connection for each valid OCP and an issue for each invalid setting. Empty if simulators are used. */
export function loadOcpConfigs(env: EnvVariables): OcpConfigResults {
  if (env.OCP_NAMES === undefined || env.OCP_NAMES === EXAMPLE_OCP_NAMES) return [];
  const names = env.OCP_NAMES.split(/[\s,]+/).filter((name) => name !== '');
  const areNamesValid = names.length > 0 && names.every((name) => /^[a-z][a-z0-9-]{0,19}$/.test(name));
  if (!areNamesValid || new Set(names).size < names.length)
    return [{ name: 'OCP_NAMES', message: INVALID_OCP_NAMES }];
  return names.flatMap((name) => loadOcpConfig(name, env));
}

function loadOcpConfig(name: string, env: EnvVariables): OcpConfigResults {
  const ocpEnv = Object.fromEntries(
    OCP_SETTING_SUFFIXES.map((suffix) => [suffix, env[getOcpSettingName(name, suffix)]]),
  );
  const { data, error } = ocpEnvSchema.safeParse(ocpEnv);
  const login = parseLogin(ocpEnv);
  const issues = toConfigIssues(error);
  if (login === undefined) issues.push({ name: 'ACCESS_KEY_ID', message: INVALID_LOGIN });
  if (data === undefined || login === undefined)
    return issues.map((issue) => ({ ...issue, name: getOcpSettingName(name, issue.name) }));
  const { URL: url, CA_FILE: ca, PROXY, CREDENTIAL_EXPORT: path } = data;
  const proxy = PROXY === undefined ? undefined : new URL(PROXY);
  const credentialExport = path === 'console' ? path : { path };
  return [{ name, url: new URL(url), login, ca, proxy, credentialExport }];
}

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
  return isHttpUrl(text) && `${username}${password}${search}${hash}` === '';
}

function isCredentialExportSetting(text: string): boolean {
  const withoutPlaceholders = text.replace(/\{(?:clusterId|clusterName|obClusterId)\}/g, '');
  // The path must identify a cluster, or the call might export the passwords of all clusters.
  return text === 'console' || (withoutPlaceholders !== text && /^\/[^\s#{}]*$/.test(withoutPlaceholders));
}
