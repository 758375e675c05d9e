import { expect, it } from 'vitest';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { buildExample } from '../../../support/views/example-requests.ts';

it('makes the start depend only on the OBProxy that moves out first', () => {
  const card = JSON.stringify(renderCard(buildExample('obproxy-approval').view));
  const start = card.split('\\n').find((line) => line.startsWith('*Starts:*'));

  expect(start?.match(/obproxy_\w+/g)).toEqual(['obproxy_crm']);
});
