/** Gathers what every overview shows. */

import { countRetirementProgress, listCurrentSources } from '../../domain/inventory/retirement-progress.ts';
import { isSettled } from '../../domain/request/request.ts';
import type { ListenerContext } from '../context.ts';
import { loadListedRequests } from '../listed-requests.ts';
import type { Overview } from '../views/commands/overview.ts';

/** Reads the OCPs' lists and all requests, including the archived ones. */
export async function loadOverview(slack: ListenerContext): Promise<Overview> {
  const { engine } = slack;
  // The OCPs may be slow, so the requests are read after them.
  const listings = await engine.fetchListings();

  const active = await engine.loadActiveRequests();
  const all = [...active, ...(await engine.loadEndedRequests(Number.POSITIVE_INFINITY))];

  // A retired OCP may have been removed from the settings. It then has no listing, and its progress is not shown.
  const sources = listCurrentSources(all).filter((source) => listings.some(({ ocp }) => ocp === source));
  const progress = sources.map((source) => countRetirementProgress(source, all, listings));

  const unsettled = active.filter((request) => !isSettled(request));
  return { progress, listings, requests: await loadListedRequests(slack, unsettled) };
}
