/** Converts mrkdwn to plain text, for a file in which Slack renders no markup. */
import { describe, expect, it } from 'vitest';
import { escapeText } from '../../../../src/slack/text/mrkdwn.ts';
import { listMentionedUsers, toPlainText } from '../../../../src/slack/text/plain-text.ts';

describe('the conversion to plain text', () => {
  const message = '*Note:* <@U0ADA> and <@U0EVE> moved `crm` to <https://sh.example|OCP sh>, said <@U0ADA>.';

  it('lists each mentioned user once, so that their names can be looked up', () => {
    expect(listMentionedUsers(message)).toEqual(['U0ADA', 'U0EVE']);
  });

  it('shows a user by name if that is known, shows a link as its label, and removes bold and code markup', () => {
    expect(toPlainText(message, new Map([['U0ADA', 'Ada']]))).toBe(
      'Note: Ada and U0EVE moved crm to OCP sh, said Ada.',
    );
  });

  it.each(['OSS ***', '/backup/a*b', '<@U0ADA> &lt; <a|b>'])(
    'restores the external text %j exactly as it was before escaping',
    (text) => {
      expect(toPlainText(escapeText(text), new Map())).toBe(text);
    },
  );
});
