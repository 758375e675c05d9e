/** What the request form says about OBProxies. Their order follows from the facts, so there is nothing to enter. */

import type { KnownBlock } from '@slack/types';
import { getClusterKey } from '../../../domain/cluster/cluster.ts';
import type { RequestSpec } from '../../../domain/events/events.ts';
import { MAX_CLUSTERS_PER_REQUEST } from '../../../domain/inventory/selection.ts';
import { findProxyGroup, listProxiesMovingFirst } from '../../../domain/preflight/proxy-plan.ts';
import {
  listPromptedClusters,
  MAX_CLUSTERS_WITH_OWN_PASSWORDS,
} from '../../../domain/request/takeover-prompts.ts';
import { buildButton, buildContextBlock, buildSection, buildSections } from '../../text/blocks.ts';
import { formatProxyOrders } from '../../text/facts.ts';
import { SEVERITY_ICONS } from '../../text/icons.ts';
import { formatCount, formatNames, formatProxies } from '../../text/lists.ts';
import { listProxyApprovalWarnings } from '../../text/request-warnings.ts';
import type { RequestView } from '../../text/view-context.ts';
import { formatWarning } from '../../text/warning.ts';
import {
  type FormField,
  type FormModel,
  getFormTakeoverPrompts,
  listFormClusters,
  listFormProxies,
} from '../model.ts';
import { toRequestPreview } from '../request-spec.ts';

/** The action ID of the button that adds the other clusters of the OBProxies that move first. */
export const ADD_CLUSTERS_ACTION_ID = 'form.add-clusters';

/** Names each OBProxy with its order, and offers to add its other clusters. */
export const OBPROXY_FIELD: FormField = {
  id: 'proxies',
  isVisible: (form) => listFormProxies(form).length > 0,
  render: (form) => {
    const { spec } = toRequestPreview(form);
    const lines = [...formatProxyOrders(spec), ...listProxyApprovalWarnings(spec).map(formatWarning)];
    return [
      ...buildSections(lines, { maxBlocks: 4 }),
      ...renderManualTakeoverWarning(spec),
      ...renderClusterOffer(form),
      ...renderPasswordLimit(form),
    ];
  },
};

/** Warns about what the chosen start means for the OBProxies that move first. */
export const OBPROXY_SCHEDULE_FIELD: FormField = {
  id: 'proxy-schedule',
  isVisible: (form) => listProxiesMovingFirst(listFormProxies(form)).length > 0,
  render: renderScheduleWarnings,
};

/** Lists the keys of the clusters that the form offers to add, as far as they fit into the request. */
export function listAddableClusters(form: FormModel): string[] {
  const passwords = getFormTakeoverPrompts(form)?.passwords ?? [];
  if (!passwords.some(({ isIndividual }) => isIndividual)) return listOtherClusters(form);

  // Past this limit, shared inputs would replace each cluster's own, and drop what was typed.
  return listOtherClusters(form, MAX_CLUSTERS_WITH_OWN_PASSWORDS - listPromptedClusters(passwords).length);
}

/** Lists the keys of up to `maxCount` eligible clusters that are not selected, but use an OBProxy that moves first. */
function listOtherClusters(form: FormModel, maxCount = MAX_CLUSTERS_PER_REQUEST): string[] {
  const servedKeys = listProxiesMovingFirst(listFormProxies(form)).flatMap(({ serves }) => serves);

  // Skipped clusters stay in the selection, so they count toward its limit.
  const selectedKeys = [...listFormClusters(form), ...form.excluded].map(getClusterKey);
  const room = Math.min(maxCount, MAX_CLUSTERS_PER_REQUEST - selectedKeys.length);

  // A primary and its standbys are added together or not at all.
  const addable: string[] = [];
  for (const migration of form.proxyNeighbors?.eligible ?? []) {
    const newKeys = migration.filter((key) => !selectedKeys.includes(key));
    const isServed = newKeys.some((key) => servedKeys.includes(key));
    if (isServed && addable.length + newKeys.length <= room) addable.push(...newKeys);
  }
  return addable;
}

/** Warns that without a target, an OBProxy that moves first stays in no OCP for as long as its users take. */
function renderManualTakeoverWarning({ target, proxies }: RequestSpec): KnownBlock[] {
  if (target !== undefined || listProxiesMovingFirst(proxies).length === 0) return [];

  const text =
    '*Have the new OCP ready first.* An OBProxy that has moved out must not restart until someone has taken over its clusters there, and then the OBProxy itself.';
  return [buildWarning('proxy-manual-takeover', text)];
}

function renderClusterOffer(form: FormModel): KnownBlock[] {
  const keys = listAddableClusters(form);
  if (keys.length === 0) return [];

  const text = `Add ${formatNames(keys)} to this request, so that the OBProxy can be taken over sooner.`;
  const button = buildButton(`Add ${formatCount(keys.length, 'Cluster')}`, ADD_CLUSTERS_ACTION_ID, 'add');
  return [{ ...buildSection(text), accessory: button }];
}

/** Warns if the limit on separate password inputs keeps the form from offering all of an OBProxy's clusters. */
function renderPasswordLimit(form: FormModel): KnownBlock[] {
  if (listAddableClusters(form).length >= listOtherClusters(form).length) return [];

  const text = `Not all of the OBProxy's clusters fit, because you can enter different passwords for at most ${MAX_CLUSTERS_WITH_OWN_PASSWORDS}. Make a second request for the others, or ask Moveout's administrator to supply the passwords with \`MOVEOUT_PASSWORD_COMMAND\`.`;
  return [buildWarning('proxy-password-limit', text)];
}

/** Warns if the schedule is awkward for an OBProxy that moves first, which a user must move out in the console. */
function renderScheduleWarnings(form: FormModel): KnownBlock[] {
  const preview = toRequestPreview(form);
  const movingFirst = listProxiesMovingFirst(preview.spec.proxies);
  const blocks: KnownBlock[] = [];

  // Unless Moveout asks for the move-out right after the approval, the users may have left by then.
  const inSource = movingFirst.filter(({ hasLeft }) => !hasLeft);
  const isAskedLater = form.values.start.kind !== 'on-approval' || isMoveOutRequestedLater(preview);
  if (inSource.length > 0 && isAskedLater) {
    const text = `Someone must be present to move ${formatProxies(inSource)} out in the console. Moveout asks for that when the clusters are due, which can be long after the approval.`;
    blocks.push(buildWarning('proxy-presence', text));
  }

  // The OBProxy is taken over only after its clusters, so it stays in no OCP between their nights.
  const nightCount = preview.status.estimate?.nights.length ?? 0;
  if (nightCount > 1) {
    const text = `This request may take ${nightCount} nights, so ${formatProxies(movingFirst)} may be in no OCP during the day. An OBProxy must not restart until it is taken over.`;
    blocks.push(buildWarning('proxy-nights', text));
  }
  return blocks;
}

/** Whether a change freeze or another migration comes before the move-out of an OBProxy. */
function isMoveOutRequestedLater({ spec, status, now }: RequestView): boolean {
  const startsAt = status.estimate?.nights[0]?.startsAt;
  if (startsAt !== undefined && new Date(startsAt) > now) return true;

  // An OBProxy outside the first migration's group moves out only after earlier migrations have run.
  const keys = spec.migrations.map((migration) => migration.map(getClusterKey));
  const firstGroup = findProxyGroup(keys, spec.proxies, 0);
  return firstGroup.proxies.length < listProxiesMovingFirst(spec.proxies).length;
}

function buildWarning(blockId: string, text: string): KnownBlock {
  return { ...buildContextBlock(`${SEVERITY_ICONS.warning} ${text}`), block_id: blockId };
}
