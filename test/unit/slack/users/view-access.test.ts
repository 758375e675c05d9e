import { expect, it, vi } from 'vitest';
import { authorizeViewer } from '../../../../src/slack/users/view-access.ts';
import { runStory } from '../../../stories/story.ts';
import { createSlackContext } from '../../../support/slack-context.ts';

it('admits only administrators and active requesters while lookups fail, but lets anyone run doctor', () =>
  runStory({}, async (story) => {
    await story.request({ startsInMinutes: 60 });
    const slack = createSlackContext(story.getContext(), {
      channel: 'C0ONCALL',
      admins: ['U0ADMIN'],
      log: { warn: vi.fn() },
    });
    vi.spyOn(slack.users, 'checkRole').mockResolvedValue('unknown');
    for (const user of ['U0ADMIN', story.getRequest().spec.requester])
      expect(await authorizeViewer(slack, user, 'status')).toBeUndefined();
    expect(await authorizeViewer(slack, 'U0EVE', 'status')).toBeDefined();
    expect(await authorizeViewer(slack, 'U0EVE', 'doctor', 'member')).toBeUndefined();
  }));
