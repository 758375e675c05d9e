/** How an OCP is reached over HTTP. */
export interface OcpConnection {
  readonly name: string;
  readonly url: URL;
  readonly login:
    | { readonly kind: 'access key'; readonly id: string; readonly secret: string }
    | { readonly kind: 'user'; readonly username: string; readonly password: string };
  readonly ca?: string | undefined;
  readonly proxy?: URL | undefined;
  readonly isReadOnly?: boolean | undefined;
  /** `console`: a person exports them there. A path: OCP's own call, with `{clusterId}`, `{clusterName}` and `{obClusterId}`. */
  readonly credentialExport: 'console' | { readonly path: string };
}

/** The environment variable that sets something of an OCP, such as `OCP_HZ_CA_FILE`: sentences name it as the remedy. */
export function getOcpSettingName(ocp: string, what: string): string {
  return `OCP_${ocp.toUpperCase().replaceAll('-', '_')}_${what}`;
}

export interface OcpHttpRequest {
  readonly method: 'GET' | 'POST';
  /** From `/api` on. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | number>> | undefined;
  readonly body?: unknown;
}
