/** Says what each version of OCP can do. The sources are pages in https://github.com/oceanbase/ocp-doc. */

/** The OCP versions from `oldest` to `newest`, inclusive. Without `newest`, all later versions belong to it. */
interface OcpVersionRange {
  readonly oldest: string;
  readonly newest?: string;
}

/** The versions that have each capability. */
export const OCP_CAPABILITIES = {
  /** Moveout follows the documentation of these versions. Doctor warns about any other. */
  isSupported: { oldest: '4.3.3', newest: '4.5.1' },
  /** The API reads and creates the backup strategies of tenants ("Create a backup strategy for a tenant"). */
  hasTenantStrategyApi: { oldest: '4.3.2' },
  /** A move-out can delete or skip single hosts, and retain the cluster's record ("Move out an OceanBase cluster"). */
  hasMoveOutOptions: { oldest: '4.3.5' },
  /** A tenant's new strategy runs only after a first manual backup (a known issue in the release notes of V4.3.5). */
  needsFirstBackups: { oldest: '4.3.5', newest: '4.3.5' },
} as const satisfies Record<string, OcpVersionRange>;

/** Whether an OCP version, such as `4.3.5`, has a capability. */
export function hasCapability(version: string, capability: keyof typeof OCP_CAPABILITIES): boolean {
  const { oldest, newest }: OcpVersionRange = OCP_CAPABILITIES[capability];
  const versionNumber = toVersionNumber(version);

  if (newest !== undefined && versionNumber > toVersionNumber(newest)) return false;
  return versionNumber >= toVersionNumber(oldest);
}

/** Makes a version comparable: `4.3.5` becomes 4003005. */
export function toVersionNumber(dottedVersion: string): number {
  const [major = 0, minor = 0, patch = 0] = dottedVersion.split('.').map(Number);
  return major * 1_000_000 + minor * 1_000 + patch;
}
