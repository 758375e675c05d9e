import type { Failure } from '../../domain/failure/failure.ts';
import { isPending } from '../../domain/migration/migration.ts';
import { hasEnded } from '../../domain/request/request.ts';
import { extendBackoff } from '../../domain/step-rules/delay-limits.ts';
import type { DetailedObservation } from '../../domain/step-rules/detailed-observation.ts';
import type { Delay, MigrationMemory, Timer } from '../../domain/step-rules/memory.ts';
import type { StepContext } from '../../domain/step-rules/step-context.ts';
import { getUnderControlTime, getWatchStart } from '../../domain/step-rules/watch-times.ts';
import type { EngineContext } from '../context.ts';

/** Makes every change to a migration's memory, which all lanes and users' clicks share. */
export class MemoryKeeper {
  readonly state: MigrationMemory = {};
  readonly #getContext: () => StepContext;

  constructor({ memories }: EngineContext, getContext: () => StepContext) {
    this.#getContext = getContext;

    // The engine keeps a memory only for the requests that it is working on.
    const { request, index, memory } = getContext();
    if (!request.isApproved || hasEnded(request)) return;
    memories.set(request.id, Object.assign(memories.get(request.id) ?? {}, { [index]: memory }));
    this.state = memory;
  }

  /** Forgets what the migration's events have made obsolete since the previous call. */
  catchUpWithEvents(): void {
    const context = this.#getContext();
    const { migration } = context;
    const previousHistory = this.state.migration?.history;
    this.#set({ migration, watchedSince: getWatchStart(context) });

    // A new step has begun, so the previous one's timers are obsolete.
    if (previousHistory?.stepStartSeq !== migration.history.stepStartSeq) {
      this.endDelay();
      this.forgetWaitBeforeRestart();
      this.#set({ recheckTimerStartedAt: undefined, dueAt: undefined });
    }

    // This process sees the migration for the first time. A restart erases the timers but must not postpone a stall, so
    // the time already spent at the current step is taken from the events.
    if (previousHistory === undefined) this.#set({ waitBeforeRestartMs: getStoredWaitMs(context) });

    // An operator's new decision ends the backoff. It may also waive sightings, including those that are not stored
    // yet.
    if (previousHistory?.decisionSeq !== migration.history.decisionSeq) {
      const sightings = this.state.sightings?.filter(({ ocp }) => !migration.waivedOcps?.includes(ocp));
      this.#set({ backoff: undefined, sightings });
    }

    // A doubted rejection matters only while it is unknown whether the move-out has started.
    if (migration.operation.kind !== 'sent') this.#set({ doubtedRejection: undefined });
  }

  noteObservation(learned: MigrationMemory): void {
    this.#set(learned);
    this.#set({ watchedSince: getWatchStart(this.#getContext()) });
  }

  noteClickObservation(learned: MigrationMemory): void {
    this.#set(learned);
    if (learned.sightings?.length) this.#set({ sightingClicks: (this.state.sightingClicks ?? 0) + 1 });
  }

  /** Completes an observation once its hosts are known. */
  noteHosts(observation: DetailedObservation, hostWait: Timer | undefined): void {
    this.#set({ hostWait, underControlAt: getUnderControlTime(this.#getContext(), observation) });
  }

  noteTransition(transition: string | undefined): void {
    this.#set({ transition });
  }

  /** Keeps the status from showing the old location and the previous task. */
  noteNewOperation(): void {
    this.#set({ locations: undefined, task: undefined });
  }

  /** The watchdog counts a new task as progress. */
  noteNewTask(): void {
    this.#set({ underControlAt: this.#getContext().monotonicMs });
  }

  doubtRejection(failure: Failure): void {
    this.#set({ doubtedRejection: failure });
  }

  /** A delay that is already running keeps its start. */
  extendDelay(delay: Delay): void {
    this.#set({ delay: { ...delay, since: this.state.delay?.since ?? delay.since } });
  }

  extendBackoff(failure: Failure, retryAfterMs: number | undefined): void {
    this.#set({ backoff: extendBackoff(this.#getContext(), failure, retryAfterMs) });
  }

  /** After progress, the time that an earlier process had spent at this step no longer counts toward a stall. */
  forgetWaitBeforeRestart(): void {
    this.#set({ waitBeforeRestartMs: 0 });
  }

  observeAgainIn(waitMs: number): void {
    this.#set({ dueAt: this.#getContext().monotonicMs + waitMs });
  }

  endDelay(): void {
    this.#set({ delay: undefined });
  }

  endBackoff(): void {
    this.#set({ backoff: undefined });
  }

  /** Begins the wait until a blocked migration's checks are repeated. */
  startRecheckTimer(): void {
    this.#set({ recheckTimerStartedAt: this.#getContext().monotonicMs });
  }

  /** Begins the time in which a task that OCP still reports as failed does not stall the migration again. */
  startRecoveryGrace(): void {
    this.#set({ recoverySentAt: this.#getContext().monotonicMs });
  }

  endRecoveryGrace(): void {
    this.#set({ recoverySentAt: undefined });
  }

  #set(changes: MigrationMemory): void {
    Object.assign(this.state, changes);
  }
}

/** Returns how long a running migration has been at its step, going by its events. */
function getStoredWaitMs({ migration, wallClock }: StepContext): number {
  const { stepStartedAt } = migration.history;
  if (stepStartedAt === undefined || isPending(migration) || migration.stallReason !== undefined) return 0;
  return Math.max(0, wallClock.getTime() - Date.parse(stepStartedAt));
}
