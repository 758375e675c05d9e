/** Checks the OBProxies of requests, and stores each result that has changed. */

import { isDeepStrictEqual } from 'node:util';
import { isInNoOcp, type ProxySpec } from '../../domain/cluster/proxy.ts';
import type { EventBody } from '../../domain/events/events.ts';
import { includesFollowUp } from '../../domain/follow-up/follow-up.ts';
import { listFollowUps } from '../../domain/follow-up/open-follow-ups.ts';
import { checkProxy, isProxyInSource } from '../../domain/observation/proxy-check.ts';
import { deriveIfKnown, readEach } from '../../domain/observation/snapshot.ts';
import { hasEnded, type MigrationRequest } from '../../domain/request/request.ts';
import type { EngineContext, ProxyMemory } from '../context.ts';
import { evaluate } from '../observation/snapshot-reader.ts';
import { appendEvents } from '../request/event-writer.ts';

/** A result that differs from the stored one. */
type ProxyChange = Extract<EventBody, { type: 'proxy-checked' }>;

/** Checks the OBProxies that these requests watch, with one read of each OCP's lists. */
export async function checkProxies(
  engine: EngineContext,
  requests: readonly MigrationRequest[],
): Promise<void> {
  const ocps = engine.ocps.map(({ name }) => name);
  const subjects = requests.flatMap((request) =>
    listWatchedProxies(engine, request).map((proxy) => ({
      request,
      proxy,
      source: request.spec.source,
      lastCheck: request.proxyChecks[proxy.name],
    })),
  );
  const readings = await evaluate(engine, (snapshot) =>
    readEach(subjects, (subject) => {
      const check = checkProxy(snapshot, ocps, subject);
      const isInSource = deriveIfKnown(() => isProxyInSource(snapshot, subject.source, subject.proxy));
      // A source that was removed from the settings will never answer.
      return { ...subject, check, hasFailed: isInSource === undefined && ocps.includes(subject.source) };
    }),
  );

  for (const request of new Set(subjects.map((subject) => subject.request))) {
    const changes: ProxyChange[] = [];
    const unread: string[] = [];
    const ownReadings = readings.filter((reading) => reading.request === request);
    for (const { proxy, check, lastCheck, hasFailed } of ownReadings) {
      if (hasFailed && mustRepeatCheck(engine, request, proxy)) unread.push(proxy.name);
      if (check === undefined || isDeepStrictEqual(check, lastCheck)) continue;
      changes.push({ type: 'proxy-checked', proxy: proxy.name, check });
    }
    await storeChanges(engine, request, changes, unread);
  }
}

/** Whether an OBProxy may have left unnoticed, so that its watch must not end with a failed read of the source. */
function mustRepeatCheck(
  { proxyMemories }: EngineContext,
  request: MigrationRequest,
  { name, requestedClusters }: ProxySpec,
): boolean {
  if (request.proxyChecks[name]?.isInSource === false) return false;

  // A user who closes this follow-up has given the OBProxy up, perhaps together with the source.
  if (includesFollowUp(request.closedFollowUps, { kind: 'obproxy-left-behind', proxy: name })) return false;

  const memory = proxyMemories.get(request.id);
  if (memory?.unread.includes(name) || memory?.missingSince.has(name)) return true;
  if (memory?.stage === 'ended') return false;

  const departed = request.migrations.flatMap(({ history }) => history.departed);
  return request.requestedProxies.includes(name) || requestedClusters.some((key) => departed.includes(key));
}

/** Returns how long until a request's OBProxies must be read again; `undefined` if the hourly check is enough. */
export function getProxyCheckDelayMs(engine: EngineContext, request: MigrationRequest): number | undefined {
  const watched = listWatchedProxies(engine, request);
  if (watched.length === 0) return undefined;

  const memory = engine.proxyMemories.get(request.id);
  if (memory?.stage !== getStage(request) || memory.unstoredChecks !== undefined) return 0;

  const isInDoubt = memory.missingSince.size > 0 || memory.unread.length > 0;
  const isUrgent = isInDoubt || watched.some((proxy) => mayMoveSoon(request, proxy));
  if (hasEnded(request) && !isUrgent) return undefined;

  const dueAt = memory.readAt + engine.timeouts.waitingPollMs;
  return Math.max(0, dueAt - engine.monotonicClock.now().getTime());
}

/** Whether an OBProxy awaits its takeover in the target, or someone may still act on a withdrawn request for its move-out. */
function mayMoveSoon(
  { spec, proxyChecks, requestedProxies }: MigrationRequest,
  { name }: ProxySpec,
): boolean {
  const check = proxyChecks[name];
  if (check?.isInSource === false) return spec.target !== undefined;
  return requestedProxies.includes(name) && !check?.hasLeft;
}

/** A check is due whenever this changes. */
function getStage(request: MigrationRequest): ProxyMemory['stage'] {
  if (hasEnded(request)) return 'ended';
  return request.proxyWait === undefined ? 'open' : 'waiting';
}

/** Lists all OBProxies until they were checked after the request's end, and then those that have a follow-up or may get one. */
function listWatchedProxies(
  { proxyMemories }: EngineContext,
  request: MigrationRequest,
): readonly ProxySpec[] {
  const { proxies = [] } = request.spec;
  const memory = proxyMemories.get(request.id);
  if (memory?.stage !== 'ended' || memory.unstoredChecks !== undefined) return proxies;

  const open = listFollowUps(request).map(({ proxy }) => proxy);
  return proxies.filter(
    ({ name }) => open.includes(name) || memory.missingSince.has(name) || memory.unread.includes(name),
  );
}

/** Stores the changes that can be believed. OCP's lists can be stale, so an unexpected disappearance must last a minute. */
async function storeChanges(
  engine: EngineContext,
  request: MigrationRequest,
  changes: readonly ProxyChange[],
  unread: readonly string[],
): Promise<void> {
  const readAt = engine.monotonicClock.now().getTime();
  const missingSince = new Map<string, number>();
  const confirmed: ProxyChange[] = [];
  for (const change of changes) {
    const since = engine.proxyMemories.get(request.id)?.missingSince.get(change.proxy) ?? readAt;
    const isLoss = isUnexpectedLoss(request, change);
    if (isLoss) missingSince.set(change.proxy, since);
    if (!isLoss || readAt - since >= engine.timeouts.debounceMs) confirmed.push(change);
  }

  const memory = { stage: getStage(request), readAt, missingSince, unread };
  try {
    // Another check may have stored a newer result meanwhile, which this one would overwrite.
    await appendEvents(engine, request, {
      decide: (current) => ({
        events: confirmed.filter(({ proxy }) =>
          isDeepStrictEqual(current.proxyChecks[proxy], request.proxyChecks[proxy]),
        ),
      }),
    });
  } catch (error) {
    // Users must hear of an OBProxy in no OCP even while the disk is full.
    const unstoredChecks = Object.fromEntries(confirmed.map(({ proxy, check }) => [proxy, check]));
    engine.proxyMemories.set(request.id, { ...memory, unstoredChecks });
    engine.scheduler.enqueuePublish(request.id);
    throw error;
  }

  for (const { proxy } of confirmed) missingSince.delete(proxy);
  engine.proxyMemories.set(request.id, memory);
}

/** Whether an OBProxy has just vanished from every OCP, other than by the move-out that Moveout asked for. */
function isUnexpectedLoss(
  { proxyChecks, requestedProxies }: MigrationRequest,
  { proxy, check }: ProxyChange,
): boolean {
  const lastCheck = proxyChecks[proxy];
  const wasInNoOcp = lastCheck !== undefined && isInNoOcp(lastCheck);
  const isExpected = requestedProxies.includes(proxy) && !lastCheck?.hasLeft;
  return isInNoOcp(check) && !wasInNoOcp && !isExpected;
}
