import { createServer } from 'node:http';
import { createServer as createTlsServer, type ServerOptions } from 'node:https';
import { connect, type Socket } from 'node:net';

/** How the proxy treats a CONNECT request. */
export type ProxyMode = 'allow' | 'refuse' | 'hang-up' | 'wait';

/** Starts an HTTP CONNECT proxy whose mode decides how it treats tunnel requests. */
export async function startHttpProxy(currentMode: ProxyMode, tls?: ServerOptions) {
  const tunnels: string[] = [];
  const sockets = new Set<Socket>();
  const pendingTunnels: (() => void)[] = [];
  const destroySockets = () => {
    for (const socket of sockets) socket.destroy();
  };
  const server = tls ? createTlsServer(tls) : createServer();
  server.on('connect', (request, socket: Socket) => {
    tunnels.push(request.url ?? '');
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
    if (currentMode === 'hang-up') return socket.destroy();
    if (currentMode === 'refuse') return socket.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n');
    const open = () => openTunnel(request.url ?? '', socket);
    return currentMode === 'wait' ? pendingTunnels.push(open) : open();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return {
    url: new URL(
      `${tls ? 'https://localhost' : 'http://127.0.0.1'}:${typeof address === 'object' ? address?.port : 0}`,
    ),
    server,
    /** The requested tunnel targets, as `host:port`. */
    tunnels,
    /** Opens the tunnels that were held back in `wait` mode. */
    releasePendingTunnels: () => {
      for (const open of pendingTunnels) open();
    },
    /** Changes the mode. Any mode that blocks traffic also closes the open tunnels. */
    setMode(mode: ProxyMode): void {
      currentMode = mode;
      if (mode !== 'allow') destroySockets();
    },
    async stop() {
      destroySockets();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function openTunnel(target: string, socket: Socket): void {
  const [host = '', port = ''] = target.split(':');
  const upstream = connect(Number(port), host, () => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    upstream.pipe(socket).pipe(upstream);
  });
  upstream.on('error', () => socket.destroy());
  socket.on('close', () => upstream.destroy());
}
