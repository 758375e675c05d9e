import { uniq } from 'es-toolkit';
import { type DatabaseAccount, databaseAccountSchema } from '../failure/database-account.ts';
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

/** What an OCP needs in order to take clusters over, and what a user must enter. Clusters are named by their keys. */
export interface TakeoverPrompts {
  readonly ocp: string;
  readonly hostOptions: Omit<HostOptions, 'known'>;
  readonly clusters: readonly string[];
  /** The clusters that OBProxies may log in to as proxyro. A takeover without that password might reset it. */
  readonly possiblyProxiedKeys: readonly string[];
  /** The other primary clusters. They may still have an OBProxy, because OCP forgets one that has moved out. */
  readonly unlinked: readonly string[];
  /** The addresses of the hosts that the OCP must add. */
  readonly newHosts: readonly string[];
  /** Whether the OCP looks like a new installation, because it lists at most one cluster. */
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
  /** Set on an input that belongs to one cluster, unlike a shared one that happens to have only one left. */
  readonly isIndividual?: true;
}

/** A cluster that an OCP cannot take over. */
export interface ClusterRejection {
  /** The cluster's key. */
  readonly cluster: string;
  readonly failure: Failure;
}

/** A rejection that the user can fix in a password input. */
export interface PasswordRejection extends ClusterRejection {
  readonly account: DatabaseAccount;
  /** No password was sent, and the takeover needs one. */
  readonly isOmitted: boolean;
}

/** The most clusters that get their own password inputs. Each needs two of the 100 blocks that a modal can have. */
export const MAX_CLUSTERS_WITH_OWN_PASSWORDS = 20;

/** Whether an input supplies this account's password for this cluster. */
export function coversPassword(
  prompt: PasswordPrompt,
  { account, cluster }: Pick<PasswordRejection, 'account' | 'cluster'>,
): boolean {
  return prompt.account === account && prompt.clusters.includes(cluster);
}

export function listPromptedClusters(prompts: readonly PasswordPrompt[]): string[] {
  return uniq(prompts.flatMap(({ clusters }) => clusters));
}

/** Whether there is room to give each cluster its own inputs. */
export function canSplitPasswords(prompts: readonly PasswordPrompt[]): boolean {
  return listPromptedClusters(prompts).length <= MAX_CLUSTERS_WITH_OWN_PASSWORDS;
}

/** Replaces shared inputs with one for each cluster. A cluster's inputs are adjacent. */
export function splitPasswords(prompts: readonly PasswordPrompt[]): PasswordPrompt[] {
  return listPromptedClusters(prompts).flatMap((key) =>
    prompts
      .filter(({ clusters }) => clusters.includes(key))
      .map((prompt): PasswordPrompt => ({ ...prompt, clusters: [key], isIndividual: true })),
  );
}

/**
 * Lists the password inputs of a recovery action's dialog, in which an operator can replace the `stored` passwords.
 * All inputs are returned as optional. The caller makes one required if a password that the takeover needs is missing.
 */
export function listRecoveryPasswords(clusters: readonly string[], stored: RequestSecrets): PasswordPrompt[] {
  const shared = databaseAccountSchema.options.map((account) => ({ account, clusters, isRequired: false }));
  if (canSplitPasswords(shared)) return splitPasswords(shared);

  // What is typed into a shared input replaces the stored password of every cluster that it covers. If some clusters
  // have no stored password, it covers only those, so that the others keep theirs.
  return shared.flatMap((prompt) => {
    const passwords = stored[prompt.account] ?? {};
    const clustersWithoutPassword = clusters.filter((key) => passwords[key] === undefined);
    if (clustersWithoutPassword.length > 0) return [{ ...prompt, clusters: clustersWithoutPassword }];

    // One input cannot replace stored passwords that differ. The request's form had no room for individual passwords
    // either, so they came from the configured command that looks passwords up, and a retry runs that command again.
    const areAllEqual = uniq(clusters.map((key) => passwords[key])).length === 1;
    return areAllEqual ? [prompt] : [];
  });
}
