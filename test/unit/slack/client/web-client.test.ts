import { expect, it, vi } from 'vitest';
import { isResponseLost } from '../../../../src/slack/client/errors.ts';
import {
  createBoltLogger,
  fetchBotIdentity,
  InterceptedWebClient,
  sendPrivateMessage,
  toBotIdentity,
} from '../../../../src/slack/client/web-client.ts';
import { now, runInVirtualTime } from '../../../simulation/virtual-time.ts';
import { toResponse } from '../../../simulation/world/slack.ts';

/** Slack rejects the first calls with these codes. An `Error` occurs while the response is read. */
function connect(...errors: (string | Error)[]) {
  const bodies: unknown[] = [];
  const write = vi.fn();
  const log = { debug: vi.fn(), info: write, warn: write, error: write };
  const logger = createBoltLogger(log);
  const client = new InterceptedWebClient(
    {
      botToken: '',
      appToken: '',
      logger,
      async fetch(_, init) {
        bodies.push(init?.body);
        const error = errors.shift();
        const response = toResponse(200, { ok: !error, error, channel: { id: 'D1' } });
        return error instanceof Error ? { ...response, text: () => Promise.reject(error) } : response;
      },
    },
    (_service, _method, call) => call(),
  );
  const tell = () =>
    sendPrivateMessage(
      { interactive: client, background: client },
      { userId: 'U1', channel: 'C1', threadTs: '1.1' },
      'No',
    );
  return { client, tell, bodies, log, logger, write };
}

it("keeps the payloads in Bolt's lines out of the log", () => {
  const { logger, log, write } = connect();
  logger.debug('secret');
  logger.info('secret');
  logger.error(new Error('failed', { cause: 'secret' }), { password: 'secret' });
  expect(write.mock.calls).toEqual([['failed object']]);
  expect(log.debug).not.toHaveBeenCalled();
});

it.each([
  ['', 'channel=C1&user=U1&text=No&thread_ts=1.1'],
  ['user_not_in_channel', 'channel=D1&text=No'],
])('sends a direct message only if an ephemeral one is rejected (%j)', async (error, body) => {
  const { tell, bodies } = connect(error);
  await tell();
  expect(bodies.at(-1)).toContain(body);
});

it('sends no direct message if the response to an ephemeral one is lost', async () => {
  await expect(connect(new DOMException('timeout')).tell()).rejects.toSatisfy(isResponseLost);
});

it('tries to sign in every five seconds, and logs each kind of error once', () =>
  runInVirtualTime(async () => {
    const { client, log, write } = connect('internal_error', 'internal_error', new DOMException('timeout'));
    await fetchBotIdentity(client, log, new AbortController().signal);
    expect([now(), write.mock.calls.length]).toEqual([15_000, 2]);
  }));

it.each([
  [{ team_id: 'T1', enterprise_id: 'E1' }, undefined],
  [{ enterprise_id: 'E1', is_enterprise_install: true }, 'E1'],
  [{ team_id: 'E2' }, 'E2'],
])('has an organization only if the app is installed org-wide: %j', (response, orgId) => {
  expect(toBotIdentity({ ok: true, ...response }).orgId).toBe(orgId);
});
