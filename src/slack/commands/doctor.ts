import pTimeout from 'p-timeout';
import { CheckFailedError } from '../../ports/errors.ts';
import { buildMessage, type MessageContent } from '../blocks/builders.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import type { DiagnosticCheck, SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { checkViewAccess } from '../users/view-access.ts';

/** Handles `/moveout doctor`: runs the diagnostic checks in parallel, and lists failures and hints. */
export async function handleDoctorCommand(
  slack: SlackContext,
  _: string,
  userId: string,
): Promise<MessageContent> {
  const isMember = (await checkViewAccess(slack, userId)) === undefined;
  const diagnosticChecks = slack.diagnosticChecks.filter(({ isMembersOnly }) => isMember || !isMembersOnly);
  const failures: string[] = [];
  const hints: string[] = [];
  const runCheck = async ({ name, run }: DiagnosticCheck) => {
    try {
      const hint = await pTimeout(run(), {
        milliseconds: 8_000,
        message: new CheckFailedError('No answer within 8 s.'),
      });
      if (hint !== undefined) hints.push(`💡 *${name}*: ${escapeText(hint, 700)}`);
    } catch (error) {
      failures.push(`❌ *${name}*: ${escapeText(reportError(slack, 'doctor', error), 2_000)}`);
    }
  };
  await Promise.all(diagnosticChecks.map(runCheck));
  const passedCount = diagnosticChecks.length - failures.length;
  const prefix = failures.length === 0 ? '✓ All' : `❌ ${failures.length} to mend, the other`;
  return buildMessage(`${prefix} ${passedCount} checks are fine.`, [...failures, ...hints]);
}
