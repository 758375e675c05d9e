import type { Cursor } from '../../ports/storage.ts';
import type { Reply } from '../views/thread/reply.ts';

/** `deleted`: the message is gone. `locked`: the workspace no longer allows editing it. */
export type EditResult = 'updated' | 'deleted' | 'locked';

/** One request's thread in Slack, and the cursor that records what it shows. */
export interface Thread {
  getCursor(): Cursor;
  /** Stores changes to the cursor. */
  save(changes: Partial<Cursor>): Promise<void>;
  /** Posts a reply, and resolves to its `ts`. */
  post(reply: Reply): Promise<string>;
  /** Edits a reply unless it is up to date. */
  edit(ts: string, reply: Reply): Promise<EditResult>;
}
