/** Submissions, approvals and clicks that are repeated, late or simultaneous. */

import { expect, it, vi } from 'vitest';
import { PAYMENTS } from '../support/domain/requests.ts';
import { breakOcp, runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { fillForm } from '../support/world/actors/slack-user.ts';
import { APPROVER, NOMINEE, REQUESTER, USER_IDS } from '../support/world/slack.ts';

it('opens one request for a form that arrives twice, and locks its cluster against another form', () =>
  runStory({}, async (story) => {
    const { submitRequest } = story.getEngine();
    const form = await fillForm(story.world, { migrations: ['payments'] });
    const results = await Promise.all([form, form, { ...form, viewId: 'other' }].map(submitRequest));
    const request = story.getRequest();
    expect(results).toMatchObject([{ opened: { request } }, { opened: { request } }, { busy: request }]);
    expect(await story.getContext().secretStore.listIds()).toEqual([request.id]);
  }));

it('counts a repeated approval once, reminds the other approver, and then expires', () =>
  runStory({}, async (story) => {
    const form = await fillForm(story.world, { migrations: ['payments'], needsTwoApprovals: true });
    await story
      .getEngine()
      .submitRequest({ ...form, spec: { ...form.spec, approvers: [APPROVER, NOMINEE] } });
    await Promise.all([story.attempt('approve'), story.attempt('approve')]);
    await story.waitMinutes(58);
    expect(story.getStatus()).toMatchObject({ phase: 'awaiting-approval', approvedBy: [APPROVER] });
    expect(story.world.journal.list('post').at(-1)?.notified).toEqual([NOMINEE]);
    await story.waitMinutes(5);
    expect([story.getStatus().phase, story.listOperations(), await story.loadSecrets()]).toEqual([
      'expired',
      [],
      {},
    ]);
  }));

it('stores both of two simultaneous approvals', () =>
  runStory({}, async (story) => {
    await story.submit({ needsTwoApprovals: true });
    await Promise.all([story.attempt('approve'), story.attempt('approve', { user: NOMINEE })]);
    await waitAndExpect(story, ['migrated']);
    expect(story.listMentions().at(-1)?.notified).toEqual([REQUESTER, APPROVER, NOMINEE]);
  }));

it('opens no confirmation for a denied action, and accepts a rejection without logging its reason', () =>
  runStory({}, async (story) => {
    await story.submit();
    vi.spyOn(story.getContext().users, 'fetchAccountStatus').mockResolvedValue('unknown');
    for (const [user, kind, denial] of [
      [APPROVER, 'approve', 'requester-unknown'],
      [APPROVER, 'retry', 'action-unavailable'],
      [USER_IDS.stranger, 'cancel', 'not-in-channel'],
    ] as const)
      expect(await story.getEngine().prepareAction(story.getRequest(), user, kind)).toEqual({ denial });
    expect(await story.attempt('approve')).toBe('requester-unknown');
    expect(await story.attempt('reject', { reason: 'pasted-by-mistake' })).toBeUndefined();
    expect(JSON.stringify(story.world.journal.list('log'))).not.toContain('pasted-by-mistake');
  }));

it('accepts and audits only the first of two conflicting decisions', () =>
  runStory({}, async (story) => {
    await stallOnRejectedTakeover(story);
    expect(await Promise.all([story.attempt('retry'), story.attempt('roll-back')])).toEqual([
      undefined,
      'stale-card',
    ]);
    await waitAndExpect(story, ['migrated']);
    expect(story.listLogged('decision')).toMatchObject([
      { user: REQUESTER, action: 'request' },
      { user: APPROVER, action: 'approve' },
      { user: APPROVER, action: 'retry', clusters: PAYMENTS, request: story.getRequest().id },
    ]);
  }));

it('continues without an unreachable OCP only if the confirmation named it', () =>
  runStory({ hasThirdOcp: true }, async (story) => {
    await stallOnRejectedTakeover(story);
    await story.cause(breakOcp('bj', 'refused'));
    expect(await story.attempt('retry')).toBe('stale-card');
    await story.click('retry');
    await waitAndExpect(story, ['migrated']);
  }));
