/** Ends every message that suggests a restore. The loss precedes the command, because Slack may get only the start. */
export function formatRestoreAdvice(backup = 'a backup'): string {
  return `The last resort is ${backup}, which loses all later requests and decisions: stop Moveout, and use \`moveout restore\`.`;
}
