/** Determines what users must enter before a takeover, both in the form and for recovery actions. */
import type { DatabaseAccount, RequestSecrets } from './secrets.ts';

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

/** What an OCP needs in order to take a set of clusters over. Clusters are keys (`name:obClusterId`). */
export interface TakeoverRequirements {
  readonly ocp: string;
  /** Whether a password command is configured. */
  readonly arePasswordsProvided: boolean;
  readonly hostOptions: Omit<HostOptions, 'known'>;
  /** The SSH credentials that the OCP has rejected, and that have not worked since. */
  readonly rejectedCredentialIds: readonly number[];
  readonly clusters: readonly string[];
  /** The clusters that OBProxies log in to as proxyro. OCP resets that password unless it is supplied. */
  readonly proxied: readonly string[];
  /** Clusters without a known OBProxy. They may still have one: OCP does not list those that moved out first. */
  readonly unlinked: readonly string[];
  /** The addresses of the hosts that the OCP must add. */
  readonly newHosts: readonly string[];
  readonly isOcpEmpty: boolean;
}

/** One password input, which applies to all the listed cluster keys. */
export interface PasswordPrompt {
  readonly account: DatabaseAccount;
  readonly clusters: readonly string[];
  /** The shared password is wrong for these clusters, and there are too many to give each its own input. */
  readonly exceedsInputLimit?: boolean;
}

/** Users enter one password for all clusters. If it is wrong for some, each gets its own input, up to this limit. */
export const MAX_PASSWORD_INPUTS = 5;

/**
 * Derives the inputs to show for the requirements that `secrets` does not meet.
 *
 * @param wasRejected Whether OCP has rejected the takeover before. If nothing is missing, all inputs are then
 * offered for correction.
 */
export function deriveTakeoverPrompts(
  requirements: TakeoverRequirements,
  secrets: RequestSecrets,
  wasRejected = false,
) {
  const { ocp, clusters, proxied, newHosts, arePasswordsProvided } = requirements;
  const allPrompts: readonly PasswordPrompt[] = [
    { account: 'root@sys', clusters },
    { account: 'proxyro@sys', clusters: proxied },
  ];
  const missing = allPrompts.flatMap((prompt): PasswordPrompt[] => {
    const { account, clusters: promptKeys } = prompt;
    const missingKeys = promptKeys.filter(
      (key) => !arePasswordsProvided && secrets[account]?.[key] === undefined,
    );
    // If only some passwords are missing, the shared one was wrong for those clusters.
    const isPartial = missingKeys.length < promptKeys.length;
    if (isPartial && missingKeys.length <= MAX_PASSWORD_INPUTS)
      return missingKeys.map((key) => ({ account, clusters: [key] }));
    return [{ account, clusters: missingKeys, exceedsInputLimit: isPartial }];
  });
  const chosenHostSettings = secrets.hosts?.[ocp];
  const lacksCredential = newHosts.length > 0 && chosenHostSettings?.credentialId === undefined;
  const isComplete =
    wasRejected && !lacksCredential && missing.every((prompt) => prompt.clusters.length === 0);
  return {
    ...requirements,
    chosenHostSettings,
    /** Nothing is missing, and the inputs only allow corrections. */
    isComplete,
    passwords: (isComplete ? allPrompts : missing).filter((prompt) => prompt.clusters.length > 0),
    needsSshCredential: lacksCredential || (isComplete && newHosts.length > 0),
  };
}
/** The takeover requirements, together with the inputs that a user must fill in. */
export type TakeoverPrompts = Readonly<ReturnType<typeof deriveTakeoverPrompts>>;
