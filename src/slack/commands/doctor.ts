import { createSkippedCheck, runChecks } from '../../lib/diagnostics.ts';
import type { MessageContent } from '../blocks/builders.ts';
import type { SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { checkViewAccess } from '../users/view-access.ts';
import { renderDoctorReport } from '../views/commands.ts';

/** Handles `/moveout doctor`: runs the diagnostic checks that the user may see. */
export async function handleDoctorCommand(
  slack: SlackContext,
  _: string,
  userId: string,
): Promise<MessageContent> {
  const isMember = (await checkViewAccess(slack, userId)) === undefined;
  const checks = slack.diagnosticChecks.filter(({ isMembersOnly }) => isMember || !isMembersOnly);
  if (!isMember)
    checks.push(
      createSkippedCheck(
        'Everything outside Slack',
        'These checks run only for users who may view requests.',
      ),
    );
  return renderDoctorReport(await runChecks(checks, (error) => reportError(slack, 'doctor', error)));
}
