import type { OcpRole } from '../domain/request/events.ts';
import type { MigrationRequest } from '../domain/request/request.ts';
import { OcpNotConfiguredError } from '../ports/errors.ts';
import type { OcpClient } from '../ports/ocp-client.ts';

/** The clients of all configured OCPs. */
export interface OcpClients {
  readonly ocps: readonly OcpClient[];
}

/**
 * Returns the client of the OCP with this name.
 *
 * @throws {OcpNotConfiguredError} If the OCP has been removed from the settings.
 */
export function getOcpByName({ ocps }: OcpClients, name: string): OcpClient {
  const ocp = ocps.find((candidate) => candidate.name === name);
  if (ocp === undefined) throw new OcpNotConfiguredError(name);
  return ocp;
}

/**
 * Returns the client of a request's source or target OCP.
 *
 * @throws {OcpNotConfiguredError} If the OCP has been removed from the settings.
 */
export function getOcpByRole(
  clients: OcpClients,
  { spec }: Pick<MigrationRequest, 'spec'>,
  role: OcpRole,
): OcpClient {
  return getOcpByName(clients, role === 'source' ? spec.source : (spec.target ?? ''));
}
