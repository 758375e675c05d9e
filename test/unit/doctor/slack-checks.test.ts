/** Doctor's checks of the Slack setup. */
import { describe, expect, it } from 'vitest';
import { loadConfig } from '../../../src/config/config.ts';
import { createSlackStandIn, runDoctorCheck } from './doctor-checks.ts';

describe('the check of the channel', () => {
  it.each<{ problem: string; channel: object }>([
    { problem: 'Moveout is not a member', channel: { is_member: false } },
    { problem: 'it is read-only', channel: { is_read_only: true } },
    { problem: 'it allows only replies in threads', channel: { is_thread_only: true } },
  ])('fails if Moveout cannot post there, because $problem', async ({ channel }) => {
    const slack = createSlackStandIn({ channel });

    expect(await runDoctorCheck('Slack channel', { slack })).toMatchObject({ kind: 'failed' });
  });

  it('passes for a private channel in which Moveout may post', async () => {
    const slack = createSlackStandIn({ channel: { is_private: true, is_read_only: false } });

    expect(await runDoctorCheck('Slack channel', { slack })).toMatchObject({ kind: 'passed' });
  });

  // Anyone can join a public channel, and whoever may request or approve can operate every request.
  describe('if that is public', () => {
    const slack = createSlackStandIn({ channel: { is_private: false } });

    it.each<{ settings: Record<string, string>; missing: string }>([
      { settings: {}, missing: 'MOVEOUT_REQUESTERS and MOVEOUT_APPROVERS' },
      { settings: { MOVEOUT_APPROVERS: 'U0ADA' }, missing: 'MOVEOUT_REQUESTERS' },
      { settings: { MOVEOUT_REQUESTERS: 'U0ADA' }, missing: 'MOVEOUT_APPROVERS' },
    ])('warns that $missing should be set, because anyone can join', async ({ settings, missing }) => {
      expect(await runDoctorCheck('Slack channel', { slack, config: loadConfig(settings) })).toMatchObject({
        kind: 'warning',
        message: expect.stringContaining(`Set ${missing}, or make the channel private.`),
      });
    });

    it('passes if both the requesters and the approvers are limited', async () => {
      const config = loadConfig({ MOVEOUT_REQUESTERS: 'U0ADA', MOVEOUT_APPROVERS: 'U0ADA' });

      expect(await runDoctorCheck('Slack channel', { slack, config })).toEqual({
        name: 'Slack channel',
        kind: 'passed',
      });
    });
  });

  it('takes a channel for public, and warns, if Slack does not say that it is private', async () => {
    expect(await runDoctorCheck('Slack channel', { slack: createSlackStandIn() })).toMatchObject({
      kind: 'warning',
    });
  });
});

describe('the check of the users in a setting', () => {
  it('passes if they are active members of the channel', async () => {
    const setup = { config: loadConfig({ MOVEOUT_ADMINS: 'U0ADA' }), slack: createSlackStandIn() };

    expect(await runDoctorCheck('Users in MOVEOUT_ADMINS', setup)).toMatchObject({ kind: 'passed' });
  });

  it('warns about an approver whose account is deactivated', async () => {
    const slack = createSlackStandIn({ account: { deleted: true } });
    const config = loadConfig({ MOVEOUT_APPROVERS: 'U0ADA' });

    expect(await runDoctorCheck('Users in MOVEOUT_APPROVERS', { config, slack })).toMatchObject({
      kind: 'warning',
    });
  });

  it('warns about an approver who is not in the channel', async () => {
    const setup = { config: loadConfig({ MOVEOUT_APPROVERS: 'U0OUTSIDE' }), slack: createSlackStandIn() };

    expect(await runDoctorCheck('Users in MOVEOUT_APPROVERS', setup)).toMatchObject({ kind: 'warning' });
  });

  it('names only the one of two admins who is not in the channel', async () => {
    const setup = { config: loadConfig({ MOVEOUT_ADMINS: 'U0ADA,U0OUTSIDE' }), slack: createSlackStandIn() };

    expect(await runDoctorCheck('Users in MOVEOUT_ADMINS', setup)).toMatchObject({
      kind: 'warning',
      message: expect.stringContaining(': U0OUTSIDE.'),
    });
  });
});

describe('a Slack check without a clear answer', () => {
  it.each([
    { check: 'Slack permissions', facts: "the bot's scopes" },
    { check: 'Slack tokens match', facts: "the bot's app" },
  ])('is skipped, not passed, if Slack does not report $facts', async ({ check }) => {
    expect(await runDoctorCheck(check, { slack: createSlackStandIn() })).toMatchObject({ kind: 'skipped' });
  });

  it.each([
    { check: 'Slack channel', api: 'conversations' },
    { check: 'Users in MOVEOUT_ADMINS', api: 'users' },
  ] as const)('shows a bug during $check as it is, and blames no setting', async ({ check, api }) => {
    const slack = createSlackStandIn();
    slack.client[api].info = () => Promise.reject<never>(new TypeError('bug'));
    const config = loadConfig({ MOVEOUT_ADMINS: 'U0ADA' });

    expect(await runDoctorCheck(check, { slack, config })).toMatchObject({ message: 'TypeError: bug' });
  });
});
