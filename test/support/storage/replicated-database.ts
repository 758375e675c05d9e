/** A real MariaDB primary and its replica behind one address, at which a small proxy listens. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished } from 'vitest';
import { reservePort } from '../system/port-reservation.ts';
import { configureMariaDb, type DatabaseServer, startDatabase } from './database-server.ts';

/** Starts both servers with an empty database, until the test finishes. At first, the primary gets every statement. */
export async function startReplicatedDatabase() {
  const [primary, replica] = await Promise.all([startServer(1), startServer(2)]);
  await replica.query(
    `change master to master_host = '127.0.0.1', master_port = ${primary.port}, master_user = 'root'`,
  );
  await replica.query('start replica');
  const primaryUrl = await primary.createDatabase();
  const toUrl = (port: number) => primaryUrl.replace(`:${primary.port}/`, `:${port}/`);
  await waitForReplica();

  let route: ProxyRoute = { writer: primary, reader: primary };
  let firstLostText: string | undefined;
  const clients: Socket[] = [];
  const proxy = createServer((client) => {
    clients.push(client);
    forwardStatements(client, route, stopReplicationIfDue).catch(() => client.destroy());
  });
  const port = await reservePort();
  await once(proxy.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());

  async function waitForReplica(): Promise<void> {
    const [written] = await primary.query('select @@gtid_binlog_pos as position');
    const waitSql = `select master_gtid_wait('${written?.position}', 60) as result`;
    expect(await replica.query(waitSql)).toEqual([{ result: 0 }]);
  }

  /** Leaves the replica with everything that has been written so far, and nothing later. */
  async function stopReplication(): Promise<void> {
    await waitForReplica();
    await replica.query('stop replica');
  }

  async function stopReplicationIfDue(sql: string): Promise<void> {
    // The driver sends a file's content in hexadecimal.
    if (firstLostText === undefined || !sql.includes(Buffer.from(firstLostText).toString('hex'))) return;
    firstLostText = undefined;
    await stopReplication();
  }

  /** Changes the route, and waits until the clients have noticed that they must connect again. */
  async function reroute(newRoute: ProxyRoute): Promise<void> {
    route = newRoute;
    const connected = clients.splice(0).filter((client) => !client.destroyed);
    await Promise.all(connected.map((client) => new Promise((resolve) => client.end().on('close', resolve))));
  }

  return {
    url: toUrl(port),
    primaryUrl,
    replicaUrl: toUrl(replica.port),
    stopReplication,
    /** Stops the replication right before the first write of a file that contains `text`. */
    stopReplicationBefore(text: string): void {
      firstLostText = text;
    },
    /** Sends every `select` that does not end with `for update` to the replica, even inside a transaction. */
    splitReads: () => reroute({ writer: primary, reader: replica }),
    /** Sends every statement to the replica. */
    failOver: () => reroute({ writer: replica, reader: replica }),
  };
}

async function startServer(id: number): Promise<DatabaseServer> {
  const server = await startDatabase(configureMariaDb(['--log-bin', `--server-id=${id}`]));
  onTestFinished(server.stop);
  // Only the writer gets a session's settings. Without autocommit, the reader would keep its locks.
  await server.query('set global autocommit = 1');
  return server;
}

interface ProxyRoute {
  readonly writer: DatabaseServer;
  /** Gets the plain reads. */
  readonly reader: DatabaseServer;
}

/**
 * Serves one client until it hangs up. Its user must have no password, so that one login fits both servers. Each
 * statement must be small enough to arrive in one piece.
 */
async function forwardStatements(
  client: Socket,
  route: ProxyRoute,
  beforeStatement: (sql: string) => Promise<void>,
): Promise<void> {
  const writer = connect(route.writer.port, '127.0.0.1');
  const reader = connect(route.reader.port, '127.0.0.1');
  const sockets = [client, writer, reader];
  const hangUp = () => {
    for (const socket of sockets) socket.destroy();
  };
  for (const socket of sockets) socket.setNoDelay().on('error', hangUp).on('close', hangUp);

  // The client gets only the reader's responses to plain reads, and not its greeting.
  let isPlainRead = false;
  reader.on('data', (response) => isPlainRead && client.write(response));
  await once(reader, 'data');
  writer.pipe(client);

  for await (const packet of client as AsyncIterable<Buffer>) {
    // A packet begins with three bytes of length, a sequence number and a command.
    const sql = packet.toString('utf8', 5);
    await beforeStatement(sql);
    isPlainRead = sql.startsWith('select') && !sql.endsWith('for update');

    const isLogin = packet[3] === 1;
    if (isLogin) {
      reader.write(packet);
      await once(reader, 'data');
    }
    (isPlainRead ? reader : writer).write(packet);
  }
}
