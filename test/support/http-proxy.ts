import { createServer, type Server } from 'node:http';
import { connect, type Socket } from 'node:net';

export type ProxyMode = 'let' | 'refuse' | 'hang up' | 'wait';

export async function startHttpProxy(first: ProxyMode) {
  let does = first;
  const tunnels: string[] = [];
  const sockets = new Set<Socket>();
  const waiting: (() => void)[] = [];
  const cut = () => {
    for (const socket of sockets) socket.destroy();
  };
  const server: Server = createServer();
  server.on('connect', (request, socket: Socket) => {
    tunnels.push(request.url ?? '');
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
    if (does === 'hang up') return socket.destroy();
    if (does === 'refuse') return socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
    const through = () => openTunnel(request.url ?? '', socket);
    return does === 'wait' ? waiting.push(through) : through();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return {
    url: new URL(`http://127.0.0.1:${typeof address === 'object' ? address?.port : 0}`),
    /** What was asked for, as `host:port`. */
    tunnels,
    /** Lets through those who still wait. */
    releasePendingTunnels: () => {
      for (const through of waiting) through();
    },
    /** From now on, and for those who are through already. */
    setMode(mode: ProxyMode): void {
      does = mode;
      if (mode !== 'let') cut();
    },
    async stop() {
      cut();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function openTunnel(target: string, socket: Socket): void {
  const [host = '', port = ''] = target.split(':');
  const onward = connect(Number(port), host, () => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    onward.pipe(socket).pipe(onward);
  });
  onward.on('error', () => socket.destroy());
  socket.on('close', () => onward.destroy());
}
