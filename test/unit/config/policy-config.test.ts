/**
 * The settings that say who may request and approve migrations, and when those may run. In Slack, the ID of a user
 * starts with U or W, and that of a user group with S.
 */
import { describe, expect, it } from 'vitest';
import { listBlamedSettings, listConfigIssues, loadChangedConfig } from './example-settings.ts';

describe('a list of users', () => {
  it('may be separated by commas or spaces, and the approvers are split into users and groups without duplicates', () => {
    const { approvers } = loadChangedConfig({ MOVEOUT_APPROVERS: 'S1 U1,S2,U1,' });

    expect(approvers).toEqual({ users: ['U1'], groups: ['S1', 'S2'] });
  });

  it('is split in the same way for the requesters', () => {
    const { requesters } = loadChangedConfig({ MOVEOUT_REQUESTERS: 'W2,S2' });

    expect(requesters).toEqual({ users: ['W2'], groups: ['S2'] });
  });

  it('stays one flat list for the admins, because alerts mention users and groups alike', () => {
    const { admins } = loadChangedConfig({ MOVEOUT_ADMINS: 'U3, S3,' });

    expect(admins).toEqual(['U3', 'S3']);
  });

  it("is rejected if it has a name that starts like a group's ID", () => {
    expect(listBlamedSettings({ MOVEOUT_APPROVERS: 'Sam' })).toEqual(['MOVEOUT_APPROVERS']);
  });

  it('is rejected if a handle follows a valid ID', () => {
    expect(listBlamedSettings({ MOVEOUT_APPROVERS: 'U1,@dba' })).toEqual(['MOVEOUT_APPROVERS']);
  });

  it('is rejected if it names the admins by a handle', () => {
    expect(listBlamedSettings({ MOVEOUT_ADMINS: '@on-call' })).toEqual(['MOVEOUT_ADMINS']);
  });
});

describe('the number of approvals', () => {
  it.each([1, 20])('may be %i, because it ranges from 1 to 20', (count) => {
    expect(loadChangedConfig({ MOVEOUT_APPROVALS: String(count) }).approvals).toBe(count);
  });

  it.each(['0', '21', '1.5'])('may not be %s, which is not a whole number from 1 to 20', (count) => {
    expect(listBlamedSettings({ MOVEOUT_APPROVALS: count })).toEqual(['MOVEOUT_APPROVALS']);
  });

  it('may equal the number of approvers', () => {
    expect(listConfigIssues({ MOVEOUT_APPROVALS: '2', MOVEOUT_APPROVERS: 'U1,U2' })).toEqual([]);
  });

  it('may exceed the number of entries if one is a group, whose size is unknown', () => {
    expect(listConfigIssues({ MOVEOUT_APPROVALS: '4', MOVEOUT_APPROVERS: 'U1,S1' })).toEqual([]);
  });

  it('may not exceed the number of approvers, among whom neither a duplicate nor an admin counts', () => {
    const changes = { MOVEOUT_APPROVALS: '2', MOVEOUT_APPROVERS: 'U1,U1', MOVEOUT_ADMINS: 'U2' };

    expect(listBlamedSettings(changes)).toEqual(['MOVEOUT_APPROVALS']);
  });
});

describe('the time to approve', () => {
  it.each<{ text: string; seconds: number }>([
    { text: '10s', seconds: 10 },
    { text: '90m', seconds: 90 * 60 },
    { text: '2h', seconds: 2 * 60 * 60 },
    { text: '30d', seconds: 30 * 24 * 60 * 60 },
  ])('reads $text as $seconds seconds', ({ text, seconds }) => {
    expect(loadChangedConfig({ MOVEOUT_APPROVAL_TTL: text }).approvalTtlMs).toBe(seconds * 1_000);
  });

  it.each(['9s', '31d'])('rejects %s, which is not between 10 seconds and 30 days', (text) => {
    expect(listBlamedSettings({ MOVEOUT_APPROVAL_TTL: text })).toEqual(['MOVEOUT_APPROVAL_TTL']);
  });
});

describe('the calendar', () => {
  it('freezes a day in the configured time zone', () => {
    const { calendar } = loadChangedConfig({
      MOVEOUT_FREEZE: '2026-11-11',
      MOVEOUT_TIMEZONE: 'Asia/Shanghai',
    });

    expect(calendar.freeze).toEqual([
      { from: new Date('2026-11-11T00:00+08:00'), to: new Date('2026-11-12T00:00+08:00') },
    ]);
  });

  it.each<{ title: string; settings: Record<string, string>; warningCount: number }>([
    {
      title: 'warns that off-peak hours without a time zone are in UTC',
      settings: { MOVEOUT_OFF_PEAK: 'Mon-Fri 22:00-06:00' },
      warningCount: 1,
    },
    {
      title: 'warns about a freeze if the time zone is empty',
      settings: { MOVEOUT_FREEZE: '2026-11-11', MOVEOUT_TIMEZONE: '' },
      warningCount: 1,
    },
    {
      title: 'warns only once about both',
      settings: { MOVEOUT_OFF_PEAK: 'Mon-Fri 22:00-06:00', MOVEOUT_FREEZE: '2026-11-11' },
      warningCount: 1,
    },
    {
      title: 'does not warn about an explicit UTC',
      settings: { MOVEOUT_OFF_PEAK: 'Mon-Fri 22:00-06:00', MOVEOUT_TIMEZONE: 'UTC' },
      warningCount: 0,
    },
    { title: 'needs no time zone without hours or dates', settings: {}, warningCount: 0 },
  ])('$title', ({ settings, warningCount }) => {
    const { warnings } = loadChangedConfig(settings);

    expect(warnings).toEqual(Array(warningCount).fill(expect.stringContaining('MOVEOUT_TIMEZONE')));
  });

  it('rejects the time zone CST, which may mean China or the central United States', () => {
    expect(listBlamedSettings({ MOVEOUT_TIMEZONE: 'CST' })).toEqual(['MOVEOUT_TIMEZONE']);
  });

  it('rejects off-peak hours without an end', () => {
    expect(listBlamedSettings({ MOVEOUT_OFF_PEAK: 'Mon 22:00' })).toEqual(['MOVEOUT_OFF_PEAK']);
  });

  it('rejects the secret of OCP hz as a freeze, without showing it', () => {
    expect(listBlamedSettings({ MOVEOUT_FREEZE: 'hidden-half' })).toEqual(['MOVEOUT_FREEZE']);
  });

  it('rejects a Slack token as off-peak hours, without showing it', () => {
    expect(listBlamedSettings({ MOVEOUT_OFF_PEAK: 'xoxb-1-hidden' })).toEqual(['MOVEOUT_OFF_PEAK']);
  });
});
