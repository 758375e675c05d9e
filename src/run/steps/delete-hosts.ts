/** Has the old OCP delete the hosts of a cluster that has left it, and waits for that: ten minutes at most. */
import type { NamedHost } from '../../request/cluster.ts';
import { hostNameIn } from '../../request/move.ts';
import { moveIn } from '../../request/request.ts';
import { refusalIn } from '../ocp-port.ts';
import { isOver, type Job, later, ocpAt, type StepResult } from '../world.ts';

/** The new OCP must not meet the agents of the old one on these hosts. */
export async function deleteHosts(job: Job): Promise<StepResult> {
  const { world, request, part, last } = job;
  const cluster = part.call.is === 'none' ? '' : part.call.step.cluster;
  const ocp = ocpAt(world, request, 'old');
  const { deleteHosts } = moveIn(part, cluster);
  const nameOf = (host: NamedHost) => hostNameIn(part, host);
  const chosen = deleteHosts.filter((host) => !part.notes.keptHosts.includes(nameOf(host)));
  if (chosen.length === 0) return { events: [{ type: 'hosts deleted', keptHosts: [] }] };
  last.leaving ??= { since: world.steady.now() };
  const { leaving } = last;
  const isLate = leaving.refusal !== undefined || isOver(world, leaving.since, world.pace.hosts);
  const there = await ocp.hostsLeft(chosen).catch((error: unknown) => {
    if (!isLate) throw error;
    return chosen.map((host) => ({ ...host, isOffline: true }));
  });
  if (there.length > 0 && !leaving.isAsked && !(await ocp.hasMoveOutOptions())) {
    leaving.refusal = await ocp.deleteHosts(chosen).then(() => undefined, refusalIn);
    leaving.isAsked = true;
    return { again: later(world, world.pace.follow) };
  }
  // OCP does not delete an offline host, so do not wait for it.
  const hosts = there.filter(({ isOffline }) => !isOffline).map(nameOf);
  if (hosts.length === 0 || (isLate && request.terms.to === undefined)) {
    last.leaving = undefined;
    return { events: [{ type: 'hosts deleted', keptHosts: there.map(nameOf) }] };
  }
  if (part.halt !== undefined) return { again: later(world, world.pace.watch) };
  if (!isLate) return { again: later(world, world.pace.secondLook) };
  return { events: [{ type: 'stopped', why: 'host not deleted', hosts, failure: leaving.refusal }] };
}
