import type { AppManifest } from './app-manifest.ts';
import { Sockets } from './delivery/sockets.ts';
import { EventStreams } from './http/page.ts';
import { LIMITS } from './limits.ts';
import { Channels } from './state/channels.ts';
import { Files } from './state/files.ts';
import { randomId, Timestamps } from './state/ids.ts';
import { Messages } from './state/messages.ts';
import { Passes, type ResponseTarget } from './state/passes.ts';
import { peopleOf, usergroupsOf } from './state/people.ts';
import { Views } from './state/views.ts';
import { CallLog } from './web-api/call-log.ts';
import { Faults } from './web-api/faults.ts';
import type { WorkspaceSeed } from './workspace-seed.ts';

/** A button that the program around the local Slack adds to its page. */
export interface PageAction {
  readonly label: string;
  /** It stands at the side, under such others, and not above the messages. */
  readonly isAside?: true;
  run(): Promise<unknown>;
}

interface WorldOptions {
  readonly seed: WorkspaceSeed;
  readonly manifest: AppManifest;
  /** Milliseconds since the epoch. */
  readonly now?: (() => number) | undefined;
  /** How long the bot may take to acknowledge. */
  readonly ackMs?: number | undefined;
  readonly actions?: (() => readonly PageAction[]) | undefined;
}

/** Everything that the local Slack knows while it runs. In memory only. */
export type World = ReturnType<typeof createWorld>;

/** A world as it is before anything happens. */
export function createWorld(options: WorldOptions) {
  const { seed, manifest, now = Date.now, ackMs = LIMITS.ackMs, actions = () => [] } = options;
  const timestamps = new Timestamps(now);
  const events = new EventStreams();
  const tell = (): void => events.tell();
  const log = new CallLog(now);
  return {
    seed,
    actions,
    now,
    timestamps,
    events,
    log,
    /** As the app is configured now. */
    manifest,
    /** The page, for example `http://127.0.0.1:4000/`. Known once the server listens. */
    url: '',
    /** What the workspace lets the app do. A token is `valid`, or has the error with which every call is refused. */
    standing: { bot: 'valid', app: 'valid', uploads: true, usergroups: true },
    botToken: `xoxb-local-${randomId(16)}`,
    appToken: `xapp-1-local-${randomId(16)}`,
    /** The old verification token of payloads. */
    verification: randomId(16),
    people: peopleOf(seed),
    channels: new Channels(seed.channels),
    usergroups: usergroupsOf(seed),
    messages: new Messages(timestamps, tell),
    views: new Views(timestamps, tell),
    files: new Files(now),
    /** Each permits to open one modal for one person, by id. */
    triggers: new Passes<string>(now, {
      ...LIMITS.trigger,
      refusals: {
        unknown: 'invalid_trigger_id',
        used: 'exchanged_trigger_id',
        expired: 'expired_trigger_id',
      },
    }),
    responseUrls: new Passes<ResponseTarget>(now, {
      ...LIMITS.responseUrl,
      refusals: { unknown: 'no_such_url', used: 'used_url', expired: 'expired_url' },
    }),
    sockets: new Sockets({
      appId: seed.bot.appId,
      ackMs,
      now,
      changed: tell,
      acked: (payload) => log.addAck(payload),
    }),
    faults: new Faults(),
  };
}
