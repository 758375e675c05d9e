/**
 * What the page, and a test that plays a person, say to the local Slack over HTTP on loopback. All bodies are JSON.
 *
 * People act with `POST /local/{command,post,click,submit,close,open-app}`; each body names the person in `as`, since there
 * are no passwords. `local-api/person-acts.ts` has the bodies, `local-api/controls.ts` those that only tests send.
 *
 * | read | answer |
 * | --- | --- |
 * | `GET /local/workspace?as=U` | {@link Workspace} as that person sees it; without `as`, as the first one |
 * | `GET /local/history?as=U&channel=C` | `{ messages: ShownMessage[] }`, oldest first, replies and ephemeral ones included |
 * | `GET /local/files/{id}?as=U` | the bytes, as a download |
 * | `GET /local/events` | server-sent events: each says that something has changed |
 * | `GET /local/log` | `{ calls: LoggedCall[], acks: JsonObject[] }`: what the bot called and acknowledged |
 */

/** A Block Kit object as Slack stores it. */
export type Json = string | number | boolean | null | Json[] | { [key: string]: Json | undefined };
export type JsonObject = { [key: string]: Json | undefined };

export interface LocalPerson {
  readonly id: string;
  readonly name: string;
  readonly real_name: string;
  readonly title: string;
  readonly kind: 'member' | 'guest' | 'deleted' | 'stranger' | 'bot';
}

export interface Usergroup {
  readonly id: string;
  /** Without `@`. */
  readonly handle: string;
  readonly name: string;
  readonly members: readonly string[];
  readonly disabled: boolean;
}

export interface Channel {
  readonly id: string;
  /** Without `#`. For a direct message: the other person's name. */
  readonly name: string;
  readonly kind: 'channel' | 'private' | 'im';
  readonly topic: string;
  readonly members: readonly string[];
  readonly archived: boolean;
  /** Shared with another organisation (Slack Connect). */
  readonly shared: boolean;
}

/** Everything the page needs to draw its frame for one person. Only channels that the person is in, and public ones. */
export interface Workspace {
  readonly team: { readonly id: string; readonly name: string };
  readonly me: LocalPerson;
  readonly bot: LocalPerson;
  /** Those whom the page can switch to. */
  readonly people: readonly LocalPerson[];
  readonly channels: readonly Channel[];
  readonly usergroups: readonly Usergroup[];
  /** Whether a bot is connected now. */
  readonly bot_connected: boolean;
  /** The modal that is open for this person, if one is. */
  readonly views: readonly ShownView[];
  /** What the app has published on this person's home tab; absent before it did. */
  readonly home?: ShownView | undefined;
  /** Buttons that the program around the local Slack has added. */
  readonly actions: readonly { readonly label: string; readonly isAside?: true }[];
}

export interface ShownFile {
  readonly id: string;
  readonly name: string;
  readonly size: number;
}

export interface ShownMessage {
  readonly channel: string;
  readonly ts: string;
  readonly thread_ts?: string | undefined;
  readonly user: string;
  readonly text: string;
  readonly blocks?: readonly JsonObject[] | undefined;
  readonly files?: readonly ShownFile[] | undefined;
  readonly edited?: boolean;
  /** Seen by this person only. */
  readonly ephemeral?: boolean;
}

export interface ShownView {
  readonly id: string;
  readonly hash: string;
  readonly type: 'modal' | 'home';
  readonly title: string;
  readonly submit?: string | undefined;
  readonly close?: string | undefined;
  readonly blocks: readonly JsonObject[];
  /** Never shown; by this a test finds it. */
  readonly callback_id: string;
}

/** Slack's `view.state.values`: block_id, then action_id, then the element's state. */
export type StateValues = { readonly [block_id: string]: { readonly [action_id: string]: JsonObject } };

export type Container =
  | { readonly kind: 'message'; readonly channel: string; readonly ts: string }
  | { readonly kind: 'view'; readonly view_id: string };

export interface ClickCall {
  readonly as: string;
  readonly container: Container;
  readonly block_id: string;
  readonly action_id: string;
  /** What the element adds to the action, such as `selected_option`; nothing for a button. */
  readonly state?: JsonObject | undefined;
  /** The whole state of the view or message as the person has filled it. */
  readonly values?: StateValues | undefined;
}

/** What the acting person sees at once: `ack_ms` until the bot acknowledged, or Slack's `error` (`operation_timeout`). */
export interface ActOutcome {
  readonly ok: boolean;
  readonly ack_ms?: number;
  readonly error?: string;
}

export interface SubmitOutcome extends ActOutcome {
  /** Field errors of `response_action: errors`, by block_id. The modal stays open. */
  readonly errors?: { readonly [block_id: string]: string };
}

/** What the workspace lets the app do; what is absent stays as it is. */
export interface AppStanding {
  /** `valid`, or the error with which every call with that token is refused: `token_revoked`, `account_inactive`, ... */
  readonly bot_token?: string;
  readonly app_token?: string;
  /** Whether files may be uploaded; if not: `file_uploads_disabled`. */
  readonly uploads?: boolean;
  /** Whether the plan of the workspace has usergroups; if not: `plan_upgrade_required`. */
  readonly usergroups?: boolean;
}

/** `times` is 1 unless set. `fail` can repeat the arguments (`echo`); `delay` still does what was asked. */
export type Fault = { readonly method: string; readonly times?: number | undefined } & (
  | { readonly kind: 'fail'; readonly error: string; readonly echo?: boolean }
  | { readonly kind: 'delay'; readonly ms: number }
);

export interface LoggedCall {
  readonly at: number;
  readonly method: string;
  readonly ok: boolean;
  readonly error?: string;
  readonly messages?: readonly string[];
  readonly args: JsonObject;
}
