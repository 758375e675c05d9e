import { expect, it } from 'vitest';
import { escapeText } from '../../../../src/slack/text/mrkdwn.ts';
import { listMentionedUsers, toPlainText } from '../../../../src/slack/text/plain-text.ts';

it('names users and links, and removes bold and code markup', () => {
  const mrkdwn = '*Note:* <@U0ADA> and <@U0EVE> moved `crm` to <https://sh.example|OCP sh>, said <@U0ADA>.';

  expect(listMentionedUsers(mrkdwn)).toEqual(['U0ADA', 'U0EVE']);
  expect(toPlainText(mrkdwn, new Map([['U0ADA', 'Ada']]))).toBe(
    'Note: Ada and U0EVE moved crm to OCP sh, said Ada.',
  );
});

it.each(['OSS ***', '/backup/a*b', '<@U0ADA> &lt; <a|b>'])('keeps the external text %s as it was', (text) => {
  expect(toPlainText(escapeText(text), new Map())).toBe(text);
});
