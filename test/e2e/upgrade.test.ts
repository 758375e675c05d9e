/** Starts the whole app on data from 1.0.0, and clicks a button as that release posted it. */
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { RELEASE_FIXTURES_DIR } from '../fixtures/released-data.ts';
import { callApi } from '../simulators/slack/harness.ts';
import { CHANNEL, startAppHarness } from '../support/app-harness.ts';
import { waitForCardAction, waitForConfirmation } from '../support/slack/card-driver.ts';

it('accepts a click on a card that 1.0.0 posted', async () => {
  const app = await startAppHarness();
  onTestFinished(app.stop);
  const { ada, slack, dataDir } = app;
  await app.restart(undefined, () => cp(join(RELEASE_FIXTURES_DIR, '1.0.0'), dataDir, { recursive: true }));
  const card = await waitForCardAction(ada, 'hand-off', 'orders');
  const text = { type: 'plain_text', text: 'Posted by 1.0.0' };
  const button = { type: 'button', action_id: 'card.finish', value: 'finish|MO-ELGM0B|h21', text };
  await callApi(slack, 'chat.postMessage', {
    channel: CHANNEL,
    text: 'An old card',
    blocks: [{ type: 'actions', elements: [button] }],
  });

  await ada.clickButton(await ada.waitForMessage(CHANNEL, /Posted by 1\.0\.0/), button.action_id);
  await (await waitForConfirmation(ada, 'hand-off')).submit();

  await waitForCardAction(ada, 'summary', card);
  expect(app.log()).toMatch(/MO-ELGM0B.*"handed-off"/);
});
