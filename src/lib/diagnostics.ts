/** Runs diagnostic checks. `moveout doctor`, `/moveout doctor` and the startup log each render the results. */
import pTimeout from 'p-timeout';

/**
 * What a check that did not fail found. A `message` is a note if it passed, and the reason if it was skipped.
 * A warning is about something that works, but should probably be changed.
 */
export type CheckOutcome =
  | { readonly kind: 'passed'; readonly message?: string | undefined }
  | { readonly kind: 'warning'; readonly message: string }
  | {
      readonly kind: 'skipped';
      readonly message: string;
      /** Set if the check was never meant to run, as opposed to one that got no clear answer. */
      readonly isExpected?: boolean;
    };

/** The result of one check. The `message` of a failed check says how to fix the problem. */
export type CheckResult = { readonly name: string } & (
  | CheckOutcome
  | { readonly kind: 'failed'; readonly message: string }
);

export interface DiagnosticCheck {
  /** Unique within a list of checks. */
  readonly name: string;
  /** Set if the result names storage locations or OCPs, which in Slack only channel members may see. */
  readonly isMembersOnly?: boolean;
  /** Earlier checks in the list that must pass or warn first, so that one cause is reported only once. */
  readonly requires?: readonly DiagnosticCheck[];
  /** The settings to review if the check gets no response. Without any, it is only called too slow. */
  readonly addressSettings?: string;
  /** How long the whole check may take. Defaults to eight seconds. */
  readonly timeoutMs?: number;
  /** @throws If the check fails. The error's message says how to fix the problem. */
  run(): Promise<CheckOutcome>;
}

const CHECK_TIMEOUT_MS = 8_000;

/** Creates a check that is only listed, with the reason why it cannot run. */
export function createSkippedCheck(name: string, reason: string): DiagnosticCheck {
  return { name, run: async () => ({ kind: 'skipped', message: reason, isExpected: true }) };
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
  const results = new Map<string, Promise<CheckResult>>();

  async function runCheck(check: DiagnosticCheck): Promise<CheckResult> {
    const { name, requires = [], addressSettings, timeoutMs = CHECK_TIMEOUT_MS, run } = check;

    for (const prerequisite of requires) {
      const kind = (await results.get(prerequisite.name))?.kind;
      if (kind !== 'passed' && kind !== 'warning') {
        return { name, kind: 'skipped', message: `The check "${prerequisite.name}" must pass first.` };
      }
    }

    try {
      // With `message: false`, a timeout resolves to `undefined` instead of rejecting.
      const outcome = await pTimeout(run(), { milliseconds: timeoutMs, message: false });
      if (outcome !== undefined) return { name, ...outcome };

      const limit = `${timeoutMs / 1_000} seconds`;
      const message =
        addressSettings === undefined
          ? `The check was too slow, and did not finish within ${limit}. The machine or the network may be busy, so try again.`
          : `There was no response within ${limit}. Check ${addressSettings} and the network.`;
      return { name, kind: 'failed', message };
    } catch (error) {
      return { name, kind: 'failed', message: describeFailure(error) };
    }
  }

  // The checks are started in order, so each one finds the pending results of its prerequisites.
  for (const check of checks) results.set(check.name, runCheck(check));
  return Promise.all(results.values());
}

export function groupResults(
  results: readonly CheckResult[],
): Record<'failed' | 'warnings' | 'passed' | 'skipped', CheckResult[]> {
  return {
    failed: results.filter(({ kind }) => kind === 'failed'),
    warnings: results.filter(({ kind }) => kind === 'warning'),
    passed: results.filter(({ kind }) => kind === 'passed'),
    skipped: results.filter(({ kind }) => kind === 'skipped'),
  };
}

/** Counts the results, as in "Checks: 0 failed, 1 with a warning, 9 passed, 4 skipped." */
export function summarizeChecks(results: readonly CheckResult[]): string {
  const { failed, warnings, passed, skipped } = groupResults(results);
  const warningCount = warnings.length > 0 ? `${warnings.length} with a warning, ` : '';
  return `Checks: ${failed.length} failed, ${warningCount}${passed.length} passed, ${skipped.length} skipped.`;
}
