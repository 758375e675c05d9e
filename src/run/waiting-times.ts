/** How long Moveout waits, and how often it looks. */

/** Waiting times in milliseconds. */
export const PACE = {
  /** Between two looks at a running task. */
  follow: 1_000,
  /** Between two looks at a part that has stopped: somebody may go on with it in a console. */
  watch: 15_000,
  secondLook: 2_000,
  /** How long an OCP may take to say whether it has a cluster, before another one takes that over. */
  answer: 10_000,
  /** How long a list must show something unexpected before Moveout believes it. */
  surprise: 60_000,
  /** How long something may be unknown before Moveout reports it. */
  patience: 5 * 60_000,
  /** The same while a cluster is in no OCP. */
  between: 2 * 60_000,
  /** How long trouble lasts before the card shows it. */
  shown: 30_000,
  /** How long an OCP may take to delete the hosts of a cluster that has left it. */
  hosts: 10 * 60_000,
  /** Between two tries to begin with what was blocked or refused. */
  tryAgain: 10 * 60_000,
  steered: 10_000,
  /** Until a card that looks as it should is sent to Slack again: somebody may have deleted it. */
  card: 5 * 60_000,
  /** How long `/healthz` gives the same answer, so that probes load nobody. */
  health: 5_000,
};

export type Pace = Readonly<typeof PACE>;
