/** Makes the simulated OCPs respond as a real one might. */
import { isDeepStrictEqual } from 'node:util';
import type { OcpHttpRequest } from '../../../src/ocp/http/connection.ts';
import { now, SECOND, sleep } from '../system/virtual-time.ts';
import type { World } from '../world/world.ts';

// biome-ignore lint/suspicious/noExplicitAny: A variation may reshape any part of a request or a response.
export type ApiData = Record<string, any>;

interface Call {
  readonly body: ApiData;
  /** The seconds since an OCP first accepted this operation; negative until then. */
  secondsSince(operation: 'moveOut' | 'takeOver'): number;
  /** Returns the simulator's response, optionally to another body. */
  forward(body?: ApiData): Promise<ApiData>;
}

/** Returns an envelope or a web page. `undefined` leaves the call to the simulator. */
export type Responder = (call: Call) => Promise<ApiData | string | undefined> | ApiData | string | undefined;

/**
 * Responders by pattern: a regular expression for the end of `<OCP> <method> <path>`. The first match applies.
 * `a|b` stands for two patterns, each of which must have an effect.
 */
export type Variation = Readonly<Record<string, Responder>>;

/** Responds with success and this data. The simulator does not see the call. */
export const respondWith = (data?: unknown) => () => ({ successful: true, status: 200, data });

/** Responds with an error of OCP. The simulator does not see the call. */
export const rejectWith = (status: number, code: string, message: string) => () => ({
  successful: false,
  status,
  error: { code, message },
});

/** Rejects a call for a cause that Moveout does not recognize. */
export const rejectCall = rejectWith(400, 'OBE19999', 'Not today.');

/** Holds a call back, and then passes it on. */
export const delayBySeconds =
  (seconds: number): Responder =>
  ({ forward }) =>
    sleep(seconds * SECOND).then(() => forward());

/** Applies a responder while the condition holds, and otherwise leaves the call to the simulator. */
export const respondIf =
  (condition: (call: Call) => boolean, respond: Responder): Responder =>
  (call) =>
    condition(call) ? respond(call) : undefined;

/** Overwrites fields in the data of a successful response. */
export const patchData =
  (getChanges: (data: ApiData) => ApiData | false): Responder =>
  async ({ forward }) => {
    const response = await forward();
    return response.data
      ? { ...response, data: { ...response.data, ...getChanges(response.data) } }
      : response;
  };

/** Builds the data with which OCP accepts a strategy, and names the tasks that set it up. */
export const buildAcceptance = (...taskIdList: number[]) => ({
  backupObjectOpsResultList: [{ beSuccessful: true, taskIdList }],
});

/** Makes the OCPs show a strategy's setup task with this status. */
export const showTask = (id: number, status: string): Variation => ({
  [`instances/${id}`]: respondWith({
    id,
    name: 'Back up',
    status,
    subtasks: [{ id: 1, name: 'Start log backup', status }],
  }),
});

/** Makes a precheck fail with this objection. */
export const failPrecheck = (message: string) =>
  patchData(() => ({ result: { valid: false, messages: [message] } }));

/** Replaces the rows of a list. */
export const replaceRows = (replace: (rows: ApiData[]) => ApiData[]) =>
  patchData((data) => {
    const contents = replace(data.contents);
    return { contents, page: { ...data.page, totalElements: contents.length } };
  });

/** Overwrites fields in each row of a list. */
export const patchRows = (getChanges: (row: ApiData) => ApiData | false) =>
  replaceRows((rows) => rows.map((row) => ({ ...row, ...getChanges(row) })));

export interface AppliedVariation {
  /** The patterns that have not yet changed a call, its response or its duration. */
  readonly ineffectivePatterns: ReadonlySet<string>;
  end(): void;
}

/** Applies a variation until `end` is called. */
export function applyVariation({ network }: World, variation: Variation): AppliedVariation {
  const { send } = network;
  const rules = Object.entries(variation).flatMap(([patterns, respond]) =>
    patterns.split('|').map((pattern) => ({ pattern, respond })),
  );
  const ineffectivePatterns = new Set(rules.map(({ pattern }) => pattern));
  const acceptedAt = new Map<string | undefined, number>();
  const secondsSince = (operation: string) => (now() - (acceptedAt.get(operation) ?? Infinity)) / SECOND;

  network.send = async (ocp, request: OcpHttpRequest, timeoutMs) => {
    const { method, path } = request;
    async function forward(body = request.body) {
      const response = await send(ocp, { ...request, body }, timeoutMs);
      const operation = path.split('/').at(-1);
      if (response.status === 200 && !acceptedAt.has(operation)) acceptedAt.set(operation, now());
      return response;
    }

    const rule = rules.find(({ pattern }) => new RegExp(`${pattern}$`).test(`${ocp} ${method} ${path}`));
    if (rule === undefined) return forward();

    // The simulator's response counts as the usual one only if it got the same call at the same time.
    const sentAt = now();
    let usualResponse: unknown;
    const response = await rule.respond({
      body: request.body ?? {},
      secondsSince,
      async forward(body) {
        const isUsualCall = now() === sentAt && isDeepStrictEqual(body ?? request.body, request.body);
        const json = String((await forward(body)).body);
        if (isUsualCall) usualResponse = JSON.parse(json);
        return JSON.parse(json);
      },
    });
    if (response === undefined) return forward();
    if (!isDeepStrictEqual(response, usualResponse)) ineffectivePatterns.delete(rule.pattern);

    if (typeof response === 'string') return { status: 200, body: Buffer.from(response) };
    return { status: response.status ?? 200, body: Buffer.from(JSON.stringify(response)) };
  };
  return { ineffectivePatterns, end: () => void Object.assign(network, { send }) };
}

/** Fails if a pattern has had no effect, because its story has then not tested what it says. */
export function assertVariationsHadEffect(variations: readonly AppliedVariation[]): void {
  const patterns = variations.flatMap(({ ineffectivePatterns }) => [...ineffectivePatterns]);
  if (patterns.length > 0) throw new Error(`These patterns had no effect: ${patterns.join(', ')}`);
}
