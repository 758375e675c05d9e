import { expect, it, vi } from 'vitest';
import { CheckFailedError } from '../../src/ports/errors.ts';
import { startApp } from '../support/app/test-app.ts';

it('is degraded by an OCP, and fails on a revoked token, a recent bug and a lost socket', async () => {
  const listClusters = vi.fn(async () => []);
  const { log, controls } = await startApp({
    env: { MOVEOUT_METRICS_PORT: '0' },
    wrapOcp: (ocp) => ({ ...ocp, recent: { ...ocp, listClusters } }),
  });
  const url = /"url":"(http:[^"]+)/.exec(log())?.[1];
  const fetchText = async (path: string) => (await fetch(url + path)).text();
  const expectHealth = (pattern: RegExp) => expect.poll(() => fetchText('/healthz')).toMatch(pattern);
  expect(await fetchText('/metrics')).toMatch(/call="auth\.test".*moveout_requests\{phase="running"\} 0/s);

  await controls.setApp({ bot_token: 'token_revoked' });
  await expectHealth(/failing.*SLACK_BOT_TOKEN/s);
  await controls.setApp({ bot_token: 'valid' });
  await expectHealth(/"ok"/);
  listClusters.mockRejectedValue(new CheckFailedError('Down.'));
  await expectHealth(/degraded.*ocp hz.*ocp sh/s);
  listClusters.mockRejectedValueOnce(new TypeError());
  await expectHealth(/failing.*"internal errors"/s);
  await controls.injectFault({
    kind: 'fail',
    method: 'apps.connections.open',
    error: 'internal_error',
    times: 99,
  });
  await controls.refreshSockets('cut');
  await expectHealth(/"slack".*not connected/);
});
