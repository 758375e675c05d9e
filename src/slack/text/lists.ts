import type { FailedSubtask } from '../../domain/failure/failure.ts';
import type { ClusterStatus, RequestStatus } from '../../domain/status/status.ts';
import { escapeText, formatCode } from './mrkdwn.ts';

/** The most names that a list shows. It counts the rest. */
export const MAX_LIST_LENGTH = 8;

const conjunction = new Intl.ListFormat('en-US', { type: 'conjunction' });

/** Chooses between the singular and the plural wording. */
export function selectPlural(count: number, singular: string, plural: string): string {
  return count === 1 ? singular : plural;
}

/** Formats a count with a regular noun, such as `1 host` or `3 hosts`. */
export function formatCount(count: number, noun: string): string {
  return `${count} ${selectPlural(count, noun, `${noun}s`)}`;
}

/** Joins formatted items: `a and b`, or `a, b, and 12 more`. */
export function joinItems(items: readonly string[], max = MAX_LIST_LENGTH): string {
  const hiddenCount = items.length - max;
  return conjunction.format(hiddenCount > 0 ? [...items.slice(0, max), `${hiddenCount} more`] : items);
}

/** Joins cluster, host or tenant names, each as code. */
export function formatNames(names: readonly string[], max = MAX_LIST_LENGTH): string {
  return joinItems(
    names.map((name) => formatCode(name)),
    max,
  );
}

/** Joins the names of clusters, each as code. */
export function formatClusters(
  clusters: readonly Pick<ClusterStatus, 'label'>[],
  max = MAX_LIST_LENGTH,
): string {
  return formatNames(
    clusters.map(({ label }) => label),
    max,
  );
}

/** Joins the names of OBProxies after their noun, such as ``OBProxy `odp` ``. */
export function formatProxies(proxies: readonly { readonly name: string }[], max = MAX_LIST_LENGTH): string {
  const names = proxies.map(({ name }) => name);
  return `${selectPlural(names.length, 'OBProxy', 'OBProxies')} ${formatNames(names, max)}`;
}

/** Joins the names of OCPs: `OCP hz and OCP sh`. */
export function formatOcps(names: readonly string[]): string {
  return joinItems(names.map((name) => `OCP ${name}`));
}

/** Formats a subtask's name in quotes, followed by its host if it has one. */
export function formatSubtaskName({ name, host }: Pick<FailedSubtask, 'name' | 'host'>): string {
  return `"${escapeText(name, 100)}"${formatOnHost(host)}`;
}

/** Names a request's target, which is unknown if the request only moves its clusters out. */
export function formatTarget({ target }: Pick<RequestStatus, 'target'>): string {
  return target === undefined ? 'the new OCP' : `OCP ${target}`;
}

/** Formats the suffix that names the host of a subtask. Empty if it has none. */
export function formatOnHost(host: string | undefined): string {
  return host === undefined ? '' : ` on ${formatCode(host)}`;
}
