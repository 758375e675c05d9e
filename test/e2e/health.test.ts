/** The monitoring port of a running bot. */

import { describe, expect, it, vi } from 'vitest';
import { CheckFailedError } from '../../src/ports/errors.ts';
import { startApp } from '../support/app/test-app.ts';

describe('the health of a running bot', () => {
  it('is only degraded by an unreadable OCP, but fails on a revoked token, a recent bug and a lost socket', async () => {
    // The health check of each OCP reads its cached cluster list.
    const listClusters = vi.fn(async () => []);
    const { log, controls } = await startApp({
      env: { MOVEOUT_METRICS_PORT: '0' },
      wrapOcp: (ocp) => ({ ...ocp, recent: { ...ocp, listClusters } }),
    });
    // With port 0, the system chooses one, and the log gives the address.
    const url = /"url":"(http:[^"]+)/.exec(log())?.[1];
    const fetchText = async (path: string) => (await fetch(url + path)).text();
    const expectHealth = (pattern: RegExp) => expect.poll(() => fetchText('/healthz')).toMatch(pattern);

    // The metrics have counted the sign-in to Slack at startup, and no running request.
    expect(await fetchText('/metrics')).toMatch(/call="auth\.test".*moveout_requests\{phase="running"\} 0/s);

    await controls.setApp({ bot_token: 'token_revoked' });
    await expectHealth(/failing.*SLACK_BOT_TOKEN/s);
    await controls.setApp({ bot_token: 'valid' });
    await expectHealth(/"ok"/);

    listClusters.mockRejectedValue(new CheckFailedError('Down.'));
    await expectHealth(/degraded.*ocp hz.*ocp sh/s);

    // A single bug fails the check for the next two minutes.
    listClusters.mockRejectedValueOnce(new TypeError());
    await expectHealth(/failing.*"internal errors"/s);

    await controls.injectFault({
      kind: 'fail',
      method: 'apps.connections.open',
      error: 'internal_error',
      times: 99,
    });
    await controls.refreshSockets('cut');
    await expectHealth(/"slack".*not connected.*firewall.*HTTPS_PROXY/);
  });
});
