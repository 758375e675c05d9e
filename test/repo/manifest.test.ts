import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { REQUIRED_SCOPES } from '../../src/doctor/slack-checks.ts';

const manifest: unknown = parse(readFileSync('manifest.yml', 'utf8'));

it('the manifest requests exactly the scopes that the doctor checks', () => {
  expect(manifest).toHaveProperty('oauth_config.scopes', { bot: REQUIRED_SCOPES });
});

// The end-to-end tests cover the rest of the manifest.
it('the manifest enables the Messages tab, so that users can read direct messages', () => {
  expect(manifest).toHaveProperty('features.app_home.messages_tab_enabled', true);
});
