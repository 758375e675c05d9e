/** Recognizes a cluster that probably stores its OCP's own data. OCP's API does not say which one does. */
import type { ClusterSummary } from './cluster.ts';

/**
 * The names in OceanBase's installer examples, and the defaults of `oceanbase/obdeploy`. An installation may use
 * others.
 */
const METADATA_NAMES = ['ocp_meta', 'ocp_monitor', 'meta_tenant', 'monitor_tenant'];

/** Whether a cluster looks like a metadata cluster. `tenant` names the tenant that suggests it, if any. */
export type MetadataSuspicion =
  | { readonly kind: 'suspected'; readonly tenant?: string }
  | { readonly kind: 'unknown' }
  | { readonly kind: 'none' };

/** The suspicion about each of several clusters, by cluster key. */
export type MetadataSuspicions = Readonly<Record<string, MetadataSuspicion['kind']>>;

/**
 * Judges a cluster by its name and the names of its tenants.
 *
 * @param tenantNames The cluster's complete tenant list, or `undefined` if it was not read.
 */
export function assessMetadataSuspicion(
  { name, listedTenants = [] }: Pick<ClusterSummary, 'name' | 'listedTenants'>,
  tenantNames?: readonly string[],
): MetadataSuspicion {
  const isMetadataName = (candidate: string) => METADATA_NAMES.includes(candidate.toLowerCase());
  if (isMetadataName(name)) return { kind: 'suspected' };

  const tenant = [...(tenantNames ?? []), ...listedTenants].find(isMetadataName);
  if (tenant !== undefined) return { kind: 'suspected', tenant };

  // OCP's cluster list may omit tenants, so only the complete list rules the suspicion out.
  return { kind: tenantNames === undefined ? 'unknown' : 'none' };
}

/** Whether the cluster list alone suggests that this is a metadata cluster. `false` does not rule it out. */
export function looksLikeMetadataCluster(cluster: Pick<ClusterSummary, 'name' | 'listedTenants'>): boolean {
  return assessMetadataSuspicion(cluster).kind === 'suspected';
}
