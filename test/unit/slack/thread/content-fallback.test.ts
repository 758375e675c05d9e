import { WebAPIPlatformError } from '@slack/web-api';
import { expect, it, vi } from 'vitest';
import { addContentFallback } from '../../../../src/slack/thread/content-fallback.ts';
import { renderCard } from '../../../../src/slack/views/card.ts';
import { renderReply } from '../../../../src/slack/views/reply.ts';
import { buildFixture } from '../../../gallery/requests.ts';

const { view } = buildFixture('problem-host-offline');

it('cuts a reply before Slack would reject it, and says where the rest is', () => {
  const { blocks } = renderReply({ text: 'A follow-up\n'.repeat(2_000) });
  expect(blocks).toHaveLength(3);
  expect(JSON.stringify(blocks.at(-1))).toContain('*Summary*');
});

it.each([
  ['card', renderCard(view)],
  ['alert', renderReply({ text: 'Stalled', alert: { view, mentions: '' } })],
])('keeps the buttons in the short form of a rejected %s', async (_, message) => {
  const rejection = new WebAPIPlatformError({ ok: false, error: 'invalid_blocks' });
  const post = vi.fn().mockRejectedValueOnce(rejection).mockResolvedValue('1.1');
  await addContentFallback({ post, edit: vi.fn(), stop: vi.fn() }, vi.fn()).post('C1', () => message);
  const buttons = message.blocks.find(({ type }) => type === 'actions');
  expect(post.mock.lastCall?.[1]().blocks).toMatchObject([{ type: 'section' }, buttons]);
});
