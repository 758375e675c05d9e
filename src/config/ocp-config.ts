/** Reads the settings of each OCP, such as `OCP_HZ_URL`, and checks them. */
import { z } from 'zod';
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

export const OCP_SETTING_SUFFIXES: readonly string[] = Object.keys(ocpEnvSchema.shape);

/** In OCP_NAMES: two local OCPs with the example clusters, as when it is unset. */
export const EXAMPLE_OCP_NAMES = 'example';

/** The configured OCPs, and every fault in their settings. Empty when Moveout starts local OCPs. */
export function loadOcpConfigs(set: EnvVariables): OcpConfigResults {
  if (set.OCP_NAMES === undefined || set.OCP_NAMES === EXAMPLE_OCP_NAMES) return [];
  const names = set.OCP_NAMES.split(/[\s,]+/).filter((name) => name !== '');
  const areNames = names.length > 0 && names.every((name) => /^[a-z][a-z0-9-]{0,19}$/.test(name));
  if (!areNames || new Set(names).size < names.length)
    return [{ name: 'OCP_NAMES', message: INVALID_OCP_NAMES }];
  return names.flatMap((name) => loadOcpConfig(name, set));
}

function loadOcpConfig(name: string, set: EnvVariables): OcpConfigResults {
  const own = Object.fromEntries(
    OCP_SETTING_SUFFIXES.map((suffix) => [suffix, set[getOcpSettingName(name, suffix)]]),
  );
  const { data, error } = ocpEnvSchema.safeParse(own);
  const login = parseLogin(own);
  const faults = toConfigIssues(error);
  if (login === undefined) faults.push({ name: 'ACCESS_KEY_ID', message: INVALID_LOGIN });
  if (data === undefined || login === undefined)
    return faults.map((one) => ({ ...one, name: getOcpSettingName(name, one.name) }));
  const { URL: url, CA_FILE: ca, PROXY, CREDENTIAL_EXPORT: path } = data;
  const proxy = PROXY === undefined ? undefined : new URL(PROXY);
  const credentialExport = path === 'console' ? path : { path };
  return [{ name, url: new URL(url), login, ca, proxy, credentialExport }];
}

function parseLogin(own: Readonly<Record<string, string | undefined>>): OcpConnection['login'] | undefined {
  const { ACCESS_KEY_ID: id, ACCESS_KEY_SECRET: secret, USERNAME: username, PASSWORD: password } = own;
  if (id && secret && !username && !password) return { kind: 'access key', id, secret };
  if (username && password && !id && !secret) return { kind: 'user', username, password };
  return undefined;
}

function isOcpUrl(text: string): boolean {
  const { username, password, search, hash } = tryParseUrl(text) ?? {};
  return isHttpUrl(text) && `${username}${password}${search}${hash}` === '';
}

function isCredentialExportSetting(text: string): boolean {
  const rest = text.replace(/\{(?:clusterId|clusterName|obClusterId)\}/g, '');
  // Without the cluster in it the call might export the passwords of all.
  return text === 'console' || (rest !== text && /^\/[^\s#{}]*$/.test(rest));
}
