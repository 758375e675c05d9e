/** During practice the real OCPs are only read. */
import { OcpError } from '../../ports/ocp-client.ts';
import type { OcpConnection } from './connection.ts';

/** Throws before anything is sent that could change this OCP. */
export function assertMethodAllowed({ name, isReadOnly }: OcpConnection, method: 'GET' | 'POST'): void {
  if (isReadOnly && method !== 'GET')
    throw new OcpError({ message: `OCP ${name} is only read: nothing is sent.` }, { unanswered: false });
}
