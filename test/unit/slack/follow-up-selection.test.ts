import { expect, it } from 'vitest';
import { selectFollowUps } from '../../../src/slack/listeners/decisions.ts';
import { buildOption } from '../../../src/slack/text/blocks.ts';
import { KINDS_BLOCK_ID, PROXIES_BLOCK_ID } from '../../../src/slack/views/modals/follow-up-confirmation.ts';
import { buildExample } from '../../support/views/example-requests.ts';

function choose(...values: string[]) {
  return {
    input: {
      type: 'checkboxes',
      selected_options: values.map((value) => ({ ...buildOption(value, value), value })),
    },
  };
}

it('closes the follow-up of one OBProxy without those of the others', () => {
  const { followUps } = buildExample('follow-up-obproxy-left-behind').view.status;
  const state = {
    [KINDS_BLOCK_ID]: choose('obproxy-left-behind', 'credential-import'),
    [PROXIES_BLOCK_ID]: choose('obproxy_web'),
  };

  expect(selectFollowUps(followUps, state)).toMatchObject([
    { kind: 'obproxy-left-behind', proxy: 'obproxy_web' },
    { kind: 'credential-import' },
  ]);
});
