/**
 * Checks that `.env.example` matches the configuration schema. The file describes one OCP, hz. Its required settings
 * are empty, the others are commented out, and the line `# Default:` marks a value as the setting's default.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { envSchema, loadConfig, SETTING_NAMES } from '../../src/config/config.ts';
import { parseEnvFile } from '../../src/config/env-file.ts';
import { listOcpSettingNames } from '../../src/config/ocp-config.ts';

const parseEnv = (content: string) =>
  Object.fromEntries(parseEnvFile('.env.example', content).map(({ name, value }) => [name, value]));
const text = readFileSync('.env.example', 'utf8');
const settings = [...text.matchAll(/^(# Default:\n)?#?((\w+)=.*)$/gm)].map(
  ([, marker, line = '', name = '']) => ({
    name,
    value: parseEnv(line)[name] ?? '',
    isDefault: marker !== undefined,
  }),
);
const REQUIRED_VALUES = {
  SLACK_BOT_TOKEN: 'xoxb-1',
  SLACK_APP_TOKEN: 'xapp-1',
  MOVEOUT_CHANNEL: 'C0123456789',
  OCP_HZ_URL: 'https://ocp-hz.example.com:8080',
  OCP_HZ_USERNAME: 'moveout',
  OCP_HZ_PASSWORD: 'pass#word',
};
const filledIn = parseEnv(
  Object.entries(REQUIRED_VALUES).reduce(
    (file, [name, value]) => file.replace(`\n${name}=\n`, `\n${name}='${value}'\n`),
    text,
  ),
);

describe('.env.example', () => {
  it('lists every setting once, and no unknown ones', () => {
    const expected = [...SETTING_NAMES, ...listOcpSettingNames('hz')];
    expect(settings.map(({ name }) => name).sort()).toEqual(expected.sort());
  });

  it('loads without warnings once the empty values are filled in', () => {
    // The values are those of REQUIRED_VALUES. The quotes preserve the #, and MOVEOUT_PRACTICE stays commented out.
    expect(loadConfig(filledIn)).toMatchObject({
      slack: { botToken: 'xoxb-1' },
      ocps: [{ name: 'hz', login: { password: 'pass#word' } }],
      isPractice: false,
      warnings: [],
    });
  });

  it('marks exactly the settings that have a default', () => {
    const marked = settings.filter(({ isDefault }) => isDefault).map(({ name }) => name);
    const withDefaults = Object.keys(envSchema.parse({}));

    // The settings of an OCP are not part of that schema, and only this one has a default.
    expect(marked.sort()).toEqual([...withDefaults, 'OCP_HZ_CREDENTIAL_EXPORT'].sort());
  });

  // Setting a variable to its true default changes nothing, except that it may cause a warning.
  it.each(settings.filter(({ isDefault }) => isDefault))(
    'states the true default of $name',
    ({ name, value }) => {
      expect({ ...loadConfig({ ...filledIn, [name]: value }), warnings: [] }).toEqual(loadConfig(filledIn));
    },
  );

  // The files under /etc do not exist here.
  const examples = settings.filter(({ value }) => value !== '' && !value.startsWith('/etc/'));
  it.each(examples)('gives a valid value for $name', ({ name, value }) => {
    expect(() => loadConfig({ ...filledIn, [name]: value })).not.toThrow();
  });

  it('explains how it is loaded, and that # needs quotes', () => {
    expect(text).toContain('node dist/main.js --env .env');
    expect(text).toMatch(/contains # in single quotes/);
  });
});
