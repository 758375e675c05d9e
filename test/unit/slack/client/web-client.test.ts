import { WebClient } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import { createBoltLogger, sendPrivateMessage } from '../../../../src/slack/client/web-client.ts';

it("keeps the payloads in Bolt's lines out of the log", () => {
  const write = vi.fn();
  const logger = createBoltLogger({ debug: write, info: write, warn: write, error: write });
  logger.debug('secret');
  logger.info('secret');
  logger.error(new Error('failed', { cause: 'secret' }), { password: 'secret' });
  expect(write.mock.calls).toEqual([['failed object']]);
});

it.each([
  [true, 'chat.postEphemeral'],
  [false, 'chat.postMessage'],
])('sends a direct message only if an ephemeral one is rejected (accepted: %s)', async (ok, lastMethod) => {
  const fetch = vi.fn(async (_url: unknown) => Response.json({ ok: true }));
  fetch.mockResolvedValueOnce(Response.json({ ok, error: 'user_not_in_channel' }));
  const client = new WebClient('xoxb-test', { fetch });
  await sendPrivateMessage(
    { interactive: client, background: client },
    { userId: 'U1', channel: 'C1' },
    'No.',
  );
  expect(String(fetch.mock.lastCall?.[0])).toContain(lastMethod);
});
