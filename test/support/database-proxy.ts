import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

const COMMIT_FAULTS = {
  /** It arrives after its sender has given up. */
  async late(commit: Buffer, client: Socket, server: Socket) {
    await once(client, 'close');
    await pause(500);
    server.write(commit);
    await once(server, 'data');
  },
  /** It is made, and nobody hears of it. */
  async 'answer lost'(commit: Buffer, _client: Socket, server: Socket) {
    server.write(commit);
    await once(server, 'data');
  },
  async lost() {},
  /** The database wants the transaction again. */
  async deadlock(_commit: Buffer, client: Socket) {
    client.write(buildErrorPacket(1213, '40001'));
    await once(client, 'close');
  },
} as const;

type CommitFault = keyof typeof COMMIT_FAULTS;

export async function startDatabaseProxy(url: string) {
  const { hostname, port } = new URL(url);
  const planned: CommitFault[] = [];
  const proxy = createServer((client) => {
    const server = connect(Number(port), hostname);
    const hangUp = () => {
      client.destroy();
      server.destroy();
    };
    async function meet(fault: CommitFault, commit: Buffer): Promise<void> {
      client.off('close', hangUp);
      server.unpipe(client);
      await COMMIT_FAULTS[fault](commit, client, server);
      hangUp();
    }
    server.on('error', hangUp).on('close', hangUp).pipe(client);
    client.on('error', hangUp).on('close', hangUp);
    client.on('data', (packet) => {
      const fault = packet.includes('COMMIT') ? planned.shift() : undefined;
      if (fault === undefined) server.write(packet);
      else void meet(fault, packet);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const address = proxy.address();
  if (typeof address !== 'object' || address === null) throw new Error('It has no port.');
  return {
    url: url.replace(`:${port}/`, `:${address.port}/`),
    /** The next commit meets it. */
    failNextCommit: (fault: CommitFault) => void planned.push(fault),
    stop: () => void proxy.close(),
  };
}

function buildErrorPacket(code: number, state: string): Buffer {
  const body = Buffer.from(`\xff\0\0#${state}again`, 'latin1');
  body.writeUInt16LE(code, 1);
  return Buffer.concat([Buffer.from([body.length, 0, 0, 1]), body]);
}
