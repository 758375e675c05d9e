/**
 * Unwraps OCP's response envelope: returns its data, or throws the error it contains. See "API call description":
 * https://github.com/oceanbase/ocp-doc/blob/V4.2.2/en-US/1900.reference-guide/200.api-reference/200.api-call-description.md
 */
import { uniq } from 'es-toolkit';
import * as z from 'zod';
import type { Failure } from '../../domain/failure/failure.ts';
import { OcpError, UnexpectedResponseError } from '../../ports/ocp-client.ts';
import { classifyError } from '../error-classifier.ts';
import { describeRejection, explainGatewayStatus } from '../errors.ts';
import { createOcpTextMasker } from '../redaction.ts';
import { encodeBasicAuth } from './auth.ts';
import type { OcpHttpRequest } from './connection.ts';
import { getOcpSettingName, type OcpConnection } from './connection.ts';
import type { RawResponse } from './transport.ts';

/** Accepts a string or a number as a string. Anything else becomes the empty string. */
export const lenientStringSchema = z.union([z.string(), z.number()]).transform(String).catch('');

/** The defaults only affect how a failure is described. `successful` alone decides whether there is one. */
const apiErrorSchema = z
  .object({
    /** A number up to V4.2.1, and a string in later versions. */
    code: lenientStringSchema,
    message: lenientStringSchema,
    /** The underlying causes, which are usually more specific than `message`. */
    subErrors: z.array(z.object({ message: lenientStringSchema }).catch({ message: '' })).catch([]),
  })
  .catch({ code: '', message: '', subErrors: [] });

const envelopeSchema = z.object({
  successful: z.boolean(),
  /** OCP repeats the HTTP status here. If it sends an error with HTTP 200, only this field says so. */
  status: z.int().catch(0),
  data: z.unknown().optional(),
  error: z.unknown().optional(),
});

/** The version endpoint, which is the only one whose response has no envelope. */
export const INFO_PATH = '/api/v2/info';

/**
 * Creates a function that extracts the data from the responses of one OCP.
 *
 * That function throws {@link OcpError} if OCP reported an error or the response is not from OCP's API.
 * Secrets from the login and the request are masked in the error.
 */
export function createResponseParser(
  connection: OcpConnection,
): (request: OcpHttpRequest, response: RawResponse) => unknown {
  // These are the endpoints that have returned an envelope, with IDs replaced by `*`.
  const knownEndpoints = new Set<string>();

  return (request, response) => {
    const { status, body } = response;
    const endpoint = `${request.method} ${request.path.replaceAll(/\d+/g, '*')}`;
    const json = tryParseJson(body);
    const { data: envelope } = envelopeSchema.safeParse(json);

    if (envelope === undefined) {
      if (request.path === INFO_PATH && status === 200 && json) return json;

      // Once another endpoint has worked, the OCP's URL is right, so this endpoint may be what is missing.
      const mayBeUnsupported = knownEndpoints.size > 0 && !knownEndpoints.has(endpoint);
      throw createNonApiResponseError(connection, request, response, mayBeUnsupported);
    }
    knownEndpoints.add(endpoint);

    const worstStatus = Math.max(status, envelope.status);
    if (worstStatus < 300 && envelope.successful) return envelope.data;

    const error = apiErrorSchema.parse(envelope.error);
    throw toOcpError({ status: worstStatus, error }, connection, request);
  };
}

/** Creates the error for a response without OCP's envelope, such as a page of its console or of a gateway. */
function createNonApiResponseError(
  { name: ocpName, proxy }: OcpConnection,
  { method, path }: OcpHttpRequest,
  { status, body, redirectUrl }: RawResponse,
  mayBeUnsupported: boolean,
): OcpError {
  if (redirectUrl !== undefined) {
    const message = formatRedirect(ocpName, path, status, redirectUrl);
    return new OcpError({ message, ocp: ocpName }, { outcome: 'unknown' });
  }

  const isPage = isHtml(body);

  // OCP serves its console page for unknown paths. A gateway may also return a page after forwarding the
  // request, so a POST may still have taken effect.
  if (isPage && status === 200 && mayBeUnsupported) {
    const message = `OCP ${ocpName} does not support ${method} ${path}.`;
    return new OcpError({ message, ocp: ocpName }, { outcome: method === 'GET' ? 'rejected' : 'unknown' });
  }

  const bodyDescription = isPage ? 'a web page' : 'an unexpected response';
  // A 5xx page says nothing about the path.
  const pathAdvice = isPage && status < 500 ? ', which must not include the path of a console page' : '';
  const setting = getOcpSettingName(ocpName, 'URL');
  const cause = explainGatewayStatus(status);
  const advice =
    cause === undefined ? `Check ${setting}${pathAdvice}.` : `${cause} Otherwise, check ${setting}.`;
  const proxyAdvice =
    proxy === undefined ? '' : ` Also check the proxy in ${getOcpSettingName(ocpName, 'PROXY')}.`;
  const message = `OCP ${ocpName} returned ${bodyDescription} instead of API data (HTTP ${status}). ${advice}${proxyAdvice}`;
  return new OcpError({ message, ocp: ocpName }, { outcome: 'unknown' });
}

/** Explains a redirect. Only one that keeps the endpoint's path reveals another address of the OCP. */
function formatRedirect(ocpName: string, path: string, status: number, { origin, pathname }: URL): string {
  const setting = getOcpSettingName(ocpName, 'URL');
  if (pathname.endsWith(path)) {
    const address = `${origin}${pathname.slice(0, -path.length)}`;
    return `OCP ${ocpName} redirects to ${address} (HTTP ${status}), and Moveout does not follow redirects. If that is this OCP's address, put it in ${setting}.`;
  }
  return `OCP ${ocpName} redirects to a page at ${origin} (HTTP ${status}). Check ${setting}, which must lead directly to OCP, without a login gateway or the path of a console page.`;
}

/** Parses the data of a response. Throws {@link UnexpectedResponseError} if it does not match the schema. */
export function parseData<T>(ocpName: string, path: string, schema: z.ZodType<T>, data: unknown): T {
  const parsed = schema.safeParse(data, { reportInput: true });
  if (parsed.success) return parsed.data;
  throw new UnexpectedResponseError(ocpName, path, uniq(parsed.error.issues.map(describeField)));
}

/** Names a field and its received type, such as `data.contents[].id (string)`. */
function describeField({ path, input }: z.core.$ZodIssue): string {
  const steps = path.map((key) => (typeof key === 'number' ? '[]' : `.${String(key)}`));
  const type = Array.isArray(input) ? 'array' : typeof input;
  return `data${steps.join('')} (${input === undefined ? 'missing' : type})`;
}

/** Creates the function that makes an OCP's text safe to quote. It masks the login, `secrets` and labeled secrets. */
export function createResponseMasker(
  { login }: OcpConnection,
  secrets: readonly string[],
): (text: string) => string {
  const loginSecrets =
    login.kind === 'user' ? [login.password, encodeBasicAuth(login)] : [login.id, login.secret];
  return createOcpTextMasker([...loginSecrets, ...secrets]);
}

/**
 * Collects the passwords and storage keys in a request body, so that they can be masked.
 *
 * A URL may also contain secrets, after a `?` or before an `@`. All parts of such a URL are included.
 */
export function extractSecrets(requestBody: unknown): readonly string[] {
  const secrets: string[] = [];
  // The replacer is used only to visit every nested value.
  JSON.stringify(requestBody, (name, value: unknown) => {
    if (typeof value === 'string' && /password|key|secret/i.test(name)) secrets.push(value);
    if (typeof value === 'string' && /url/i.test(name) && /[?@]/.test(value)) {
      secrets.push(...value.split(/[?@:&=]|\/\//));
    }
    return value;
  });
  return secrets;
}

/** Converts the error in OCP's envelope: classifies it, masks its secrets, and decides whether it is a rejection. */
function toOcpError(
  { error, status }: { readonly error: z.infer<typeof apiErrorSchema>; readonly status: number },
  connection: OcpConnection,
  request: OcpHttpRequest,
): OcpError {
  const mask = createResponseMasker(connection, extractSecrets(request.body));
  const messages = [...error.subErrors, error].map(({ message }) => message);
  const classification = classifyError({ status, code: error.code, messages });
  const rejection = { status, kind: classification?.kind, reasons: messages.map(mask) };
  let failure: Failure = {
    ...describeRejection(connection, request, rejection),
    ...classification,
    ocp: connection.name,
  };

  // The code is kept only if it looks like one, such as OBE11015.
  const code = mask(error.code);
  if (/^[\w.-]{1,64}$/.test(code)) failure = { ...failure, code };

  if (status < 500) return new OcpError(failure, { outcome: 'rejected' });

  // After a 5xx, any reason shows that OCP did not execute a write. A read may just have hit a passing fault, which
  // says nothing about what it asked for, unless the code has a definite meaning.
  const hasReason = [error.code, ...messages].some((text) => text !== '' && text !== '0');
  const isConclusive = request.method === 'GET' ? classification?.certainty === 'definite' : hasReason;
  return new OcpError(failure, { outcome: isConclusive ? 'rejected' : 'unknown' });
}

/** Whether a body has OCP's envelope, and so came from OCP rather than from a gateway. */
export function isOcpResponse(body: Buffer): boolean {
  return envelopeSchema.safeParse(tryParseJson(body)).success;
}

/**
 * Parses a JSON body and drops fields that are null. A body that is just `null` stays null.
 *
 * @returns undefined if the body is not JSON.
 */
export function tryParseJson(body: Buffer): unknown {
  try {
    const text = body.toString();
    const json: unknown = JSON.parse(text);
    return text.includes('null') ? (stripNulls(json) ?? null) : json;
  } catch {
    // The caller reports a body that is not JSON. The parser's error may quote a secret.
    return undefined;
  }
}

/** Removes null fields recursively. On OCP's long lists, this is several times faster than a JSON reviver. */
function stripNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(stripNulls);
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const stripped: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(value)) {
    if (field !== null) stripped[key] = stripNulls(field);
  }
  return stripped;
}

/** Whether a body starts like an HTML page. */
export function isHtml(body: Buffer): boolean {
  return /^\s*</.test(body.toString('latin1', 0, 200));
}
