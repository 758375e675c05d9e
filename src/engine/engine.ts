/** Implements the port through which the Slack app uses the engine. */

import type { Engine } from '../ports/engine.ts';
import { COMMAND_TIMEOUT_MS } from '../ports/engine.ts';
import type { EngineContext } from './context.ts';
import { checkFollowUps } from './follow-up/follow-up-checker.ts';
import { assessOcp } from './follow-up/ocp-assessment.ts';
import { fetchListings, fetchMetadataSuspicions, fetchSelectedFacts } from './observation/cluster-facts.ts';
import { createReader } from './observation/reader.ts';
import { fetchTaskReport } from './observation/task-reader.ts';
import { getOcpByName } from './ocp-lookup.ts';
import { handleAction, prepareAction } from './request/action-handler.ts';
import { countEligibleClusters, fetchPreselection } from './request/preselection.ts';
import { loadOpenRequests, requireRequest } from './request/request-lookup.ts';
import { submitRequest } from './request/submission.ts';
import { getActivity, getRequestStatus } from './status-reader.ts';
import { fetchTargetRequirements, hasSshCredential } from './takeover/required-inputs.ts';
import { checkSecrets } from './takeover/secret-check.ts';

/** Binds the use cases and queries to a context. */
export function createEngine(context: EngineContext): Engine {
  const { requestStore, ocps } = context;

  // Queries that fill a list or a form may use cached lists, even to preselect clusters or to choose the form's inputs.
  // The preflight checks and the migrations never do.
  const cachingClients = ocps.map((client) => ({ ...client, ...client.recent }));
  const display = { ...context, ocps: cachingClients };

  return {
    loadRequest: (id) => requestStore.read(id),
    requireRequest: (id) => requireRequest(context, id),
    loadOpenRequests: () => loadOpenRequests(context),
    loadActiveRequests: () => requestStore.listActive(),
    loadEndedRequests: (...args) => requestStore.listEnded(...args),
    getStatus: (request) => getRequestStatus(context, request),
    getActivity: (request) => getActivity(context, request),
    fetchTaskReport: (request) => fetchTaskReport(context, request),
    checkSecrets: (check) => checkSecrets(context, check),
    submitRequest: (submission) => submitRequest(context, submission),
    prepareAction: (...args) => prepareAction(context, ...args),
    handleAction: (...args) => handleAction(context, ...args),

    hasSkippedRecords: () => requestStore.hasSkippedActive() || requestStore.hasSkippedArchived(),
    checkFollowUps: () => checkFollowUps(context),
    assessOcp: (ocpName) => assessOcp(context, getOcpByName(context, ocpName)),

    // The facts are for the preflight checks, so they are not cached.
    ocps,
    fetchListings: () => fetchListings(display, COMMAND_TIMEOUT_MS),
    countEligibleClusters: (listings) => countEligibleClusters(context, listings),
    fetchPreselection: (ocpName, keys) => fetchPreselection(display, getOcpByName(display, ocpName), keys),
    fetchMetadataSuspicions: (ocpName, keys) =>
      fetchMetadataSuspicions(createReader(context).from(ocpName), keys),
    fetchSelectedFacts: (...args) => fetchSelectedFacts(context, ...args),
    hasSshCredential: (ocpName) => hasSshCredential(getOcpByName(context, ocpName), COMMAND_TIMEOUT_MS),
    fetchTargetRequirements: (ocpName, clusters) =>
      fetchTargetRequirements(display, getOcpByName(display, ocpName), clusters),
  };
}
