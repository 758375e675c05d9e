/** Fetching the resources besides clusters that decide whether an OCP can be decommissioned. */
import { expect, it } from 'vitest';
import {
  captureOcpError,
  replyWithData,
  replyWithError,
  replyWithPage,
  type StubHandler,
  startStubOcpServer,
} from '../../../support/stub-server.ts';

const PROXIES = '/api/v2/obproxy/clusters';
const ARBITRATION = '/api/v2/arbitration/services';

async function createStubClient(handlers: Readonly<Record<string, StubHandler>>) {
  const defaults = {
    '/api/v2/compute/hosts': replyWithPage([]),
    [PROXIES]: replyWithPage([]),
    [ARBITRATION]: replyWithPage([]),
  };
  return (await startStubOcpServer({ ...defaults, ...handlers })).createClient().ocp;
}

it.each<[string, StubHandler, readonly string[] | undefined]>([
  ['lists them', replyWithPage([{ id: 21, svrIp: '10.0.0.1', svrPort: 2882 }]), ['10.0.0.1:2882']],
  ['sends no page and no address', replyWithData({ contents: [{ id: 21 }] }), ['unknown']],
  ['denies access', replyWithError(403, 'IAM11000', 'no'), undefined],
  ['fails with a reason', replyWithError(500, 'COM10000', 'no'), undefined],
  ['lacks the endpoint', replyWithError(404, 0, 'no'), undefined],
])('reports the arbitration services of an OCP that %s', async (_name, handler, arbitration) => {
  const ocp = await createStubClient({ [ARBITRATION]: handler });
  expect(await ocp.fetchResources()).toEqual({ proxies: [], hosts: [], arbitration });
});

it.each([PROXIES, ARBITRATION])(
  'throws instead of reporting no resources when %s is unreadable',
  async (path) => {
    const ocp = await createStubClient({ [path]: replyWithError(500, 0, '') });
    expect((await captureOcpError(ocp.fetchResources())).outcome).toBe('unknown');
  },
);

it('counts an OBProxy cluster whose name and links are unreadable', async () => {
  const ocp = await createStubClient({ [PROXIES]: replyWithPage([{ obLinks: [{}] }]) });
  expect((await ocp.fetchResources()).proxies).toMatchObject([{ areLinksUnknown: true }]);
});
