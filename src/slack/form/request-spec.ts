/** Converts the request form to a request's spec, and an earlier spec to the values of a new form. */

import type { Host } from '../../domain/cluster/cluster.ts';
import type { RequestSpec, StartPolicy } from '../../domain/events/events.ts';
import { createClusterSpec } from '../../domain/preflight/cluster-plan.ts';
import { foldRequest } from '../../domain/request/request-fold.ts';
import type { TakeoverPrompts } from '../../domain/request/takeover-prompts.ts';
import { deriveRequestStatus } from '../../domain/status/request-status.ts';
import type { RequestView } from '../text/view-context.ts';
import {
  type FormModel,
  type FormValues,
  getFormTakeoverPrompts,
  hasCanary,
  isHostRetained,
  isStartComplete,
  listFormClusters,
  listFormHosts,
  listFormProxies,
  listPlannedMigrations,
  MANUAL_TAKEOVER,
  toPreflightPlan,
} from './model.ts';

/**
 * Converts the form to the spec that is submitted for approval.
 *
 * @throws If the start time is missing, which validation rules out.
 */
export function toRequestSpec(form: FormModel): RequestSpec {
  const { values } = form;
  const { reason = '', approvers = [], start } = values;
  if (!isStartComplete(start)) throw new Error('The form has no start time.');

  // The spec records the off-peak hours, so that the approved ones apply even if the settings change.
  const { timezone, offPeak = [] } = form.schedulePolicy.calendar;
  const prompts = getFormTakeoverPrompts(form);
  const spec: RequestSpec = {
    requester: form.userId,
    reason,
    approvers,
    start,
    requiredApprovals: form.requiredApprovals,
    source: form.source.name,
    excluded: [...form.excluded],
    proxies: listFormProxies(form),
    ...toSpecFlags(form),
    hours: { timezone, offPeak },
    migrations: toMigrationSpecs(form, prompts),
  };

  if (prompts === undefined) return spec;
  return { ...spec, target: prompts.ocp, possiblyProxiedKeys: listPossiblyProxied(prompts, values) };
}

/** The yes-or-no settings of a spec. Each is either `true` or absent. */
type SpecFlags = Partial<
  Record<'keepClusterInfo' | 'isTargetEmpty' | 'exportedInConsole' | 'pauseAfterFirst', true>
>;

function toSpecFlags(form: FormModel): SpecFlags {
  const flags: SpecFlags = {};
  if (shouldRetainAddresses(form)) flags.keepClusterInfo = true;
  if (form.takeoverRequirements?.isOcpEmpty) flags.isTargetEmpty = true;
  if (form.source.needsManualExport) flags.exportedInConsole = true;
  if (hasCanary(form)) flags.pauseAfterFirst = true;
  return flags;
}

/** Whether the source must keep serving the clusters' addresses, for an OBProxy that stays there or an unknown one. */
function shouldRetainAddresses(form: FormModel): boolean {
  if (listFormProxies(form).some(({ order }) => order === 'clusters-first')) return true;

  const areLinksUnknown = listFormClusters(form).some(
    ({ type, hasUnknownProxyLinks }) => type !== 'STANDBY' && hasUnknownProxyLinks,
  );
  return areLinksUnknown && form.migrations.flat().every(({ hasMoveOutOptions }) => hasMoveOutOptions);
}

/**
 * Builds the spec of each cluster, with its hosts to delete and its warnings, grouped into migrations in their order.
 */
function toMigrationSpecs(form: FormModel, prompts: TakeoverPrompts | undefined): RequestSpec['migrations'] {
  const hostsToDelete = listFormHosts(form).filter((host) => !isHostRetained(form, host));
  const hostIdsToDelete = hostsToDelete.map(({ id }) => id);
  const migrations = listPlannedMigrations(form);
  const isNewInTarget = ({ address }: Host) => prompts?.newHosts.includes(address);

  return migrations.map((migration) => {
    const plan = {
      ...toPreflightPlan(migration, prompts?.ocp, migrations),
      hasSourceSshCredential: form.hasSourceSshCredential,
      backupSupport: form.backupSupport,
    };
    return migration.map((facts) => {
      const clusterSpec = createClusterSpec(facts, hostIdsToDelete, plan);
      return facts.cluster.hosts.some(isNewInTarget) ? { ...clusterSpec, addsHosts: true } : clusterSpec;
    });
  });
}

/** Lists the clusters that must never be taken over without their proxyro password, even if the stored one is lost. */
function listPossiblyProxied(prompts: TakeoverPrompts, values: FormValues): string[] {
  // A cluster without a link may still have an OBProxy. Only a requester who omits its password confirms that it has none.
  const confirmedWithoutProxy = values.clustersWithoutProxyro ?? [];
  const unconfirmed = prompts.unlinked.filter((key) => !confirmedWithoutProxy.includes(key));

  return [...prompts.possiblyProxiedKeys, ...unconfirmed];
}

/** Returns the request that submitting the form now would create, for estimates and warnings. */
export function toRequestPreview(form: FormModel): RequestView {
  const { now, timezone, schedulePolicy, values } = form;

  // Until the user has picked the time, the preview assumes an immediate start.
  const start: StartPolicy = isStartComplete(values.start) ? values.start : { kind: 'on-approval' };
  const spec = toRequestSpec({ ...form, values: { ...values, start } });

  // The status is derived like that of a stored request, from a first event that is never stored. It has no ID yet.
  const request = foldRequest('', [
    { type: 'requested', at: now.toISOString(), actor: spec.requester, spec },
  ]);
  return {
    now,
    timezone,
    isDemo: form.source.isDemo,
    spec,
    status: deriveRequestStatus(request, {}, { ...schedulePolicy, now }),
  };
}

/** Returns the values that prefill a form from an earlier request. Only a future start time is carried over. */
export function toFormValues(spec: RequestSpec, now: Date): FormValues {
  const { reason, approvers, start, pauseAfterFirst = false, migrations, target } = spec;
  const retainedHosts = migrations.flat().flatMap((clusterSpec) => clusterSpec.retainedHosts);
  const values: FormValues = {
    reason,
    approvers,
    retainedHosts: retainedHosts.map(({ address }) => address),
    target: target ?? MANUAL_TAKEOVER,
    // A form with one migration does not ask about a pause, and the new one may add clusters that were excluded.
    pauseAfterFirst: migrations.length > 1 ? pauseAfterFirst : undefined,
  };

  const isFutureStart = start.kind === 'at' && new Date(start.at) > now;
  return isFutureStart ? { ...values, start } : values;
}
