/** Submissions, approvals and clicks that are repeated, late or simultaneous. Approval closes after an hour. */

import { describe, expect, it, vi } from 'vitest';
import type { ActionKind } from '../../src/domain/events/events.ts';
import { PAYMENTS } from '../support/domain/requests.ts';
import { breakOcp, runStory, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { fillForm } from '../support/world/actors/slack-user.ts';
import { APPROVER, NOMINEE, REQUESTER, USER_IDS } from '../support/world/slack.ts';

describe('a submission', () => {
  it('opens one request although its form arrives twice, and locks the cluster against another form', () =>
    runStory({}, async (story) => {
      const { submitRequest } = story.getEngine();
      const form = await fillForm(story.world, { migrations: ['payments'] });

      const [first, repeated, other] = await Promise.all([
        submitRequest(form),
        submitRequest(form),
        submitRequest({ ...form, viewId: 'other' }),
      ]);

      const request = story.getRequest();
      expect(first).toMatchObject({ kind: 'opened', stored: { request } });
      expect(repeated).toMatchObject({ kind: 'opened', stored: { request } });
      expect(other).toMatchObject({ kind: 'busy', lockHolder: request });
      // Neither the repetition nor the other form has left secrets behind.
      expect(await story.getContext().secretStore.listIds()).toEqual([request.id]);
    }));
});

describe('a request that needs two approvals', () => {
  it('counts a repeated approval once, reminds the other approver, and then expires', () =>
    runStory({}, async (story) => {
      const form = await fillForm(story.world, { migrations: ['payments'], needsTwoApprovals: true });
      await story
        .getEngine()
        .submitRequest({ ...form, spec: { ...form.spec, approvers: [APPROVER, NOMINEE] } });

      await Promise.all([story.tryAction('approve'), story.tryAction('approve')]);
      await story.waitMinutes(58);
      expect(story.getStatus()).toMatchObject({ phase: 'awaiting-approval', approvedBy: [APPROVER] });
      expect(story.world.journal.list('post').at(-1)?.notified).toEqual([NOMINEE]);

      // After the hour, nothing has moved, and the secrets are deleted.
      await story.waitMinutes(5);
      expect(story.getStatus().phase).toBe('expired');
      expect(story.listOperations()).toEqual([]);
      expect(await story.loadSecrets()).toEqual({});
    }));

  it('stores both if they are simultaneous, and mentions both approvers in the result', () =>
    runStory({}, async (story) => {
      await story.submit({ needsTwoApprovals: true });

      await Promise.all([story.tryAction('approve'), story.tryAction('approve', { user: NOMINEE })]);

      await waitAndExpect(story, ['migrated']);
      expect(story.listMentions().at(-1)?.notified).toEqual([REQUESTER, APPROVER, NOMINEE]);
    }));
});

describe('a decision', () => {
  it('opens no confirmation if it would be denied, and the reason of a rejection is not logged', () =>
    runStory({}, async (story) => {
      await story.submit();
      const prepare = (user: string, kind: ActionKind) =>
        story.getEngine().prepareAction(story.getRequest(), user, kind);

      // Only the requester holds the credentials, so an approval needs to know that their account is active.
      vi.spyOn(story.getContext().users, 'fetchAccountStatus').mockResolvedValue('unknown');
      expect(await prepare(APPROVER, 'approve')).toEqual({ kind: 'denied', denial: 'requester-unknown' });
      expect(await story.tryAction('approve')).toBe('requester-unknown');

      // Nothing has failed that could be retried, and a stranger may not operate the request.
      expect(await prepare(APPROVER, 'retry')).toEqual({ kind: 'denied', denial: 'action-unavailable' });
      expect(await prepare(USER_IDS.stranger, 'cancel')).toEqual({
        kind: 'denied',
        denial: 'not-in-channel',
      });

      // A rejection is still possible. Its reason is free text, which might hold a secret.
      expect(await story.tryAction('reject', { reason: 'pasted-by-mistake' })).toBeUndefined();
      expect(JSON.stringify(story.world.journal.list('log'))).not.toContain('pasted-by-mistake');
    }));

  it('is accepted and audited only if it is the first of two that conflict', () =>
    runStory({}, async (story) => {
      await stallOnRejectedTakeover(story);

      const [retryDenial, rollbackDenial] = await Promise.all([
        story.tryAction('retry'),
        story.tryAction('roll-back'),
      ]);

      expect(retryDenial).toBeUndefined();
      // The retry has changed the request, so the rollback was clicked on an outdated card.
      expect(rollbackDenial).toBe('stale-card');
      await waitAndExpect(story, ['migrated']);
      expect(story.listLogged('decision')).toMatchObject([
        { user: REQUESTER, action: 'request' },
        { user: APPROVER, action: 'approve' },
        { user: APPROVER, action: 'retry', clusters: PAYMENTS, request: story.getRequest().id },
      ]);
    }));

  it('continues without an unreachable OCP only if its confirmation named that OCP', () =>
    runStory({ hasThirdOcp: true }, async (story) => {
      await stallOnRejectedTakeover(story);
      await story.cause(breakOcp('bj', 'refused'));

      // bj might have taken the cluster over. A confirmation that did not say so counts as outdated.
      expect(await story.tryAction('retry', { unreachableOcps: [] })).toBe('stale-card');

      // A real click opens the confirmation first, which names bj.
      await story.click('retry');
      await waitAndExpect(story, ['migrated']);
    }));
});
