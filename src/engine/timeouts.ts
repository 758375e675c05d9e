/** How long Moveout waits, and how often it looks. */

/** Waiting times in milliseconds. */
export const DEFAULT_TIMEOUTS = {
  /** Between two looks at a running task. */
  taskPollMs: 1_000,
  /** Between two looks at a part that has stopped: somebody may go on with it in a console. */
  stalledPollMs: 15_000,
  retryDelayMs: 2_000,
  /** How long an OCP may take to say whether it has a cluster, before another one takes that over. */
  ocpResponseMs: 10_000,
  /** How long a list must show something unexpected before Moveout believes it. */
  debounceMs: 60_000,
  /** How long something may be unknown before Moveout reports it. */
  stallAfterMs: 5 * 60_000,
  /** The same while a cluster is in no OCP. */
  unmanagedStallAfterMs: 2 * 60_000,
  /** How long trouble lasts before the card shows it. */
  warnAfterMs: 30_000,
  /** How long an OCP may take to delete the hosts of a cluster that has left it. */
  hostDeletionMs: 10 * 60_000,
  /** Between two tries to begin with what was blocked or refused. */
  blockedRecheckMs: 10 * 60_000,
  recoveryGraceMs: 10_000,
  /** Until a card that looks as it should is sent to Slack again: somebody may have deleted it. */
  cardRefreshMs: 5 * 60_000,
  /** How long `/healthz` gives the same answer, so that probes load nobody. */
  healthCacheMs: 5_000,
};

export type Timeouts = Readonly<typeof DEFAULT_TIMEOUTS>;
