/** A thread in memory, for running the timeline without Slack or the engine. */

import type { RequestEvent } from '../../../src/domain/events/events.ts';
import type { MigrationRequest } from '../../../src/domain/request/request.ts';
import { foldRequest } from '../../../src/domain/request/request-fold.ts';
import type { RequestLastSeen } from '../../../src/domain/status/last-seen.ts';
import { deriveRequestStatus } from '../../../src/domain/status/request-status.ts';
import { type Cursor, cursorSchema } from '../../../src/ports/storage.ts';
import type { EditResult, Thread } from '../../../src/slack/publisher/thread.ts';
import { syncThread } from '../../../src/slack/publisher/thread.ts';
import { planThread } from '../../../src/slack/publisher/thread-plan.ts';
import type { Reply } from '../../../src/slack/views/thread/reply.ts';
import { DEFAULT_STATUS_SETTINGS } from '../domain/request-builder.ts';
import { CONSOLES } from '../domain/requests.ts';
import { EXAMPLE_REQUEST_ID } from './example-builder.ts';

/** The administrator whom reminders mention. */
export const THREAD_ADMIN = 'U0ADMIN';

const USER_NAMES = new Map([
  ['U0ADA', 'Ada Lovelace'],
  ['U0GRACE', 'Grace Hopper'],
]);

/** The events and observations of a request at one time. */
interface RequestSnapshot {
  readonly events: readonly RequestEvent[];
  readonly observations: RequestLastSeen;
  readonly now: string;
}

/** Returns a request's view at the time of a snapshot. */
export function createSnapshotView(request: MigrationRequest, snapshot: Omit<RequestSnapshot, 'events'>) {
  const time = new Date(snapshot.now);
  const status = deriveRequestStatus(request, snapshot.observations, {
    ...DEFAULT_STATUS_SETTINGS,
    now: time,
  });
  return { now: time, timezone: 'UTC', consoles: CONSOLES, spec: request.spec, status };
}

/** Holds only the replies and the cursor as it would be stored, so every sync is like one after a restart. */
export class MemoryThread implements Thread {
  readonly replies: Reply[] = [];
  /** The replies as they were posted, before any edit. */
  readonly posts: Reply[] = [];
  editResult: EditResult = 'updated';
  #cursor: Cursor = { postedSeq: 0 };

  get texts(): string[] {
    return this.replies.map(({ text }) => text);
  }

  getCursor(): Cursor {
    return this.#cursor;
  }

  async save(changes: Partial<Cursor>): Promise<void> {
    this.#cursor = cursorSchema.parse(JSON.parse(JSON.stringify({ ...this.#cursor, ...changes })));
  }

  async post(reply: Reply): Promise<string> {
    this.posts.push(reply);
    return String(this.replies.push(reply) - 1);
  }

  async edit(ts: string, reply: Reply): Promise<EditResult> {
    if (this.editResult === 'updated') this.replies[Number(ts)] = reply;
    return this.editResult;
  }

  async fetchLink(ts: string): Promise<string> {
    return `https://slack.example/reply/${ts}`;
  }

  /** Brings the thread up to date, and resolves to the texts with which new replies were posted. */
  async sync(snapshot: RequestSnapshot): Promise<string[]> {
    const { events } = snapshot;
    const request = foldRequest(EXAMPLE_REQUEST_ID, events);
    const createView = (state: MigrationRequest) => ({
      ...createSnapshotView(state, snapshot),
      userNames: USER_NAMES,
    });
    const previousCount = this.replies.length;
    const entries = planThread({ request, events }, this.#cursor, {
      createView,
      admins: [THREAD_ADMIN],
    });
    await syncThread(this, entries);
    return this.posts.slice(previousCount).map(({ text }) => text);
  }
}
