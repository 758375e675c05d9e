/** Determines what users must enter before a takeover, both in the form and for recovery actions. */

import type { DatabaseAccount } from '../failure/database-account.ts';
import type { Failure } from '../failure/failure.ts';
import type { RequestSecrets } from './secrets.ts';

/** An OCP resource that users select by name, such as an SSH credential or a host type. */
export interface NamedResource {
  readonly id: number;
  readonly name: string;
}

/** What an OCP offers for adding hosts. */
export interface HostOptions {
  /** The addresses of the hosts that the OCP already has. */
  readonly known: readonly string[];
  /** The SSH credentials; `undefined` if the OCP does not list them. */
  readonly credentials?: readonly NamedResource[] | undefined;
  readonly types: readonly NamedResource[];
}

/** What an OCP needs in order to take clusters over, and what a user must enter. Clusters are keys (`name:obClusterId`). */
export interface TakeoverPrompts {
  readonly ocp: string;
  readonly hostOptions: Omit<HostOptions, 'known'>;
  readonly clusters: readonly string[];
  /** The clusters that OBProxies may log in to as proxyro. A takeover without that password might reset it. */
  readonly proxied: readonly string[];
  /** Clusters without a known OBProxy. They may still have one: OCP does not list those that moved out first. */
  readonly unlinked: readonly string[];
  /** The addresses of the hosts that the OCP must add. */
  readonly newHosts: readonly string[];
  readonly isOcpEmpty: boolean;
  readonly passwords: readonly PasswordPrompt[];
  /** What was chosen for an earlier attempt. */
  readonly chosenHostSettings?: NonNullable<RequestSecrets['hosts']>[string] | undefined;
}

/** One password input, which applies to all the listed cluster keys. */
export interface PasswordPrompt {
  readonly account: DatabaseAccount;
  readonly clusters: readonly string[];
  readonly isRequired: boolean;
  /** Set on the extra input of a cluster for which the shared one did not work. */
  readonly isIndividual?: true;
}

/** A cluster that an OCP cannot take over. */
export interface ClusterRejection {
  /** `name:obClusterId`. */
  readonly cluster: string;
  readonly failure: Failure;
}

/** A rejection that the user can fix in a password input. */
export interface PasswordRejection extends ClusterRejection {
  readonly account: DatabaseAccount;
  /** No password was sent, so OCP has tried its default. */
  readonly isOmitted: boolean;
}

/** Users enter one password for all clusters. If it is wrong for some, each gets its own input, up to this limit. */
export const MAX_PASSWORD_INPUTS = 5;

/** Whether an input supplies this account's password for this cluster. */
export function coversPassword(
  prompt: PasswordPrompt,
  { account, cluster }: Pick<PasswordRejection, 'account' | 'cluster'>,
): boolean {
  return prompt.account === account && prompt.clusters.includes(cluster);
}

/**
 * Returns the inputs with which a user can correct the rejected passwords. If too many clusters need one of their
 * own, those get none.
 */
export function revisePasswordPrompts(
  prompts: readonly PasswordPrompt[],
  rejections: readonly PasswordRejection[],
): PasswordPrompt[] {
  return prompts
    .flatMap((prompt) =>
      revisePrompt(
        prompt,
        rejections.filter((rejection) => coversPassword(prompt, rejection)),
      ),
    )
    .filter(({ clusters }) => clusters.length > 0);
}

function revisePrompt(prompt: PasswordPrompt, rejections: readonly PasswordRejection[]): PasswordPrompt[] {
  const { account, clusters } = prompt;
  const rejected = rejections.map(({ cluster }) => cluster);
  const isOmitted = rejections.some((rejection) => rejection.isOmitted);
  // A password that fits no cluster is probably a typo.
  if (rejected.length === clusters.length && !isOmitted) return [prompt];

  const shared = { ...prompt, clusters: clusters.filter((key) => !rejected.includes(key)) };
  const isRequired = isOmitted || account === 'root@sys';
  if (rejected.length > MAX_PASSWORD_INPUTS)
    return [isOmitted ? { account, clusters: rejected, isRequired } : shared];
  return [
    shared,
    ...rejected.map((key) => ({ account, clusters: [key], isRequired, isIndividual: true }) as const),
  ];
}
