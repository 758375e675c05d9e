import { createSkippedCheck, runChecks } from '../../lib/diagnostics.ts';
import { reportError } from '../client/error-reporter.ts';
import type { SlackContext } from '../context.ts';
import type { MessageContent } from '../text/blocks.ts';
import { renderDoctorReport } from '../views/commands/commands.ts';
import { checkViewAccess } from './view-access.ts';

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
