import { expect, it, vi } from 'vitest';
import { isResponseLost } from '../../../../src/slack/client/errors.ts';
import {
  createBoltLogger,
  fetchBotIdentity,
  InterceptedWebClient,
  sendPrivateMessage,
  toBotIdentity,
  updateView,
} from '../../../../src/slack/client/web-client.ts';
import { buildModal } from '../../../../src/slack/text/blocks.ts';
import { now, runInVirtualTime } from '../../../support/system/virtual-time.ts';
import { toResponse } from '../../../support/world/slack.ts';

/** Slack rejects the first calls with these codes. An `Error` occurs while the response is read. */
function connect(...errors: (string | Error)[]) {
  let lastBody: unknown;
  const write = vi.fn();
  const log = { debug: vi.fn(), info: write, warn: write, error: write };
  const logger = createBoltLogger(log);
  const client = new InterceptedWebClient(
    {
      botToken: '',
      appToken: '',
      logger,
      async fetch(_, init) {
        lastBody = init?.body;
        const error = errors.shift();
        const response = toResponse(200, { ok: !error, error, channel: { id: 'D1' } });
        return error instanceof Error ? { ...response, text: () => Promise.reject(error) } : response;
      },
    },
    (_service, _method, call) => call(),
  );
  const clients = { interactive: client, background: client };
  const tell = () =>
    sendPrivateMessage(clients, { userId: 'U1', channel: 'C1', threadTs: '1.1' }, 'No').then(() => lastBody);
  return { client, clients, tell, log, logger, write };
}

it("keeps Bolt's payloads and redundant lines out of the log", () => {
  const { logger, log, write } = connect();
  logger.debug('secret');
  logger.info('secret');
  logger.error(new Error('failed', { cause: 'secret' }), { password: 'secret' });
  expect(log.debug).not.toHaveBeenCalled();
  for (const line of ['http request failed', 'Failed to retrieve a new WSS URL', 'WebSocket error'])
    logger.warn(line);
  expect(write.mock.calls).toEqual([['failed object']]);
});

it('sends a direct message only if an ephemeral one is rejected, not if the response is lost', async () => {
  expect(await connect().tell()).toContain('channel=C1&user=U1&text=No&thread_ts=1.1');
  expect(await connect('user_not_in_channel').tell()).toContain('channel=D1&text=No');
  await expect(connect(new DOMException('timeout')).tell()).rejects.toSatisfy(isResponseLost);
});

it('tries to sign in every five seconds until shutdown, and logs each kind of error once', () =>
  runInVirtualTime(async () => {
    const { client, log, write } = connect(
      ...['ECONNRESET', 'CERT_UNTRUSTED', 'ECONNRESET'].map(
        (code) => new TypeError('terminated', { cause: Object.assign(new Error(), { code }) }),
      ),
    );
    await fetchBotIdentity(client, log, new AbortController().signal);
    expect([now(), write.mock.calls.length]).toEqual([15_000, 2]);
    expect(write.mock.lastCall?.[1].error).toContain('NODE_EXTRA_CA_CERTS');
    await expect(fetchBotIdentity(connect('fatal_error').client, log, AbortSignal.abort())).rejects.toThrow();
  }));

it.each([
  [{ team_id: 'T1', enterprise_id: 'E1' }, undefined],
  [{ enterprise_id: 'E1', is_enterprise_install: true }, 'E1'],
  [{ team_id: 'E2' }, 'E2'],
])('has an organization only if the app is installed org-wide: %j', (response, orgId) => {
  expect(toBotIdentity({ ok: true, ...response }).orgId).toBe(orgId);
});

it('tells a closed modal from a failed update, and waits five seconds for either', async () => {
  const timeout = vi.spyOn(AbortSignal, 'timeout');
  const update = (error: string) =>
    updateView(connect(error).clients, 'V1', buildModal({ callbackId: '', blocks: [] }));
  expect(await update('not_found')).toBe(false);
  await expect(update('view_too_large')).rejects.toThrow();
  expect(timeout).toHaveBeenCalledWith(5_000);
});
