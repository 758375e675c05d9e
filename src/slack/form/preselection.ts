/** The text of the picker that "Select all" fills. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import {
  MAX_CLUSTERS_PER_REQUEST,
  type OmissionReason,
  type Preselection,
} from '../../domain/inventory/selection.ts';
import { formatCount, formatNames } from '../text/lists.ts';

/** Says in mrkdwn how many clusters were preselected, and why the others were not. */
export function formatPreselection({ ocp, batch, omitted }: Preselection): string[] {
  const explanations: readonly (readonly [OmissionReason, string])[] = [
    ['locked', 'in another request, or its follow-ups are open'],
    ['suspected-metadata', `may be OCP ${ocp}'s metadata cluster, which must stay`],
    [
      'tenants-unread',
      `OCP ${ocp} did not report the tenants, so Moveout cannot rule out its metadata cluster`,
    ],
    ['status', `OCP ${ocp} does not allow a move-out in the current status`],
    ['over-limit', `left for the next request, because one holds up to ${MAX_CLUSTERS_PER_REQUEST} clusters`],
  ];

  const count = batch.flat().length;
  const preselected = count === 0 ? 'no clusters' : formatCount(count, 'cluster');
  const lines = [
    `*Moveout preselected ${preselected} in OCP ${ocp}.* The next step checks each selected cluster, and skips any that cannot move yet.`,
  ];

  for (const [reason, explanation] of explanations) {
    const omissions = omitted.filter((omission) => omission.reason === reason);
    const keys = omissions.flatMap(({ migration }) => migration.map(getClusterKey));
    if (keys.length > 0) lines.push(`Not preselected: ${formatNames(keys)} (${explanation})`);
  }
  return lines;
}

/** Returns the plain-text flag on a cluster's option, if the reason needs one. */
export function formatOmissionLabel(reason: OmissionReason): string | undefined {
  switch (reason) {
    case 'locked':
      return 'Held by another request';
    case 'suspected-metadata':
      return 'May be the metadata cluster';
    case 'tenants-unread':
      return 'Tenants unknown';
    case 'status':
    case 'over-limit':
      return undefined;
  }
}

/** Explains in plain text that a selection of `count` clusters is too large. */
export function formatSelectionLimit(count: number): string {
  return `You selected ${count} clusters, including standbys, but a request holds up to ${MAX_CLUSTERS_PER_REQUEST}. Select fewer clusters.`;
}
