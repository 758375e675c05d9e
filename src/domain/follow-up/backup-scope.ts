/**
 * What a backup strategy applies to.
 *
 * Stored records and button values hold a scope as a string key. Only this module knows those keys.
 * They cannot collide with tenant names, which are never empty and contain no spaces.
 */

/** The cluster's own strategy, one tenant's, those of all tenants, or the second copy of a strategy. */
export type BackupScope =
  | { readonly kind: 'cluster' }
  | { readonly kind: 'tenant'; readonly name: string }
  | { readonly kind: 'all-tenants' }
  | { readonly kind: 'second-copy'; readonly of: BackupScope };

const CLUSTER = 'the cluster';
const ALL_TENANTS = 'every tenant';
const SECOND_COPY = 'the second copy of ';

/** Parses a key made by {@link encodeBackupScope} or {@link encodeUnreadScope}. */
export function parseBackupScope(key: string): BackupScope {
  if (key === '' || key === CLUSTER) return { kind: 'cluster' };
  if (key === ALL_TENANTS) return { kind: 'all-tenants' };
  if (!key.startsWith(SECOND_COPY)) return { kind: 'tenant', name: key };
  return { kind: 'second-copy', of: parseBackupScope(key.slice(SECOND_COPY.length)) };
}

/** Encodes a scope for the `scope` field of a strategy. */
export function encodeBackupScope(scope: BackupScope): string {
  return scope.kind === 'cluster' ? '' : encodeUnreadScope(scope);
}

/** Encodes a scope for the list of strategies that an OCP did not report. */
export function encodeUnreadScope(scope: BackupScope): string {
  switch (scope.kind) {
    case 'cluster':
      return CLUSTER;
    case 'tenant':
      return scope.name;
    case 'all-tenants':
      return ALL_TENANTS;
    case 'second-copy':
      return `${SECOND_COPY}${encodeUnreadScope(scope.of)}`;
  }
}

/** Converts an entry in the list of unreadable strategies to the `scope` field of a strategy. */
export function normalizeBackupScope(key: string): string {
  return encodeBackupScope(parseBackupScope(key));
}

/** Whether a key stands for the cluster's own strategy. */
export function isClusterScope(key: string): boolean {
  return parseBackupScope(key).kind === 'cluster';
}

/** Whether the scope `outer` includes `inner`: all tenants include each tenant, and a strategy its second copy. */
export function coversBackupScope(outer: string, inner: string): boolean {
  if (normalizeBackupScope(outer) === normalizeBackupScope(inner)) return true;
  const scope = parseBackupScope(inner);
  if (scope.kind === 'second-copy') return coversBackupScope(outer, encodeBackupScope(scope.of));
  return scope.kind === 'tenant' && outer === ALL_TENANTS;
}
