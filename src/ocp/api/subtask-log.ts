/**
 * Finds the reason for a failure in a subtask's log.
 *
 * A log has a section for each run. A run consists of Logback entries, which begin with a timestamp and may end
 * with a stack trace. See `RunnerFactory` and `JavaSubtaskRunner` in https://github.com/oceanbase/ocp-express.
 */
import type { Failure } from '../../domain/failure/failure.ts';
import { guessFromText } from '../error-classifier.ts';
import { hasSecretLabel, hasSecretName } from '../redaction.ts';

const MAX_REASON_LENGTH = 300;

const RUN_SEPARATOR_PATTERN = /^#{4,}\{.*\}#{4,}/m;
const ENTRY_START_PATTERN = /^(?=\d{4}-\d\d-\d\d[T ])/m;
/** Matches the timestamp, level, thread and class at the start of an entry. */
const ENTRY_PREFIX_PATTERN = /^\s*\d{4}-\d\d-\d\d[T ]\S+\s+(?:[A-Z]+\s+)?(?:\d+ --- \[.*?\] \S+ *: )?/;

const EXCEPTION_CLASS = String.raw`(?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b`;
const TRACE_START = String.raw`\n(?:Caused by: |${EXCEPTION_CLASS})`;
/** Matches what precedes an exception's message. If the message is `null`, the class is the only information. */
const EXCEPTION_PREFIX_PATTERN = new RegExp(`^(?:Caused by: )?(?:${EXCEPTION_CLASS}: (?!null$|$))*`);
/** Captures OCP's own description of an error that it expected. */
const FAILED_MESSAGE_PATTERN = new RegExp(`failedMessage=(.*?)(?:${TRACE_START}|$)`, 's');
/** Matches a dump of the subtask's variables. Their values may contain brackets, so a bracket does not end it. */
const CONTEXT_PATTERN = new RegExp(
  String.raw`\b\w*Context[({].*?(?=, failedMessage=|${TRACE_START}|$)`,
  'gs',
);

const NOISE_PATTERNS = [
  /^\s*$/,
  /^\s*at /,
  /^\s*\.\.\. \d+ (?:more|common frames omitted)/,
  // An indented exception occurred during the cleanup after the real one.
  /^\s+(?:Suppressed|Caused by): /,
  /\b(?:Run|Retry|Rollback|Cancel) subtask, /,
  /\bSet state for subtask: /,
];

/**
 * Describes why the last run of a subtask failed.
 *
 * @param mask Masks the secrets that Moveout knows.
 * @returns `undefined` if the log gives no reason. The failure has no `detail` if that might reveal a secret.
 */
export function parseSubtaskFailure(log: string, mask: (text: string) => string): Failure | undefined {
  const entry = findFailureEntry(log);
  if (entry === undefined) return undefined;

  // A stack trace ends with its root cause.
  const lastLine = entry.slice(entry.lastIndexOf('\n') + 1);
  const rootCause = lastLine.replace(ENTRY_PREFIX_PATTERN, '').replace(EXCEPTION_PREFIX_PATTERN, '');
  const reason = FAILED_MESSAGE_PATTERN.exec(entry)?.[1] || rootCause;
  const classification = guessFromText(reason, rootCause);

  // The whole entry is searched for labels, because a cause may repeat a secret without its label.
  if (hasSecretLabel(entry) || hasSecretName(reason)) return { ...classification };
  // The rest of this reason was removed with the subtask's variables.
  if (reason.endsWith('context=')) return { ...classification };

  const detail = mask(reason).replaceAll('\n', ' ').trim().slice(0, MAX_REASON_LENGTH);
  return { detail, ...classification };
}

/** Returns the entry that reports the failure of the last run, or else that run's last entry, without its noise. */
function findFailureEntry(log: string): string | undefined {
  const lastRun = log.split(RUN_SEPARATOR_PATTERN).at(-1) ?? '';
  const entries = lastRun.split(ENTRY_START_PATTERN).map(removeNoise);
  const report = entries.findLast((entry) => /Execute task failed|failedMessage=/.test(entry));

  return report ?? entries.findLast((entry) => entry !== '');
}

function removeNoise(entry: string): string {
  const lines = entry.replace(CONTEXT_PATTERN, '').split(/\r?\n/);
  return lines.filter((line) => !NOISE_PATTERNS.some((pattern) => pattern.test(line))).join('\n');
}
