import { isSettled } from '../../domain/request/request.ts';
import type { ListenerContext } from '../context.ts';
import { loadListedRequests } from '../listed-requests.ts';
import type { Overview } from '../views/commands/overview.ts';

/** Reads the OCPs' lists and the requests that are open or have follow-ups. */
export async function loadOverview(slack: ListenerContext): Promise<Overview> {
  const { engine } = slack;
  // The OCPs may be slow, so the requests are read after them.
  const listings = await engine.fetchListings();

  const active = await engine.loadActiveRequests();
  const unsettled = active.filter((request) => !isSettled(request));
  return { listings, requests: await loadListedRequests(slack, unsettled) };
}
