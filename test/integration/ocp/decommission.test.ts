/** Whether an OCP can be switched off depends on what is left in it beside its clusters. */
import { expect, it } from 'vitest';
import {
  captureOcpError,
  replyWithError,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../support/stub-server.ts';

const PROXIES = '/api/v2/obproxy/clusters';
const ARBITRATION = '/api/v2/arbitration/services';

async function ocpWith(answers: Readonly<Record<string, StubHandler>>) {
  const usual = {
    '/api/v2/compute/hosts': replyWithPage([]),
    [PROXIES]: replyWithPage([]),
    [ARBITRATION]: replyWithPage([]),
  };
  return (await startStubOcpServer({ ...usual, ...answers })).createClient().ocp;
}

it.each<[string, StubHandler, readonly string[] | undefined]>([
  ['has', replyWithPage([{ id: 21, svrIp: '10.0.0.1', svrPort: 2882 }]), ['10.0.0.1:2882']],
  ['does not show', replyWithError(403, 'IAM11000', 'no'), undefined],
  ['does not know', replyWithError(404, 0, 'no'), undefined],
])('Arbitration services that an OCP %s', async (_what, answer, arbitration) => {
  const ocp = await ocpWith({ [ARBITRATION]: answer });
  expect(await ocp.fetchResources()).toEqual({ proxies: [], hosts: [], arbitration });
});

it.each([PROXIES, ARBITRATION])('Nothing is called empty that does not answer: %s', async (path) => {
  for (const answer of [replyWithError(500, 0, ''), replyWithPage([{ id: 1 }])]) {
    const ocp = await ocpWith({ [path]: answer });
    expect((await captureOcpError(ocp.fetchResources())).unanswered).toBe(true);
  }
});
