/** Imitates Apache ShardingSphere-Proxy 5.1.0, which labels a blob column as text, and leaves its bytes alone. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { onTestFinished } from 'vitest';
import { reservePort } from '../system/port-reservation.ts';

const BINARY_CHARSET = 63;
const UTF8MB4_BIN_CHARSET = 46;
/** Three bytes of length, and a sequence number. */
const HEADER_BYTES = 4;

/** Starts the proxy in front of a database until the test finishes, and returns the URL that leads through it. */
export async function startTextLabelProxy(url: string): Promise<string> {
  const { hostname, port } = new URL(url);
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: hostname, port: Number(port), noDelay: true });
    pipeline(client, server, relabelPackets, client, () => server.destroy());
  });

  const proxyPort = await reservePort();
  await once(proxy.listen(proxyPort, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  return url.replace(`:${port}/`, `:${proxyPort}/`);
}

async function* relabelPackets(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let pending = Buffer.alloc(0);
  for await (const chunk of chunks) {
    pending = Buffer.concat([pending, chunk]);

    while (pending.length >= HEADER_BYTES) {
      const packetBytes = HEADER_BYTES + pending.readUIntLE(0, 3);
      if (pending.length < packetBytes) break;

      relabelColumn(pending.subarray(HEADER_BYTES, packetBytes));
      yield pending.subarray(0, packetBytes);
      pending = pending.subarray(packetBytes);
    }
  }
}

/** A column's definition begins with the catalog `def`, and its last 12 bytes begin with the character set. */
function relabelColumn(payload: Buffer): void {
  const isDefinition = payload.toString('latin1', 0, 4) === '\x03def';
  const charsetOffset = payload.length - 12;
  if (isDefinition && payload.readUInt16LE(charsetOffset) === BINARY_CHARSET) {
    payload.writeUInt16LE(UTF8MB4_BIN_CHARSET, charsetOffset);
  }
}
