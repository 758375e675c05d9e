/** Deliberate bugs in the engine and the publisher. The simulation must catch each one. */
import type { Mutation } from '../acceptance/mutations.ts';

export interface PlantedBug extends Pick<Mutation, 'file' | 'search' | 'replacement'> {
  /** What Moveout does wrong. */
  readonly title: string;
  /** A seed that catches it, which is tried first to save time. */
  readonly seed?: number;
}

const RECONCILER = 'engine/migration/migration-reconciler.ts';

/** Each of these reverts the fix of a defect in `regressions.ts`. */
export const REVERTED_FIXES: readonly PlantedBug[] = [
  {
    title: 'reconciles only the first migration in progress',
    file: RECONCILER,
    search: 'index !== next && !isInProgress(migration)',
    replacement: 'index !== next && index !== request.migrations.findIndex(isInProgress)',
  },
  {
    title: 'skips the preparation once any cluster has left the source',
    file: 'domain/migration/history.ts',
    search: "Object.values(knownLocations).includes('source')",
    replacement: "Object.values(knownLocations).every((location) => location === 'source')",
  },
  {
    title: 'shows the preflight checks as passed although they never ran',
    file: 'domain/status/progress-steps.ts',
    search: 'isDone: startedAt !== undefined',
    replacement: 'isDone: true',
  },
  {
    title: 'moves a cluster out although its backup strategy is unreadable',
    file: 'engine/migration/steps/preflight.ts',
    search: 'if (isUnreadBackupApproved(clusterSpec, unread)) return;',
    replacement: 'return;',
  },
  {
    title: 'keeps a backup strategy that the source no longer has',
    file: 'domain/follow-up/cluster-record.ts',
    search: 'isUnread ? [strategy] : []',
    replacement: '[strategy]',
  },
  {
    title: 'waits for the record of an aborted takeover to become stable',
    file: 'engine/observation/observer.ts',
    search: 'isManaged && migration.knownLocations[key] !== role',
    replacement: 'migration.knownLocations[key] !== role',
  },
  {
    title: 'fails on an OCP that is no longer configured',
    file: 'engine/ocp-lookup.ts',
    search: '  return {\n    name,',
    replacement: "  throw new OcpError({ message }, { outcome: 'unknown' });\n  return {\n    name,",
  },
  {
    title: 'counts a start as missed once a freeze has begun',
    file: 'domain/schedule/start-time.ts',
    search: "if (isMissed) return 'never';",
    replacement: "if (isMissed || isOver) return 'never';",
  },
  {
    title: 'takes a move-out for the resend of a takeover',
    file: 'domain/migration/migration-fold.ts',
    search: 'const isSameDestination = destination === migration.destination;',
    replacement: 'const isSameDestination = true;',
  },
  {
    title: 'forgets the hosts of a standby when the migration starts',
    file: 'domain/migration/migration-fold.ts',
    search: "event.type === 'started' && !mayHaveLeftSource(migration)",
    replacement: "event.type === 'started'",
  },
  {
    title: 'does not look at the clock after the last preflight checks',
    file: 'engine/migration/steps/move-out.ts',
    search: 'waitForStart(context) ??',
    replacement: '',
  },
  {
    title: 'takes an error from the task API for an outage',
    file: 'engine/observation/observer.ts',
    search: 'await ignoreReportedFailure(',
    replacement: 'await (',
  },
];

export const MUTATIONS: readonly PlantedBug[] = [
  {
    title: 'sends an operation again after a lost response',
    seed: 10,
    file: 'engine/migration/steps/send-once.ts',
    search: "if (error.outcome === 'not-sent') {",
    replacement: "if (error.outcome !== 'rejected') {",
  },
  {
    title: 'sends an operation whose intent was not stored',
    seed: 556,
    file: 'engine/migration/steps/send-once.ts',
    search: 'if (!(await context.record(intent))) return requeueNow;',
    replacement: 'await context.record(intent).catch(() => undefined);',
  },
  {
    title: 'delivers no credentials',
    seed: 2,
    file: 'engine/migration/steps/credential-delivery.ts',
    search: 'clusterSpec === undefined || request.spec.exportedInConsole',
    replacement: 'true',
  },
  {
    title: 'takes a failed task for a successful one',
    seed: 11,
    file: 'engine/observation/task-reader.ts',
    search: "task.state === 'aborted' ? 'rolled-back' : task.state;",
    replacement: "task.state === 'failed' ? 'succeeded' : task.state;",
  },
  {
    title: 'keeps the secrets of an ended request',
    seed: 1,
    file: 'engine/secrets/request-secrets.ts',
    search: 'if (hasEnded(request)) return secretStore.delete(id);',
    replacement: 'if (hasEnded(request)) return;',
  },
  {
    title: 'forgets the open requests at startup',
    seed: 21,
    file: 'app/app.ts',
    search: 'for (const { request } of active) scheduler.enqueue(request.id);',
    replacement: '',
  },
  {
    title: 'starts a migration in a paused request',
    seed: 15,
    file: 'domain/request/request.ts',
    search: 'return { ...request, isPaused: true, paused: { by: actor, at, downSince: event.downSince } };',
    replacement: 'return { ...request, paused: { by: actor, at, downSince: event.downSince } };',
  },
  {
    title: 'starts a migration after downtime',
    seed: 15,
    file: 'engine/request/downtime-guard.ts',
    search: 'const wasDown = downtimeMs > DOWNTIME_THRESHOLD_MS;',
    replacement: 'const wasDown = false;',
  },
  {
    title: 'starts a migration of a canceled request',
    seed: 9,
    file: 'domain/request/sequencing.ts',
    search: 'if (!isClosed) return migrations;',
    replacement: 'return migrations;',
  },
  {
    title: 'continues after a rollback or a hand-off',
    seed: 81,
    file: 'domain/request/sequencing.ts',
    search: "(after.outcome === 'rolled-back' || after.outcome === 'handed-off')",
    replacement: 'false',
  },
  {
    title: 'starts the next migration while one is stalled',
    seed: 7,
    file: 'domain/request/sequencing.ts',
    search:
      "if (activeIndex >= 0) return migrations[activeIndex]?.stallReason === undefined ? activeIndex : 'operator';",
    replacement:
      'if (activeIndex >= 0 && migrations[activeIndex]?.stallReason === undefined) return activeIndex;',
  },
  {
    title: 'starts migrations in the last half hour of the night',
    seed: 69,
    file: 'domain/schedule/start-time.ts',
    search: 'isNightly ? MIN_OFF_PEAK_REMAINING_MS : 0',
    replacement: '0',
  },
  {
    title: 'waits five minutes even while a cluster is unmanaged',
    seed: 102,
    file: 'engine/migration/retry-policy.ts',
    search: '? timeouts.unmanagedStallAfterMs',
    replacement: '? timeouts.stallAfterMs',
  },
  {
    title: 'ignores a third OCP before a takeover',
    seed: 484,
    file: 'engine/observation/observer.ts',
    search: 'specsToProbe.length === 0 ? []',
    replacement: 'true ? []',
  },
  {
    title: 'never retries a blocked migration',
    seed: 4,
    file: 'engine/migration/blocked-retry.ts',
    search: 'engine.timeouts.blockedRecheckMs)) return undefined;',
    replacement: 'Number.POSITIVE_INFINITY)) return undefined;',
  },
  {
    title: 'alerts without mentioning anyone',
    seed: 7,
    file: 'slack/thread/alerts.ts',
    search: "if (problem.state !== 'blocked') return 'mention';",
    replacement: "if (problem.state !== 'blocked') return 'line';",
  },
  {
    title: 'mentions users after each finished migration',
    seed: 1,
    file: 'slack/thread/timeline.ts',
    search: 'announcesPause ? format',
    replacement: 'true ? format',
  },
  {
    title: 'posts no all-clear',
    seed: 4,
    file: 'slack/thread/alerts.ts',
    search: "if (episode.notice !== 'none') recoveries.push({ ...episode, goneAt });",
    replacement: '',
  },
  {
    title: 'notes a reply as posted before posting it',
    seed: 69,
    file: 'slack/thread/replies.ts',
    search: 'for (const reply of replies) await postBelowProgress(thread, reply);',
    replacement:
      'await thread.save(cursor);\n    for (const reply of replies) await postBelowProgress(thread, reply);',
  },
  {
    title: 'sends no direct message if the channel rejects a reply',
    seed: 47,
    file: 'slack/thread/publisher.ts',
    search: 'if (texts.length > 0 || isFirstNotice) {',
    replacement: 'if (false) {',
  },
  {
    title: 'never believes an empty host list',
    seed: 14,
    file: 'engine/migration/steps/host-deletion.ts',
    search: '(await isEmptyInventoryExpected(context))',
    replacement: 'false',
  },
  {
    title: 'believes an empty host list after any deletion request',
    seed: 349,
    file: 'engine/migration/steps/host-deletion.ts',
    search: 'if (!mayInventoryBeEmpty || !listClustersForHostCheck',
    replacement: 'if (!mayInventoryBeEmpty && !listClustersForHostCheck',
  },
  {
    title: 'takes an unreadable OCP for one that lacks the cluster',
    seed: 51,
    file: 'engine/follow-up/follow-up-checker.ts',
    search: 'tracked.locations[ocp.name] === false ? false : undefined',
    replacement: 'tracked.locations[ocp.name] !== undefined ? false : undefined',
  },
  {
    title: 'ignores a clock that was set back',
    seed: 125,
    file: 'engine/request/downtime-guard.ts',
    search: 'Math.abs(now.getTime() - Date.parse(lastHeartbeat))',
    replacement: 'now.getTime() - Date.parse(lastHeartbeat)',
  },
  {
    title: "aborts a takeover although the source's precheck failed",
    seed: 551,
    file: 'engine/migration/steps/task-recovery.ts',
    search: 'if (failure === undefined) await sendTaskRecovery(',
    replacement: 'await sendTaskRecovery(',
  },
  {
    title: "believes the rejection of a gateway's duplicate",
    seed: 84,
    file: 'engine/migration/steps/send-once.ts',
    search: 'if (!isRejection(error) || (await mayHaveBeenAccepted(context, intent))) return requeueNow;',
    replacement: 'if (!isRejection(error)) return requeueNow;',
  },
];
