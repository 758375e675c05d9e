/** Makes the simulated OCPs respond as a real one might. */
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

/** Responders by the end of `<OCP> <method> <path>`, as a regular expression. */
export type Variation = Readonly<Record<string, Responder>>;

export const respondWith = (data?: unknown) => () => ({ successful: true, status: 200, data });

export const rejectWith = (status: number, code: string, message: string) => () => ({
  successful: false,
  status,
  error: { code, message },
});

/** A rejection whose cause Moveout does not recognize. */
export const rejectCall = rejectWith(400, 'OBE19999', 'Not today.');

export const delayBySeconds =
  (seconds: number): Responder =>
  ({ forward }) =>
    sleep(seconds * SECOND).then(() => forward());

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

/** OCP's acceptance of a strategy. Its samples have a task for that of a cluster. */
export const buildAcceptance = (...taskIdList: number[]) => ({
  backupObjectOpsResultList: [{ beSuccessful: true, taskIdList }],
});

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

export const replaceRows = (replace: (rows: ApiData[]) => ApiData[]) =>
  patchData((data) => {
    const contents = replace(data.contents);
    return { contents, page: { ...data.page, totalElements: contents.length } };
  });

export const patchRows = (getChanges: (row: ApiData) => ApiData | false) =>
  replaceRows((rows) => rows.map((row) => ({ ...row, ...getChanges(row) })));

/** Applies a variation until `end` is called. */
export function applyVariation({ network }: World, variation: Variation) {
  const { send } = network;
  const acceptedAt = new Map<string | undefined, number>();
  const unused = new Set(Object.keys(variation));
  const secondsSince = (operation: string) => (now() - (acceptedAt.get(operation) ?? Infinity)) / SECOND;

  network.send = async (ocp, request: OcpHttpRequest, timeoutMs) => {
    const { method, path } = request;
    async function forward(body = request.body) {
      const response = await send(ocp, { ...request, body }, timeoutMs);
      const operation = path.split('/').at(-1);
      if (response.status === 200 && !acceptedAt.has(operation)) acceptedAt.set(operation, now());
      return response;
    }
    const [pattern = '', respond] =
      Object.entries(variation).find(([key]) => new RegExp(`(${key})$`).test(`${ocp} ${method} ${path}`)) ??
      [];
    const response = await respond?.({
      body: request.body ?? {},
      secondsSince,
      forward: async (body) => JSON.parse(String((await forward(body)).body)),
    });
    if (response === undefined) return forward();
    unused.delete(pattern);
    if (typeof response === 'string') return { status: 200, body: Buffer.from(response) };
    return { status: response.status ?? 200, body: Buffer.from(JSON.stringify(response)) };
  };
  /** `unused` has the patterns whose responder has not responded yet. */
  return { unused, end: () => Object.assign(network, { send }) };
}
