/** Opens the envelope of OCP's answers: gives the data, or throws the reason of a refusal. */
import { z } from 'zod';
import { createMasker } from '../../lib/redaction.ts';
import { OcpError } from '../../ports/ocp-client.ts';
import { classifyError } from '../error-classifier.ts';
import { formatRejectionMessage } from '../errors.ts';
import { encodeBasicAuth } from './auth.ts';
import type { OcpHttpRequest } from './connection.ts';
import { getOcpSettingName, type OcpConnection } from './connection.ts';
import type { RawResponse } from './transport.ts';

export const lenientStringSchema = z.union([z.string(), z.number()]).transform(String).catch('');

/** The defaults only affect how a failure is described. `successful` alone decides whether there is one. */
const apiErrorSchema = z.object({
  /** A number up to V4.2.1, a text after. */
  code: lenientStringSchema,
  message: lenientStringSchema,
  /** The real reasons. */
  subErrors: z.array(z.object({ message: lenientStringSchema }).catch({ message: '' })).catch([]),
});

const envelopeSchema = z.object({
  successful: z.boolean(),
  /** OCP repeats the HTTP status here. If it sends an error with HTTP 200, only this field says so. */
  status: z.int().catch(0),
  data: z.unknown().optional(),
  error: apiErrorSchema.catch({ code: '', message: '', subErrors: [] }),
});

/** The one call whose answer has no envelope. */
export const INFO_PATH = '/api/v2/info';

/** Gives the data of an answer. Throws {@link OcpError} when OCP refused, or when it is no answer of OCP's API. */
export function createResponseParser(connection: OcpConnection) {
  const { name: ocp, login } = connection;
  const own = login.kind === 'user' ? [login.password, encodeBasicAuth(login)] : [login.id, login.secret];
  const answeredCalls = new Set<string>();
  return (call: OcpHttpRequest, { status, body }: RawResponse): unknown => {
    const name = `${call.method} ${call.path.replaceAll(/\d+/g, '*')}`;
    const json = tryParseJson(body);
    const { data: read } = envelopeSchema.safeParse(json);
    if (read === undefined && call.path === INFO_PATH && status === 200 && json) return json;
    if (read !== undefined) {
      answeredCalls.add(name);
      const masked = createMasker([...own, ...extractSecrets(call.body)]);
      return unwrapEnvelope({ ...read, status: Math.max(status, read.status) }, connection, call, masked);
    }
    const isPage = isHtml(body);
    // OCP answers unknown paths with its console's page. So may a gateway that has passed the call on: a POST may have had an effect.
    if (isPage && status === 200 && answeredCalls.size > 0 && !answeredCalls.has(name)) {
      const message = `OCP ${ocp} has no call ${call.method} ${call.path}.`;
      throw new OcpError({ message }, { unanswered: call.method !== 'GET' });
    }
    const what = isPage ? 'a web page' : 'something else';
    const message = `OCP ${ocp} did not answer as OCP's API does, but with ${what} (HTTP ${status}). Check ${getOcpSettingName(ocp, 'URL')}.`;
    throw new OcpError({ message }, { unanswered: true });
  };
}

/** Passwords and storage keys in what is sent. An address may hold some, too, behind a `?` or before an `@`. */
export function extractSecrets(sent: unknown): readonly string[] {
  const found: string[] = [];
  JSON.stringify(sent, (name, value: unknown) => {
    if (typeof value === 'string' && /password|key/i.test(name)) found.push(value);
    if (typeof value === 'string' && /url/i.test(name) && /[?@]/.test(value))
      found.push(...value.split(/[?@:&=]|\/\//));
    return value;
  });
  return found;
}

function unwrapEnvelope(
  { successful, data, error, status }: z.infer<typeof envelopeSchema>,
  connection: OcpConnection,
  call: OcpHttpRequest,
  masked: (words: string) => string,
): unknown {
  if (status < 300 && successful) return data;
  const said = [...error.subErrors, error].map(({ message }) => message);
  const classification = classifyError({ status, code: error.code, messages: said });
  const code = masked(error.code);
  const failure = {
    message: formatRejectionMessage(connection, call, {
      status,
      kind: classification?.kind,
      reasons: said.map(masked),
    }),
    ...classification,
    ocp: connection.name,
    ...(/^[\w.-]{1,64}$/.test(code) && { code }),
  };
  // A reason makes it a refusal, whatever the status. A 5xx without one leaves open whether OCP did something.
  const isReason = (text: string) => !['', '0'].includes(text);
  throw new OcpError(failure, { unanswered: status >= 500 && ![error.code, ...said].some(isReason) });
}

/** Whether OCP itself answered, and no gateway in its place. */
export function isOcpResponse(body: Buffer): boolean {
  return envelopeSchema.safeParse(tryParseJson(body)).success;
}

/** Undefined if the body is not JSON. Drops fields that are null; a body that is only `null` stays null. */
export function tryParseJson(body: Buffer): unknown {
  try {
    return stripNulls(JSON.parse(body.toString())) ?? null;
  } catch {
    // The caller reports a body that is not JSON. The parser's error may quote a secret.
    return undefined;
  }
}

/** Several times as quick as a reviver: lists of an OCP are long. */
function stripNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(stripNulls);
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const kept: Record<string, unknown> = {};
  for (const [key, one] of Object.entries(value)) if (one !== null) kept[key] = stripNulls(one);
  return kept;
}

export function isHtml(body: Buffer): boolean {
  return /^\s*</.test(body.toString('latin1', 0, 200));
}
