/** The settings for connecting to one OCP over HTTP. */
export interface OcpConnection {
  readonly name: string;
  readonly url: URL;
  /** Where users open the console, if not at `url`. */
  readonly consoleUrl?: string | undefined;
  readonly login:
    | { readonly kind: 'access key'; readonly id: string; readonly secret: string }
    | { readonly kind: 'user'; readonly username: string; readonly password: string };
  /** PEM certificates to trust in addition to Node's root certificates. */
  readonly ca?: string | undefined;
  readonly proxy?: URL | undefined;
  /** If true, only GET requests may be sent. */
  readonly isReadOnly?: boolean | undefined;
  /**
   * How credentials are exported: manually in OCP's console, or through an endpoint whose path may contain
   * `{clusterId}`, `{clusterName}` and `{obClusterId}`.
   */
  readonly credentialExport: 'console' | { readonly path: string };
}

/** Returns the name of a per-OCP environment variable, such as `OCP_HZ_CA_FILE`. */
export function getOcpSettingName(ocpName: string, suffix: string): string {
  return `OCP_${ocpName.toUpperCase().replaceAll('-', '_')}_${suffix}`;
}

/** A request to OCP's API. The body is sent as JSON. */
export interface OcpHttpRequest {
  readonly method: 'GET' | 'POST';
  /** The path relative to OCP's base URL, starting with `/api`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | number>> | undefined;
  readonly body?: unknown;
}
