/**
 * What a backup strategy applies to.
 *
 * Events hold a scope as a string key. Only this module knows those keys.
 * A tenant's key is its name. The others cannot collide with tenant names, which contain no spaces.
 */

/**
 * The cluster's own strategy, one tenant's, those of all tenants, or a strategy's second copy (OCP's secondary backup).
 */
export type BackupScope =
  | { readonly kind: 'cluster' }
  | { readonly kind: 'tenant'; readonly name: string }
  | { readonly kind: 'all-tenants' }
  | { readonly kind: 'second-copy'; readonly of: BackupScope };

/** The key of the cluster's own strategy, which applies to tenants without one of their own. */
export const CLUSTER_SCOPE = 'the cluster';
/** The key that stands for the strategies of all tenants when the tenants cannot be listed. */
export const ALL_TENANTS_SCOPE = 'every tenant';
const SECOND_COPY = 'the second copy of ';

/** Reads a stored scope key, such as `the cluster`, `orders` or `the second copy of orders`. */
export function parseBackupScope(key: string): BackupScope {
  if (key === CLUSTER_SCOPE) return { kind: 'cluster' };
  if (key === ALL_TENANTS_SCOPE) return { kind: 'all-tenants' };
  if (!key.startsWith(SECOND_COPY)) return { kind: 'tenant', name: key };
  return { kind: 'second-copy', of: parseBackupScope(key.slice(SECOND_COPY.length)) };
}

/** Returns the key of the second copy of the strategy that has this key. */
export function getSecondCopyScope(key: string): string {
  return `${SECOND_COPY}${key}`;
}

export function isClusterScope(key: string): boolean {
  return key === CLUSTER_SCOPE;
}

/** Whether the scope `outer` includes `inner`: all tenants include each tenant, and a strategy its second copy. */
export function coversBackupScope(outer: string, inner: string): boolean {
  if (outer === inner) return true;
  const { kind } = parseBackupScope(inner);
  if (kind === 'second-copy') return coversBackupScope(outer, inner.slice(SECOND_COPY.length));
  return kind === 'tenant' && outer === ALL_TENANTS_SCOPE;
}
