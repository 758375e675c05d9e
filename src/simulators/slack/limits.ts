/** Slack's limits, from docs.slack.dev. Lengths are in code points unless the name says bytes. */
export const LIMITS = {
  id: 255,
  message: {
    blocks: 50,
    /** `chat.update` rejects longer text. */
    updateTextBytes: 4_000,
    /** `chat.postMessage` truncates longer text and returns a warning. */
    postText: 40_000,
  },
  view: {
    blocks: 100,
    title: 24,
    button: 24,
    privateMetadata: 3_000,
    jsonBytes: 250_000,
  },
  section: { text: 3_000, fields: 10, fieldText: 2_000 },
  header: 150,
  context: 10,
  actions: 25,
  input: { label: 2_000, hint: 2_000 },
  button: { text: 75, value: 2_000, accessibilityLabel: 75 },
  option: { text: 75, value: 150, description: 75 },
  select: { options: 100, groups: 100, groupLabel: 75 },
  choices: 10,
  overflow: 5,
  placeholder: 150,
  textInput: { min: 3_000, max: 3_000 },
  confirm: { title: 100, text: 300, button: 30 },
  /** The bot must acknowledge a command, click or submission within this time. */
  ackMs: 3_000,
  /** Undocumented: Socket Mode is reported to drop a larger message silently (slack-go/slack#1196). */
  ackBytes: 20_480,
  trigger: { uses: 1 },
  responseUrl: { uses: 5, ttlMs: 30 * 60_000 },
  socket: { connections: 10, ticketMs: 30_000, pingMs: 10_000, drainMs: 10_000, closeTimeoutMs: 500 },
  fileBytes: 50_000_000,
} as const;

/** Returns a string's length as Slack counts it: in code points, not UTF-16 units. */
export function countCodePoints(text: string): number {
  let count = 0;
  for (const _ of text) count += 1;
  return count;
}
