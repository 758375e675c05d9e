/** Finds misspelled settings, which would otherwise be silently ignored. */
import leven from 'leven';
import { isLikelyTypo } from '../domain/cluster/cluster.ts';
import { sortBy } from '../lib/sorting.ts';
import { getOcpSettingName } from '../ocp/http/connection.ts';
import { findUnlistedOcps, listOcpSettingNames } from './ocp-config.ts';
import { OCP_SIMULATOR_SETTING_NAMES } from './simulator-config.ts';

const INVISIBLE_CHARACTERS = /[\p{C}\u00A0]/gu;

/**
 * Returns an issue for each unknown `MOVEOUT_*` variable, each unknown `OCP_<NAME>_*` variable of a
 * configured OCP, and each name with an invisible character. Other variables may belong to other programs.
 */
export function findUnknownSettings(
  env: Readonly<Record<string, string>>,
  settingNames: readonly string[],
  ocpNames: readonly string[],
): string[] {
  const knownNames = new Set([
    ...settingNames,
    // One file may also configure the simulator, whose OCP_DATA_DIR resembles a setting of an OCP named `data`.
    ...OCP_SIMULATOR_SETTING_NAMES,
    // OCP_HZ_2_URL is not a misspelled setting of `hz` if there is an OCP `hz-2`, listed or not.
    ...[...ocpNames, ...findUnlistedOcps(env, ocpNames)].flatMap(listOcpSettingNames),
  ]);

  const namespaces = [
    { prefix: 'MOVEOUT_', names: settingNames },
    ...ocpNames.map((ocpName) => ({
      prefix: getOcpSettingName(ocpName, ''),
      names: listOcpSettingNames(ocpName),
    })),
  ];

  return Object.keys(env).flatMap((name) => {
    const visibleName = name.replaceAll(INVISIBLE_CHARACTERS, '');
    if (visibleName !== name) {
      return `${visibleName} has an invisible character in its name. Retype the line, and save the file as UTF-8 without a BOM.`;
    }

    const candidates = namespaces
      .filter(({ prefix }) => name.toUpperCase().startsWith(prefix))
      .flatMap(({ names }) => names);
    if (knownNames.has(name) || candidates.length === 0) return [];

    const suggestion = findSimilarName(name.toUpperCase(), candidates);
    return suggestion === undefined
      ? `Unknown setting ${name}. Remove it, or look up the correct name in .env.example.`
      : `Unknown setting ${name}. Did you mean ${suggestion}?`;
  });
}

/** Prefers a typo (`CAFILE`) to a shortened or extended name (`USER`, `CHANNEL_ID`). */
function findSimilarName(name: string, candidates: readonly string[]): string | undefined {
  const nearestFirst = sortBy(candidates, (candidate) => leven(name, candidate));
  return nearestFirst.find(
    (candidate) => isLikelyTypo(name, candidate) || candidate.startsWith(name) || name.includes(candidate),
  );
}
