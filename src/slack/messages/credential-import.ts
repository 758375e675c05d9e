/** The wording of the credential import: the instruction, and the replies to its buttons. */
import { getClusterKey } from '../../domain/cluster/cluster.ts';
import type { CredentialImport, ImportDenial } from '../../domain/follow-up/credential-import.ts';
import type { ImportResolution, RequestSpec } from '../../domain/request/events.ts';
import { getClusterLabel } from '../../domain/status/cluster-status.ts';
import { compact, formatCode, formatMention } from '../blocks/mrkdwn.ts';
import { formatAccessDenied } from './errors.ts';
import { formatCount, formatNames } from './lists.ts';

/** The labels of the buttons that resolve an import. */
export const IMPORT_LABELS: Readonly<Record<ImportResolution, string>> = {
  done: 'Mark as Done',
  dismissed: 'Dismiss',
};

/** Names one cluster, or counts several. */
function formatSubject(names: readonly string[]): string {
  const [only, ...others] = names;
  return only !== undefined && others.length === 0 ? formatCode(only) : formatCount(names.length, 'cluster');
}

/** Formats the instruction in one sentence. With a `spec`, a cluster is named as on that request's card. */
export function formatImportInstruction({ clusters, ocp }: CredentialImport, spec?: RequestSpec): string {
  const names = clusters.map((cluster) => (spec ? getClusterLabel(spec, cluster) : getClusterKey(cluster)));
  return `Import the credentials of ${formatSubject(names)} into OCP ${ocp} under Credential Management.`;
}

/** Formats the instruction, and says who has the credential files. */
export function formatImportItem(item: CredentialImport, spec?: RequestSpec): string {
  const requester = formatMention(item.requester);
  const { files, isExportedInConsole, source } = item;
  return compact([
    formatImportInstruction(item, spec),
    isExportedInConsole && `${requester} exported them in OCP ${source}'s console.`,
    files.length > 0 &&
      `${requester} received ${formatNames(files)} by direct message, and has the encryption key.`,
  ]).join(' ');
}

/** Formats how an import was resolved, as a sentence that starts with `user`. `names` are its clusters. */
export function formatImportResolution(
  user: string,
  resolution: ImportResolution,
  ocp: string,
  names: readonly string[],
): string {
  const subject = `the credential import for ${formatSubject(names)} in OCP ${ocp}`;
  return resolution === 'done' ? `${user} marked ${subject} as done.` : `${user} dismissed ${subject}.`;
}

/** Formats the question of the modal that dismisses an import. */
export function formatImportDismissalPrompt({ clusters, ocp, source }: CredentialImport): string {
  return `Moveout will stop tracking the credential import for ${formatNames(clusters.map(getClusterKey))} in OCP ${ocp}. This does not import anything.\nDismiss this follow-up only if OCP ${ocp} does not need the passwords that were stored in OCP ${source}. If you have imported them, go back and click *${IMPORT_LABELS.done}*.`;
}

/** Formats why an import was not resolved. `channel` is the text that refers to Moveout's channel. */
export function formatImportDenial(denial: ImportDenial, channel: string): string {
  if (denial === 'already-resolved')
    return 'This credential import was already marked as done or dismissed, so your click had no effect.';
  if (denial === 'more-clusters-arrived')
    return 'More clusters have been taken over in the meantime, so your click had no effect. Run `/moveout status` to see which credentials to import.';
  return formatAccessDenied(denial, channel);
}
