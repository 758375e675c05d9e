import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { REQUIRED_SCOPES } from '../../src/app/doctor.ts';

const manifest: unknown = parse(readFileSync('manifest.yml', 'utf8'));

it('the manifest asks for the scopes that the doctor looks for', () => {
  expect(manifest).toHaveProperty('oauth_config.scopes', { bot: REQUIRED_SCOPES });
});

// Every conversation needs the rest of it.
it('the manifest lets people read what the bot sends them', () => {
  expect(manifest).toHaveProperty('features.app_home.messages_tab_enabled', true);
});
