import type { Side } from '../request/events.ts';
import type { MoveRequest } from '../request/request.ts';
import { OcpNotConfiguredError } from './errors.ts';
import type { Ocp } from './ocp-port.ts';

/** The clients of all configured OCPs. */
export interface OcpClients {
  readonly ocps: readonly Ocp[];
}

/**
 * Returns the client of the OCP with this name.
 *
 * @throws {OcpNotConfiguredError} If the OCP has been removed from the settings.
 */
export function ocpNamed({ ocps }: OcpClients, name: string): Ocp {
  const ocp = ocps.find((candidate) => candidate.name === name);
  if (ocp === undefined) throw new OcpNotConfiguredError(name);
  return ocp;
}

/**
 * Returns the client of a request's source or target OCP.
 *
 * @throws {OcpNotConfiguredError} If the OCP has been removed from the settings.
 */
export function ocpAt(world: OcpClients, { spec }: Pick<MoveRequest, 'spec'>, side: Side): Ocp {
  return ocpNamed(world, side === 'source' ? spec.source : (spec.target ?? ''));
}
