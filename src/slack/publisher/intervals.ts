/** How often the publisher edits its messages, in milliseconds. */
export interface PublisherIntervals {
  /** The interval between edits of a running request's messages. Slack allows a workspace about 50 edits per minute. */
  readonly progressIntervalMs: number;
  /** The interval at which an unchanged card is sent to Slack again, in case someone has deleted it. */
  readonly cardRefreshMs: number;
}

export const DEFAULT_PUBLISHER_INTERVALS: PublisherIntervals = {
  progressIntervalMs: 3_000,
  cardRefreshMs: 5 * 60_000,
};
