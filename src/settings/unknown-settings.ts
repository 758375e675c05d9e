/** A setting that Moveout does not know, or one with an invisible character in its name, stops the start. */
import type { Environment, EnvironmentFault } from './environment.ts';

const UNKNOWN = 'is no setting of Moveout; rename or unset it. docs/settings.md lists what there is';

const INVISIBLE = /[\p{C}\u00A0]/gu;

const MARKED =
  'has an invisible character in its name; save the file as UTF-8 without BOM, or type the line again';

/** A misspelt setting would be ignored: each variable that begins with `MOVEOUT_` must be one of `settings`. */
export function unknownFaults(set: Environment, settings: readonly string[]): readonly EnvironmentFault[] {
  return Object.keys(set).flatMap((name) => {
    const seen = name.replaceAll(INVISIBLE, '');
    if (seen !== name) return [{ name: seen, fault: MARKED }];
    return /^MOVEOUT_/i.test(name) && !settings.includes(name) ? [{ name, fault: UNKNOWN }] : [];
  });
}
