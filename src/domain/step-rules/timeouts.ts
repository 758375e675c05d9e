/** How long an OCP may take to respond to a read. A shorter limit would make a slow OCP appear unreachable. */
export const OCP_READ_TIMEOUT_MS = 20_000;

/** The engine's default timeouts and polling intervals, in milliseconds. */
export const DEFAULT_TIMEOUTS = {
  /**
   * The least pause between polls of a running task. Without one, each of the scheduler's ticks polls it, once a
   * second. A pause begins after the poll, so one of a second would always miss the next tick.
   */
  taskPollMs: 0,
  /** The polling interval for a stalled migration, which someone may continue in an OCP console. */
  stalledPollMs: 15_000,
  /** The polling interval for clusters that wait for their turn, which someone may move in a console. */
  waitingPollMs: 60_000,
  /** The delay before a failed step is retried. */
  retryDelayMs: 2_000,
  /** The pause before a backup strategy is sent again. */
  strategyRetryMs: 30_000,
  /** How old the other reads may be when a precheck has finished, before they are repeated. */
  maxReadAgeMs: 2_000,
  /** The limit for a whole list, with all its pages and retries, when a user waits or the OCP need not respond. */
  ocpResponseMs: OCP_READ_TIMEOUT_MS,
  /** How long a migration waits for one cluster's precheck, over all the hosts that it tries. */
  precheckMs: 4.5 * 60_000,
  /** How long an unexpected observation must persist before Moveout acts on it. */
  debounceMs: 60_000,
  /** How long a migration may keep failing before it stalls. */
  stallAfterMs: 5 * 60_000,
  /** Replaces `stallAfterMs` while a cluster is unmanaged. */
  unmanagedStallAfterMs: 2 * 60_000,
  /** How long an error must persist before the card shows a warning. */
  warnAfterMs: 30_000,
  /** How long an OCP may take to delete the hosts of a cluster that has left it. */
  hostDeletionMs: 10 * 60_000,
  /** The interval between repetitions of a host deletion that has had no effect. */
  hostDeletionRepeatMs: 60_000,
  /** The interval between preflight checks of a blocked or rejected migration. */
  blockedRecheckMs: 10 * 60_000,
  /** How long OCP may still report a task as failed after a recovery action was sent. */
  recoveryGraceMs: 10_000,
};

export type Timeouts = Readonly<typeof DEFAULT_TIMEOUTS>;
