import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const COMMIT_FAULTS = {
  /** The commit reaches the server after the client has given up. */
  async late(commit: Buffer, client: Socket, server: Socket) {
    await once(client, 'close');
    await sleep(500);
    server.write(commit);
    await once(server, 'data');
  },
  /** The commit succeeds, but the client gets no response. */
  async 'response-lost'(commit: Buffer, _client: Socket, server: Socket) {
    server.write(commit);
    await once(server, 'data');
  },
  /** The commit never reaches the server. */
  async lost() {},
  /** The server reports a deadlock, which asks the client to retry the transaction. */
  async deadlock(_commit: Buffer, client: Socket) {
    client.write(buildErrorPacket(1213, '40001'));
    await once(client, 'close');
  },
} as const;

type CommitFault = keyof typeof COMMIT_FAULTS;

/** Starts a TCP proxy in front of a MySQL-compatible database that can make commits fail. */
export async function startDatabaseProxy(url: string) {
  const { hostname, port } = new URL(url);
  const pendingFaults: CommitFault[] = [];
  const proxy = createServer((client) => {
    const server = connect(Number(port), hostname);
    const hangUp = () => {
      client.destroy();
      server.destroy();
    };
    async function applyFault(fault: CommitFault, commit: Buffer): Promise<void> {
      client.off('close', hangUp);
      server.unpipe(client);
      await COMMIT_FAULTS[fault](commit, client, server);
      hangUp();
    }
    server.on('error', hangUp).on('close', hangUp).pipe(client);
    client.on('error', hangUp).on('close', hangUp);
    client.on('data', (packet) => {
      const fault = packet.includes('COMMIT') ? pendingFaults.shift() : undefined;
      if (fault === undefined) server.write(packet);
      else void applyFault(fault, packet);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const address = proxy.address();
  if (typeof address !== 'object' || address === null) {
    throw new Error('The proxy is not listening on a port.');
  }
  return {
    url: url.replace(`:${port}/`, `:${address.port}/`),
    /** The next commit meets it. */
    failNextCommit: (fault: CommitFault) => void pendingFaults.push(fault),
    stop: () => void proxy.close(),
  };
}

function buildErrorPacket(code: number, sqlState: string): Buffer {
  const body = Buffer.from(`\xff\0\0#${sqlState}again`, 'latin1');
  body.writeUInt16LE(code, 1);
  return Buffer.concat([Buffer.from([body.length, 0, 0, 1]), body]);
}
