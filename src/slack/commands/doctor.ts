import pTimeout from 'p-timeout';
import { CheckFailedError } from '../../ports/errors.ts';
import { buildMessage, type MessageContent } from '../blocks/builders.ts';
import { escapeText } from '../blocks/mrkdwn.ts';
import type { DiagnosticCheck, SlackContext } from '../context.ts';
import { reportError } from '../error-reporter.ts';
import { checkViewAccess } from '../users/view-access.ts';

/** What is wrong first, then how much else is fine. */
export async function handleDoctorCommand(
  bot: SlackContext,
  _: string,
  person: string,
): Promise<MessageContent> {
  const isMember = (await checkViewAccess(bot, person)) === undefined;
  const diagnosticChecks = bot.diagnosticChecks.filter(({ isMembersOnly }) => isMember || !isMembersOnly);
  const wrong: string[] = [];
  const hints: string[] = [];
  const examine = async ({ name: about, run: look }: DiagnosticCheck) => {
    try {
      const hint = await pTimeout(look(), {
        milliseconds: 8_000,
        message: new CheckFailedError('No answer within 8 s.'),
      });
      if (hint !== undefined) hints.push(`💡 *${about}*: ${escapeText(hint, 700)}`);
    } catch (error) {
      wrong.push(`❌ *${about}*: ${escapeText(reportError(bot, 'doctor', error), 2_000)}`);
    }
  };
  await Promise.all(diagnosticChecks.map(examine));
  const well = diagnosticChecks.length - wrong.length;
  const lead = wrong.length === 0 ? '✓ All' : `❌ ${wrong.length} to mend, the other`;
  return buildMessage(`${lead} ${well} checks are fine.`, [...wrong, ...hints]);
}
