import type { Config } from '../config/config.ts';
import { SetupError } from '../ports/errors.ts';

/**
 * How Moveout runs. Only `workspace` has the configured storage, so a real installation never resumes a request
 * from a demo or a practice run. Without `slack`, the Slack simulator is used.
 */
export type RunMode =
  | {
      readonly kind: 'workspace';
      readonly slack: NonNullable<Config['slack']>;
      readonly storageLocation: string;
    }
  | { readonly kind: 'practice'; readonly slack: Config['slack'] }
  | { readonly kind: 'saved-demo' | 'fresh-demo'; readonly slack?: undefined };

/**
 * Decides the mode from the settings and from `--fresh`. `loadConfig` has already rejected a demo with real OCPs.
 *
 * @throws {@link SetupError} if `--fresh` is given outside the demo.
 */
export function chooseRunMode(
  { isPractice, slack, storageLocation }: Pick<Config, 'isPractice' | 'slack' | 'storageLocation'>,
  { isFresh }: { readonly isFresh: boolean },
): RunMode {
  if (isPractice) {
    if (isFresh) {
      throw new SetupError('--fresh is only for the demo. Remove it: practice mode saves nothing anyway.');
    }
    return { kind: 'practice', slack };
  }

  if (slack !== undefined) {
    // Whoever asks for a demo must not get a bot that migrates real clusters.
    if (isFresh) throw new SetupError('--fresh is only for the demo. Remove it, or unset the Slack tokens.');
    return { kind: 'workspace', slack, storageLocation };
  }

  return { kind: isFresh ? 'fresh-demo' : 'saved-demo' };
}
