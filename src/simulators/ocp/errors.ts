import { OcpError } from '../../ports/ocp-client.ts';

/** Codes from OCP's error table. The HTTP statuses are assumed, because OCP does not document them. */
const OCP_ERRORS = {
  illegalArgument: { code: 'COM10001', status: 400 },
  notFound: { code: 'COM10002', status: 404 },
  notLoggedIn: { code: 'IAM10000', status: 401 },
  taskNotFound: { code: 'TSK10001', status: 404 },
  taskStateInvalid: { code: 'TSK10007', status: 400 },
  rollbackProhibited: { code: 'TSK10009', status: 400 },
  clusterNotFound: { code: 'OBE11001', status: 404 },
  clusterStateInvalid: { code: 'OBE11007', status: 400 },
  hasStandby: { code: 'OBE11015', status: 400 },
  primaryFirst: { code: 'OBE11032', status: 400 },
  idcMismatch: { code: 'OBE11037', status: 400 },
  preCheckFailed: { code: 'OBE11042', status: 400 },
  hostInfoMissing: { code: 'OBE11044', status: 400 },
  sshConnectionFailed: { code: 'CRD08003', status: 400 },
  managedElsewhere: { code: 'OBE11051', status: 400 },
  wrongPassword: { code: 'OBE11101', status: 500 },
  wrongProxyro: { code: 'OBE11406', status: 400 },
  alreadyExists: { code: 'OBE13034', status: 400 },
  metaDb: { code: 'OBE12101', status: 403 },
  hasBackup: { code: 'BAK21001', status: 400 },
  noBackup: { code: 'BAK21006', status: 404 },
  storageExists: { code: 'BAK29023', status: 400 },
  storageUnreachable: { code: 'BAK30008', status: 400 },
} as const;
export type OcpErrorName = keyof typeof OCP_ERRORS;

/** Creates the error for a request that OCP rejects without changing anything. */
export function createOcpRejection(kind: OcpErrorName, message: string): OcpError {
  return new OcpError({ message, code: OCP_ERRORS[kind].code }, { outcome: 'rejected' });
}

export function getHttpStatus({ failure: { code } }: OcpError): number {
  return Object.values(OCP_ERRORS).find((entry) => entry.code === code)?.status ?? 500;
}

/** Formats an OCP timestamp, which is ISO 8601 with an offset: `2026-01-02T03:04:05.678+00:00`. */
export function formatOcpTime(date: Date): string {
  return date.toISOString().replace('Z', '+00:00');
}
