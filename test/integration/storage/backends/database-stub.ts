/** A server that speaks just enough of the MySQL protocol to answer statements as a test says. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { onTestFinished } from 'vitest';
import { reservePort } from '../../../support/system/port-reservation.ts';

/** The payloads of a response's packets, in Latin-1. Without any, the server hangs up. */
export type QueryReply = readonly string[];

const GREETING = '\x0a8\0\x01\0\0\0saltsalt\0\0\x82'.padEnd(47, '\0');
const END = '\xfe\0\0\0\0';
export const ONE_ROW_CHANGED = ['\0\x01\0\0\0\0\0'];
export const NO_ROW_CHANGED = ['\0\0\0\0\0\0\0'];

const { fromCharCode } = String;
const withLength = (text: string) => fromCharCode(text.length) + text;
const encodeValue = (value: string | null) => (value === null ? '\xfb' : withLength(value));

export function encodeError(errno: number, sqlState = 'HY000'): QueryReply {
  return [`\xff${fromCharCode(errno % 256, errno >> 8)}#${sqlState}no`];
}

/** The result of a query that finds nothing. */
export const NO_ROWS = encodeResult(['id'], []);

/** Encodes a result with one row, whose columns are binary. */
export function encodeRow(row: Readonly<Record<string, string | null>>): QueryReply {
  return encodeResult(Object.keys(row), [Object.values(row)]);
}

function encodeResult(names: readonly string[], rows: readonly (readonly (string | null)[])[]): QueryReply {
  const columns = names.map((name) => `\x03def\0\0\0${withLength(name)}\0\x0c\x3f\0\xff\0\0\0\xfd\0\0\0\0\0`);
  return [
    fromCharCode(columns.length),
    ...columns,
    END,
    ...rows.map((row) => row.map(encodeValue).join('')),
    END,
  ];
}

/** Starts the server until the test finishes, and returns its URL. It accepts every login. */
export async function startDatabaseStub(respond: (sql: string) => QueryReply): Promise<string> {
  const server = createServer({ noDelay: true }, (socket) => {
    function send(reply: QueryReply, firstSequenceId: number) {
      if (reply.length === 0) socket.end();
      for (const [index, payload] of reply.entries()) {
        socket.write(fromCharCode(payload.length, 0, 0, firstSequenceId + index) + payload, 'latin1');
      }
    }
    send([GREETING], 0);
    socket
      .on('error', () => undefined)
      .on('data', (packet) => {
        const isLogin = packet[3] === 1;
        if (isLogin) send(NO_ROW_CHANGED, 2);
        else send(respond(packet.toString('utf8', 5)), 1);
      });
  });
  // This times out if a connection is left open, which could hold a lock.
  onTestFinished(() => server[Symbol.asyncDispose]());
  const port = await reservePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return `mysql://moveout:hidden@127.0.0.1:${port}/moveout`;
}
