import { WebClient } from '@slack/web-api';
import { createEngine } from '../../../src/engine/engine.ts';
import type { ListenerContext } from '../../../src/slack/context.ts';
import { createPasswordGuessLimiter } from '../../../src/slack/form/password-guesses.ts';
import { createModalSessionStore } from '../../../src/slack/modals/modal-sessions.ts';
import { createIdleEngine } from './idle-engine.ts';

/** Creates a complete context around an idle engine. Slack accepts every call, and returns no data. */
export async function createIdleSlack(): Promise<ListenerContext> {
  const { engine } = await createIdleEngine();
  const client = new WebClient('xoxb-test', { fetch: async () => Response.json({ ok: true }) });
  return {
    ...engine,
    engine: createEngine(engine),
    cursors: engine.requestStore,
    errors: engine.internalErrors,
    clients: { interactive: client, background: client },
    channel: 'C0ONCALL',
    requiredApprovals: 1,
    consoles: {},
    diagnosticChecks: [],
    modalSessions: createModalSessionStore(),
    passwordGuesses: createPasswordGuessLimiter(),
    fetchCardLink: async () => undefined,
  };
}
