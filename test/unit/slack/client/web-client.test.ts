/** The common calls to Slack's Web API, and the logger that Bolt gets. */
import { describe, expect, it, vi } from 'vitest';
import { formatError } from '../../../../src/lib/errors.ts';
import {
  isPermanentSlackError,
  isResponseLost,
  wrapSlackError,
} from '../../../../src/slack/client/errors.ts';
import { formatSetupAdvice } from '../../../../src/slack/client/setup-advice.ts';
import {
  createBoltLogger,
  createClientOptions,
  fetchBotIdentity,
  InterceptedWebClient,
  sendPrivateMessage,
  toBotIdentity,
  updateView,
} from '../../../../src/slack/client/web-client.ts';
import { buildModal } from '../../../../src/slack/text/blocks.ts';
import { SILENT_LOG } from '../../../support/system/silent-log.ts';
import { now, runInVirtualTime } from '../../../support/system/virtual-time.ts';
import { toResponse } from '../../../support/world/slack.ts';

/**
 * Creates a client whose first calls fail: Slack rejects one with a code, and an `Error` occurs while the response is
 * read. `write` receives every log line above the debug level.
 */
function createFailingClient(...errors: (string | Error)[]) {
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
  /** Sends user U1 a private message in a thread of channel C1, and resolves to the arguments of the last call. */
  const sendPrivately = () =>
    sendPrivateMessage(clients, { userId: 'U1', channel: 'C1', threadTs: '1.1' }, 'No').then(() => lastBody);
  return { client, clients, sendPrivately, log, logger, write };
}

describe("Bolt's logger", () => {
  it('drops debug and info lines, because their payloads contain secrets', () => {
    const { logger, log, write } = createFailingClient();

    logger.debug('secret');
    logger.info('secret');

    expect(log.debug).not.toHaveBeenCalled();
    expect(write).not.toHaveBeenCalled();
  });

  it('logs only the message of an error, and only the type of an object', () => {
    const { logger, log, write } = createFailingClient();

    logger.error(new Error('failed', { cause: 'secret' }), { password: 'secret' });

    expect(write.mock.calls).toEqual([['failed object']]);
    expect(log.debug).not.toHaveBeenCalled();
  });

  it.each(['http request failed', 'Failed to retrieve a new WSS URL', 'WebSocket error'])(
    'does not pass on the warning %j, because Moveout reports connection failures itself',
    (line) => {
      const { logger, write } = createFailingClient();

      logger.warn(line);

      expect(write).not.toHaveBeenCalled();
    },
  );
});

describe('a private message', () => {
  it('is an ephemeral message in the thread if Slack accepts that', async () => {
    expect(await createFailingClient().sendPrivately()).toContain('channel=C1&user=U1&text=No&thread_ts=1.1');
  });

  it('goes to the direct message channel, D1, if Slack rejects the ephemeral one', async () => {
    expect(await createFailingClient('user_not_in_channel').sendPrivately()).toContain('channel=D1&text=No');
  });

  it('fails if the response is lost, and is not repeated as a direct message, because it may have arrived', async () => {
    await expect(createFailingClient(new DOMException('timeout')).sendPrivately()).rejects.toSatisfy(
      isResponseLost,
    );
  });
});

describe("a web filter's page", () => {
  const PAGE = '<html>Blocked</html>';

  function buildConfig(body: string, status = 200) {
    const fetch = async () => new Response(body, { status });
    return { botToken: '', appToken: '', logger: createBoltLogger(SILENT_LOG), fetch };
  }

  it.each([200, 403])(
    'with status %i is blamed on the proxy or the firewall, and is not quoted',
    async (status) => {
      const client = new InterceptedWebClient(buildConfig(PAGE, status), (_service, _method, call) => call());

      const error = await client.auth.test().catch((thrown: unknown) => thrown);

      expect(isPermanentSlackError(error)).toBe(false);
      // The first text is doctor's, and the second goes to the log and to /healthz.
      for (const text of [formatSetupAdvice(error, 'SLACK_BOT_TOKEN'), formatError(wrapSlackError(error))]) {
        expect(text).toMatch(/HTTPS_PROXY.*firewall/);
        expect(text).not.toContain('html');
      }
    },
  );

  it.each(['https://hooks.slack.com/commands/1', 'https://files.slack.com/upload/v1/1'])(
    'does not count as a delivery to %s',
    async (url) => {
      await expect(createClientOptions(buildConfig(PAGE)).fetch?.(url)).rejects.toHaveProperty(
        'statusCode',
        200,
      );
    },
  );

  it('is not suspected in the plain text with which Slack confirms an upload', async () => {
    const { fetch } = createClientOptions(buildConfig('OK - 12'));

    expect(await fetch?.('https://files.slack.com/upload/v1/1')).toHaveProperty('status', 200);
  });
});

describe('signing in', () => {
  const buildBrokenConnection = (code: string) =>
    new TypeError('terminated', { cause: Object.assign(new Error(), { code }) });

  it('is tried again every five seconds, and logs each kind of error once, with its advice', () =>
    runInVirtualTime(async () => {
      const errors = ['ECONNRESET', 'CERT_UNTRUSTED', 'ECONNRESET'].map(buildBrokenConnection);
      const { client, log, write } = createFailingClient(...errors);

      await fetchBotIdentity(client, log, new AbortController().signal);

      // The fourth attempt succeeds. The last line is about the certificate, because ECONNRESET was logged before.
      expect(now()).toBe(3 * 5_000);
      expect(write).toHaveBeenCalledTimes(2);
      expect(write.mock.lastCall?.[1].error).toContain('NODE_EXTRA_CA_CERTS');
    }));

  it('is not tried again once Moveout is shutting down', () =>
    runInVirtualTime(async () => {
      // Only the first attempt fails, so a second one would succeed.
      const { client, log } = createFailingClient('fatal_error');

      await expect(fetchBotIdentity(client, log, AbortSignal.abort())).rejects.toThrow();
    }));
});

describe("the bot's organization", () => {
  it('is absent if the app is installed in one workspace, even in Enterprise Grid', () => {
    expect(toBotIdentity({ ok: true, team_id: 'T1', enterprise_id: 'E1' }).orgId).toBeUndefined();
  });

  it('is the enterprise if Slack reports an org-wide install', () => {
    expect(toBotIdentity({ ok: true, enterprise_id: 'E1', is_enterprise_install: true }).orgId).toBe('E1');
  });

  it("is the team ID if that starts with E, as only an organization's does", () => {
    expect(toBotIdentity({ ok: true, team_id: 'E2' }).orgId).toBe('E2');
  });
});

describe('the update of a modal', () => {
  const view = buildModal({ callbackId: '', blocks: [] });

  it('resolves to false if Slack does not find the modal, because the user has closed it', async () => {
    expect(await updateView(createFailingClient('not_found').clients, 'V1', view)).toBe(false);
  });

  it('fails if Slack rejects it for any other reason', async () => {
    await expect(updateView(createFailingClient('view_too_large').clients, 'V1', view)).rejects.toThrow();
  });

  it("waits at most five seconds for Slack's response", async () => {
    const timeout = vi.spyOn(AbortSignal, 'timeout');

    await updateView(createFailingClient().clients, 'V1', view);

    expect(timeout).toHaveBeenCalledWith(5_000);
  });
});
