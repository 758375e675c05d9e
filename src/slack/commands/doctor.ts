import pTimeout from 'p-timeout';
import { CheckFailedError } from '../../ports/errors.ts';
import type { MessageContent } from '../blocks/builders.ts';
import type { DiagnosticCheck, SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { checkViewAccess } from '../users/view-access.ts';
import { type CheckResult, renderDoctorReport } from '../views/commands.ts';

const CHECK_TIMEOUT_MS = 8_000;

/** Handles `/moveout doctor`: runs the diagnostic checks in parallel. */
export async function handleDoctorCommand(
  slack: SlackContext,
  _: string,
  userId: string,
): Promise<MessageContent> {
  const isMember = (await checkViewAccess(slack, userId)) === undefined;
  const checks = slack.diagnosticChecks.filter(({ isMembersOnly }) => isMember || !isMembersOnly);
  return renderDoctorReport(await Promise.all(checks.map((check) => runCheck(slack, check))));
}

async function runCheck(slack: SlackContext, { name, run }: DiagnosticCheck): Promise<CheckResult> {
  try {
    const timeout = new CheckFailedError(
      `There was no response within ${CHECK_TIMEOUT_MS / 1_000} seconds. Check the address and the network.`,
    );
    const hint = await pTimeout(run(), { milliseconds: CHECK_TIMEOUT_MS, message: timeout });
    return { name, hasPassed: true, message: hint };
  } catch (error) {
    return { name, hasPassed: false, message: reportError(slack, 'doctor', error) };
  }
}
