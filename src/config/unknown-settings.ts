/** A setting that Moveout does not know, or one with an invisible character in its name, stops the start. */
import type { ConfigIssue, Environment } from './env.ts';

const UNKNOWN_SETTING = 'is no setting of Moveout; rename or unset it. docs/settings.md lists what there is';

const INVISIBLE_CHARACTERS = /[\p{C}\u00A0]/gu;

const INVISIBLE_CHARACTER_IN_NAME =
  'has an invisible character in its name; save the file as UTF-8 without BOM, or type the line again';

/** A misspelt setting would be ignored: each variable that begins with `MOVEOUT_` must be one of `settings`. */
export function findUnknownSettings(set: Environment, settings: readonly string[]): readonly ConfigIssue[] {
  return Object.keys(set).flatMap((name) => {
    const seen = name.replaceAll(INVISIBLE_CHARACTERS, '');
    if (seen !== name) return [{ name: seen, message: INVISIBLE_CHARACTER_IN_NAME }];
    return /^MOVEOUT_/i.test(name) && !settings.includes(name) ? [{ name, message: UNKNOWN_SETTING }] : [];
  });
}
