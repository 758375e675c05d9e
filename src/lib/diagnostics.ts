/** Runs diagnostic checks. `moveout doctor`, `/moveout doctor` and the startup log each render the results. */
import pTimeout from 'p-timeout';

/**
 * What a check that did not fail found. A `message` is a note if it passed, and the reason if it was skipped.
 * `isWarning` marks a note about something that should probably be changed.
 */
export type CheckOutcome =
  | { readonly kind: 'passed'; readonly message?: string | undefined; readonly isWarning?: boolean }
  | { readonly kind: 'skipped'; readonly message: string };

/** The result of one check. The `message` of a failed check says how to fix the problem. */
export type CheckResult = { readonly name: string } & (
  | CheckOutcome
  | { readonly kind: 'failed'; readonly message: string }
);

export interface DiagnosticCheck {
  readonly name: string;
  /** Set if the result names storage locations or OCPs, which in Slack only channel members may see. */
  readonly isMembersOnly?: true;
  /** An earlier check in the list that must pass first, so that one cause is reported only once. */
  readonly requires?: DiagnosticCheck;
  /** The settings to review if the check gets no response. */
  readonly addressSettings?: string;
  /** @throws If the check fails. The error's message says how to fix the problem. */
  run(): Promise<CheckOutcome>;
}

const CHECK_TIMEOUT_MS = 8_000;

/** Creates a check that is only listed, with the reason why it cannot run. */
export function createSkippedCheck(name: string, reason: string): DiagnosticCheck {
  return { name, run: async () => ({ kind: 'skipped', message: reason }) };
}

/**
 * Runs the checks in parallel, each with a timeout. Never rejects.
 *
 * @param describeFailure Returns the message for the error of a failed check.
 */
export function runChecks(
  checks: readonly DiagnosticCheck[],
  describeFailure: (error: unknown) => string,
): Promise<CheckResult[]> {
  const results = new Map<DiagnosticCheck, Promise<CheckResult>>();
  async function runCheck({ name, requires, addressSettings, run }: DiagnosticCheck): Promise<CheckResult> {
    const prerequisite = requires && (await results.get(requires));
    if (prerequisite !== undefined && prerequisite.kind !== 'passed')
      return { name, kind: 'skipped', message: `The check "${prerequisite.name}" must pass first.` };
    try {
      const outcome = await pTimeout(run(), { milliseconds: CHECK_TIMEOUT_MS, message: false });
      const message = `There was no response within ${CHECK_TIMEOUT_MS / 1_000} seconds. Check ${addressSettings ?? 'the address'} and the network.`;
      return { name, ...(outcome ?? { kind: 'failed', message }) };
    } catch (error) {
      return { name, kind: 'failed', message: describeFailure(error) };
    }
  }
  for (const check of checks) results.set(check, runCheck(check));
  return Promise.all(results.values());
}

/** Summarizes the results in a sentence, such as "1 of 9 checks failed, and 2 were skipped." */
export function summarizeChecks(results: readonly CheckResult[]): string {
  const count = (kind: CheckResult['kind']) => results.filter((result) => result.kind === kind).length;
  const [failed, skipped] = [count('failed'), count('skipped')];
  if (failed + skipped === 0) return `All ${results.length} checks passed.`;
  const verdict = failed > 0 ? `${failed} of ${results.length} checks failed` : 'No check failed';
  return skipped === 0
    ? `${verdict}.`
    : `${verdict}, and ${skipped} ${skipped === 1 ? 'was' : 'were'} skipped.`;
}
