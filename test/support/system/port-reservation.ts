import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';

/** Outgoing connections and `listen(0)` get ports from 32768 on Linux, and from 49152 on macOS and Windows. */
const FIRST_PORT = 20_000;
const LAST_PORT = 32_767;

/**
 * Reserves a loopback TCP port until this thread ends. No other test gets it, even while nothing listens on it. So it
 * suits a server that starts later or restarts, and an address that must refuse connections.
 */
export async function reservePort(): Promise<number> {
  for (let port = FIRST_PORT; port <= LAST_PORT; port += 1) {
    if ((await tryLock(port)) && !(await hasListener(port))) return port;
  }
  throw new Error(`No port from ${FIRST_PORT} to ${LAST_PORT} is free.`);
}

/** The lock is the UDP port with the same number, which the system releases even if the process is killed. */
async function tryLock(port: number): Promise<boolean> {
  const socket = createSocket('udp4').unref();
  try {
    await once(socket.bind(port, '127.0.0.1'), 'listening');
    return true;
  } catch {
    socket.close();
    return false;
  }
}

/** This connects instead of listening, because a child that another thread forks would briefly keep a listener open. */
async function hasListener(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
