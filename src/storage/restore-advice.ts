/** Ends every message that suggests a restore. The loss precedes the command, because Slack may get only the start. */
export function formatRestoreAdvice(backup = 'a backup'): string {
  return `The last resort, which loses all later requests and decisions, is to go back to ${backup} with \`moveout restore\`. Read its --help first.`;
}
