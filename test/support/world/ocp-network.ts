/** Carries Moveout's calls to the OCPs. Faults appear as HTTP responses, so that the real client classifies them. */
import { getClusterKey } from '../../../src/domain/cluster/cluster.ts';
import { RequestNotSentError } from '../../../src/ocp/errors.ts';
import type { OcpHttpRequest } from '../../../src/ocp/http/connection.ts';
import { INFO_PATH } from '../../../src/ocp/http/response.ts';
import type { RawResponse } from '../../../src/ocp/http/transport.ts';
import type { OcpBackend } from '../../../src/simulators/ocp/backend.ts';
import { createInProcessTransport } from '../../../src/simulators/ocp/simulator.ts';
import type { OcpSimulatorState } from '../../../src/simulators/ocp/state/state.ts';
import { now, SECOND, sleep } from '../system/virtual-time.ts';
import { applyBlocker, withOperatingClusters, withWrongIdc } from './blockers.ts';
import type { Faults, StartedFault } from './faults.ts';
import { getEndpoint, listAddresses, listClusterKeys } from './inventory.ts';
import type { Journal, WriteCall } from './journal.ts';
import type { Ocps } from './ocps.ts';
import { BLOCKERS, OCP_ENDPOINTS, type OcpName, type Setup } from './scenario.ts';

const SLOW_RESPONSE_MS = 12 * SECOND;
const LATE_EXECUTION_MS = 45 * SECOND;
/** The faults that only change what reads show. */
const READ_MODES: readonly string[] = ['empty', 'stale', 'restored', 'operating', ...BLOCKERS];

const toOcpResponse = (status: number, body: string): RawResponse => ({ status, body: Buffer.from(body) });
const toRejection = (status: number, code: string, message: string) =>
  toOcpResponse(status, JSON.stringify({ successful: false, status, error: { code, message } }));

const GATEWAY_ERROR = toOcpResponse(502, '<html>Bad Gateway</html>');
/** The responses of the faults in which OCP does nothing. */
const RESPONSES = {
  gateway: GATEWAY_ERROR,
  'error-500': toRejection(500, 'COM10000', 'An unknown error has occurred.'),
  forbidden: toRejection(403, 'IAM10017', 'Access is denied.'),
  'login-rejected': toRejection(401, 'IAM10001', 'The password is wrong.'),
  throttled: toRejection(429, 'COM10429', 'Too many requests.'),
  ignored: toOcpResponse(200, JSON.stringify({ successful: true, status: 200 })),
};

export type OcpNetwork = ReturnType<typeof createOcpNetwork>;

export function createOcpNetwork(world: { setup: Setup; ocps: Ocps; faults: Faults; journal: Journal }) {
  const { setup, ocps, faults, journal } = world;
  const versions: Record<string, string | undefined> = {
    hz: setup.sourceVersion,
    sh: setup.targetVersion ?? '4.4.1',
  };
  /** When a cluster list with each record was served, by `<OCP> <record ID>`. */
  const listingTimes = new Map<string, number[]>();
  const calls: { readonly at: number; readonly request: OcpHttpRequest }[] = [];
  const initialStates = ocps.getStates();
  const { callMs = 0, precheckMs = callMs, takeoverMs } = setup.durations ?? {};
  let waitingUntil = 0;

  async function execute(backend: OcpBackend, request: OcpHttpRequest): Promise<RawResponse> {
    const buildVersion = versions[backend.name];
    if (request.path === INFO_PATH && buildVersion) {
      return toOcpResponse(200, JSON.stringify({ buildVersion }));
    }
    if (OCP_ENDPOINTS.clusters.test(`${request.method} ${request.path}`)) {
      for (const record of backend.state().clusters.map(({ id }) => `${backend.name} ${id}`)) {
        const times = listingTimes.get(record) ?? [];
        times.push(now());
        listingTimes.set(record, times);
      }
    }
    if (takeoverMs !== undefined && request.path.endsWith('/takeOver')) ocps.delayNextSubtask(takeoverMs);
    return createInProcessTransport(backend).send(request, Number.POSITIVE_INFINITY);
  }

  /** Resolves to `undefined` if no response arrives. */
  async function serve(backend: OcpBackend, request: OcpHttpRequest, fault: StartedFault<'ocp'> | undefined) {
    const executeOn = (state: OcpSimulatorState) => execute({ ...backend, state: () => state }, request);
    switch (fault?.mode) {
      case undefined:
        return execute(backend, request);
      case 'slow':
        return sleep(SLOW_RESPONSE_MS).then(() => execute(backend, request));
      case 'empty':
        return executeOn({ ...backend.state(), clusters: [], hosts: [], tasks: [] });
      case 'stale':
        return executeOn(fault.states.get(fault.ocp) ?? backend.state());
      case 'restored':
        return executeOn(applyBlocker(initialStates.get(fault.ocp) ?? backend.state(), 'hosts-offline'));
      case 'operating':
        return executeOn(withOperatingClusters(backend.state()));
      case 'wrong-idc':
        return execute(
          {
            ...backend,
            getTakeoverContext: () => ({
              ...backend.getTakeoverContext(),
              state: withWrongIdc(backend.state()),
            }),
          },
          request,
        );
      case 'busy':
      case 'hosts-offline':
      case 'host-added':
      case 'proxy-linked':
        return executeOn(applyBlocker(backend.state(), fault.mode));
      case 'lost-response':
        return void (await execute(backend, request));
      case 'late':
        setTimeout(() => void execute(backend, request), LATE_EXECUTION_MS);
        return GATEWAY_ERROR;
      case 'duplicated':
        return execute(backend, request).then(() => execute(backend, request));
      case 'partial':
        return execute(backend, withoutOfflineHosts(request, backend.state()));
      case 'refused':
      case 'timeout':
        return undefined;
      case 'gateway':
      case 'error-500':
      case 'forbidden':
      case 'login-rejected':
      case 'throttled':
      case 'ignored':
        return RESPONSES[fault.mode];
    }
  }

  function recordWrite(ocp: OcpName, request: OcpHttpRequest) {
    const { path, body } = request;
    const call = path.split('/').at(-1) as WriteCall;
    const before = ocps.getStates();
    const cluster = findClusterKey(setup, before.get(ocp), request);
    return journal.add('write', { ocp, call, path, body, cluster, before, outcome: 'unknown' });
  }

  return {
    /** Sends a request to an OCP, and fails as the real transport does. */
    async send(ocp: OcpName, request: OcpHttpRequest, timeoutMs: number): Promise<RawResponse> {
      calls.push({ at: now(), request });
      const backend = ocps.backends.get(ocp);
      const fault = faults
        .list('ocp')
        .find((candidate) => candidate.ocp === ocp && isHit(candidate, request));
      if (backend === undefined || fault?.mode === 'refused') throw new RequestNotSentError('Not sent.');
      const write = request.method === 'POST' && fault?.mode !== 'throttled' && recordWrite(ocp, request);
      const durationMs = OCP_ENDPOINTS.precheck.test(request.path) ? precheckMs : callMs;
      const isInTime = durationMs <= timeoutMs;
      if (isInTime && durationMs > 0) await sleep(durationMs);
      const response = isInTime ? await serve(backend, request, fault) : undefined;
      if (response === undefined) {
        waitingUntil = Math.max(waitingUntil, now() + timeoutMs);
        await sleep(timeoutMs);
        throw new DOMException('Timed out.', 'TimeoutError');
      }
      // The response to a duplicate says nothing about the first call.
      if (write && response !== GATEWAY_ERROR && fault?.mode !== 'duplicated') {
        write.outcome = toOutcome(response);
      }
      return response;
    },
    /** Returns when the OCP served a cluster list with this record, oldest first. */
    getListingTimes: (ocp: OcpName, recordId: number | undefined) =>
      listingTimes.get(`${ocp} ${recordId}`) ?? [],
    /** Whether a call has been waiting for its timeout at some time after `since`. */
    hadTimeout: (since: number) => waitingUntil > since,
    /** Lists the calls that any OCP has received from `since` on, as `<method> <path>`. */
    listCalls: (since: number) =>
      calls.filter(({ at }) => at >= since).map(({ request: { method, path } }) => `${method} ${path}`),
    countCalls: () => calls.length,
  };
}

function withoutOfflineHosts(request: OcpHttpRequest, { hosts }: OcpSimulatorState): OcpHttpRequest {
  const { hostIdList } = request.body as { hostIdList: readonly number[] };
  const isOnline = (id: number) => hosts.some((host) => host.id === id && host.status !== 'OFFLINE');
  return { ...request, body: { hostIdList: hostIdList.filter(isOnline) } };
}

function toOutcome({ status, body }: RawResponse) {
  if (status !== 200) return 'rejected';
  return body.includes('"valid":false') ? 'objected' : 'accepted';
}

function isHit(
  { mode, endpoints, rate = 1, random }: StartedFault<'ocp'>,
  { method, path }: OcpHttpRequest,
): boolean {
  if (method === 'POST' && READ_MODES.includes(mode)) return false;
  return (endpoints === undefined || OCP_ENDPOINTS[endpoints].test(`${method} ${path}`)) && random() < rate;
}

/** Finds the cluster that a POST is about, from its address, its task or the ID in its path. */
function findClusterKey(setup: Setup, state: OcpSimulatorState | undefined, { path, body }: OcpHttpRequest) {
  const { address, port } = (body ?? {}) as { address?: string; port?: number };
  if (address !== undefined) {
    return listClusterKeys(setup).find(
      (key) => listAddresses(key).includes(address) && getEndpoint(key).port === port,
    );
  }
  const id = Number(/\/(\d+)\//.exec(path)?.[1]);
  const cluster = path.includes('/tasks/')
    ? state?.tasks.find(({ record }) => record.id === id)?.subject.cluster
    : state?.clusters.find((record) => record.id === id);
  return cluster && getClusterKey(cluster);
}
