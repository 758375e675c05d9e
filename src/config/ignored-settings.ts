/** Finds valid settings that have no effect in the selected mode. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { getOcpSettingName } from '../ocp/http/connection.ts';
import { VERSION_FILE } from '../ports/storage.ts';
import { EXAMPLE_OCP_NAMES, findUnlistedOcps } from './ocp-config.ts';

interface IgnoredSettingsRule {
  readonly names: readonly string[];
  readonly isIgnored: boolean;
  /** Follows "is ignored, because". */
  readonly reason: string;
}

/**
 * Returns a warning for each setting that is set but has no effect. These are not errors, so that one file
 * or container image can serve several modes.
 */
export function findIgnoredSettings(
  env: Readonly<Record<string, string>>,
  ocpNames: readonly string[],
): string[] {
  const rules = listRules(env, ocpNames.length > 0).filter(({ isIgnored }) => isIgnored);
  const settingWarnings = Object.keys(env).flatMap((name) => {
    const rule = rules.find(({ names }) => names.includes(name));
    return rule === undefined ? [] : `${name} is ignored, because ${rule.reason}.`;
  });
  const ocpWarnings = findUnlistedOcps(env, ocpNames).map(
    (ocp) =>
      `The ${getOcpSettingName(ocp, '*')} settings are ignored, because OCP_NAMES does not list ${ocp}. Add it there, or remove them.`,
  );
  return [...settingWarnings, ...ocpWarnings];
}

function containsData(directory: string | undefined): boolean {
  return directory !== undefined && existsSync(join(directory, VERSION_FILE));
}

/** If several rules apply to a setting, the first one gives the reason. */
function listRules(env: Readonly<Record<string, string>>, hasOcps: boolean): IgnoredSettingsRule[] {
  const isPractice = 'MOVEOUT_PRACTICE' in env;
  const usesSlackSimulator = !('SLACK_BOT_TOKEN' in env);
  const storageNames = ['MOVEOUT_DATA_DIR', 'MOVEOUT_DATABASE_URL'];
  return [
    {
      names: storageNames,
      isIgnored: isPractice,
      reason: 'practice mode uses temporary data, which is deleted when Moveout stops',
    },
    {
      names: storageNames,
      isIgnored: usesSlackSimulator,
      reason: 'the Slack simulator uses temporary data, which is deleted when Moveout stops',
    },
    {
      names: ['MOVEOUT_DATABASE_URL'],
      isIgnored: env.OCP_NAMES === EXAMPLE_OCP_NAMES,
      reason: 'OCP_NAMES=example keeps its data in a subdirectory of MOVEOUT_DATA_DIR',
    },
    {
      names: ['MOVEOUT_DATA_DIR'],
      // The files in docs/deploy always set the directory, so it is worth a warning only if data was left in it.
      isIgnored: hasOcps && 'MOVEOUT_DATABASE_URL' in env && containsData(env.MOVEOUT_DATA_DIR),
      reason: 'MOVEOUT_DATABASE_URL is set. The data in that directory is not copied to the database',
    },
    {
      names: ['MOVEOUT_PASSWORD_COMMAND'],
      isIgnored: isPractice,
      reason: 'practice mode accepts any password',
    },
    {
      names: ['MOVEOUT_CHANNEL', 'SLACK_API_URL'],
      isIgnored: usesSlackSimulator,
      reason: 'the Slack simulator is used unless SLACK_BOT_TOKEN and SLACK_APP_TOKEN are set',
    },
    {
      names: ['MOVEOUT_LOCAL_PORT'],
      isIgnored: !usesSlackSimulator,
      reason: 'it applies only to the Slack simulator. For health checks, set MOVEOUT_METRICS_PORT',
    },
    { names: ['MOVEOUT_INVENTORY'], isIgnored: hasOcps, reason: 'it applies only to simulated OCPs' },
    {
      names: ['MOVEOUT_OCP_PACE_MS'],
      isIgnored: hasOcps && !isPractice,
      reason: 'it applies only to simulated OCPs and practice mode',
    },
    {
      names: ['MOVEOUT_METRICS_HOST'],
      isIgnored: !('MOVEOUT_METRICS_PORT' in env),
      reason: 'MOVEOUT_METRICS_PORT is not set',
    },
  ];
}
