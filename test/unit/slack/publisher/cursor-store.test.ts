/** The cursors of the requests A and B, which are both stored with `postedSeq` 0. */
import { expect, it, vi } from 'vitest';
import { createCursorStore } from '../../../../src/slack/publisher/cursor-store.ts';
import { DISK_FULL_ERROR } from '../../../support/app/idle-engine.ts';

it("keeps an unsaved cursor for its own request, even after another request's has been saved", async () => {
  const saveCursor = vi.fn().mockRejectedValueOnce(DISK_FULL_ERROR);
  const store = createCursorStore({ loadCursor: async () => ({ postedSeq: 0 }), saveCursor });

  await store.saveCursor('A', { postedSeq: 3 });
  expect(await store.loadCursor('B')).toEqual({ postedSeq: 0 });

  await store.saveCursor('B', { postedSeq: 7 });
  expect(await store.loadCursor('A')).toEqual({ postedSeq: 3 });
});
