/**
 * The types of the control API, through which the UI and the tests act as users. All bodies are JSON.
 *
 * User actions are sent to `POST /local/{command,post,click,submit,close,open-app}`. There is no authentication:
 * each body names the acting user in `as`. The schemas are defined next to the handlers.
 *
 * | request | response |
 * | --- | --- |
 * | `GET /local/workspace?as=U` | The user's {@link WorkspaceSnapshot}. `as` defaults to the first user. |
 * | `GET /local/history?as=U&channel=C` | `{ messages: MessageSnapshot[] }`, oldest first, including replies and ephemeral messages. |
 * | `GET /local/files/{id}?as=U` | The file's content, as a download. |
 * | `GET /local/ocps` | `{ panel?: OcpPanelSnapshot }`: the simulated OCPs. `POST /local/ocp-action` runs an action by its `id`. |
 * | `GET /local/events` | A server-sent event for every change. |
 * | `GET /local/log` | `{ calls: LoggedSlackCall[], acks: JsonObject[] }`: the bot's API calls and acks. |
 */

/** Any JSON value, such as a Block Kit object. */
export type Json = string | number | boolean | null | Json[] | { [key: string]: Json | undefined };
export type JsonObject = { [key: string]: Json | undefined };

export interface UserSnapshot {
  readonly id: string;
  readonly name: string;
  readonly real_name: string;
  readonly title: string;
  readonly kind: 'member' | 'guest' | 'deleted' | 'stranger' | 'bot';
}

export interface SimulatedUsergroup {
  readonly id: string;
  /** The handle, without the leading `@`. */
  readonly handle: string;
  readonly name: string;
  readonly members: readonly string[];
  readonly disabled: boolean;
}

export interface SimulatedChannel {
  readonly id: string;
  /** The name, without the leading `#`. A direct message is named after the other participant. */
  readonly name: string;
  readonly kind: 'channel' | 'private' | 'im';
  readonly topic: string;
  readonly members: readonly string[];
  readonly archived: boolean;
  /** Whether the channel is shared with another organization through Slack Connect. */
  readonly shared: boolean;
}

/** The workspace as one user sees it, including only the channels that are visible to them. */
export interface WorkspaceSnapshot {
  readonly team: { readonly id: string; readonly name: string };
  readonly me: UserSnapshot;
  readonly bot: UserSnapshot;
  /** The users that the UI can switch to. */
  readonly users: readonly UserSnapshot[];
  readonly channels: readonly SimulatedChannel[];
  readonly usergroups: readonly SimulatedUsergroup[];
  /** Whether a bot is connected. */
  readonly bot_connected: boolean;
  /** The user's open modal, if any. */
  readonly views: readonly ViewSnapshot[];
  /** The user's Home tab. Absent until the app publishes one. */
  readonly home?: ViewSnapshot | undefined;
}

export interface FileSnapshot {
  readonly id: string;
  readonly name: string;
  readonly size: number;
}

export interface MessageSnapshot {
  readonly channel: string;
  readonly ts: string;
  readonly thread_ts?: string | undefined;
  /** Whether this reply also appears in the channel. */
  readonly broadcast?: boolean | undefined;
  readonly user: string;
  readonly text: string;
  readonly blocks?: readonly JsonObject[] | undefined;
  readonly files?: readonly FileSnapshot[] | undefined;
  readonly edited?: boolean;
  /** Whether only this user can see the message. */
  readonly ephemeral?: boolean;
}

export interface ViewSnapshot {
  readonly id: string;
  readonly hash: string;
  readonly type: 'modal' | 'home';
  readonly title: string;
  readonly submit?: string | undefined;
  readonly close?: string | undefined;
  readonly blocks: readonly JsonObject[];
  /** Not displayed. Tests use it to identify the view. */
  readonly callback_id: string;
}

/** Slack's `view.state.values`: each element's state, keyed by block ID and then by action ID. */
export type StateValues = { readonly [block_id: string]: { readonly [action_id: string]: JsonObject } };

export type ActionContainer =
  | { readonly kind: 'message'; readonly channel: string; readonly ts: string }
  | { readonly kind: 'view'; readonly view_id: string };

export interface ClickRequest {
  readonly as: string;
  readonly container: ActionContainer;
  readonly block_id: string;
  readonly action_id: string;
  /** The element's state, such as `selected_option`. Absent for a button. */
  readonly state?: JsonObject | undefined;
  /** The user's current input in the whole view or message. */
  readonly values?: StateValues | undefined;
}

/** The immediate result of a user action: the ack latency, or an error such as `operation_timeout`. */
export interface UserActionResult {
  readonly ok: boolean;
  readonly ack_ms?: number;
  readonly error?: string;
}

export interface ViewSubmitResult extends UserActionResult {
  /** The field errors by block ID, as in `response_action: errors`. The modal stays open. */
  readonly errors?: { readonly [block_id: string]: string };
}

/** A change to what the workspace allows the app to do. Omitted fields keep their values. */
export interface AppAccessUpdate {
  /** `valid`, or the error that every call with this token fails with, such as `token_revoked`. */
  readonly bot_token?: string;
  readonly app_token?: string;
  /** Whether uploads are allowed. If not, they fail with `file_uploads_disabled`. */
  readonly uploads?: boolean;
  /** Whether the plan includes user groups. If not, reading one fails with `plan_upgrade_required`. */
  readonly usergroups?: boolean;
}

/**
 * A fault to inject into the next `times` calls (by default 1) of a Web API method.
 *
 * `fail` returns an error, which includes the call's arguments if `echo` is set. `delay` runs the call
 * late.
 */
export type SlackApiFault = { readonly method: string; readonly times?: number | undefined } & (
  | { readonly kind: 'fail'; readonly error: string; readonly echo?: boolean }
  | { readonly kind: 'delay'; readonly ms: number }
);

export interface LoggedSlackCall {
  readonly at: number;
  readonly method: string;
  readonly ok: boolean;
  readonly error?: string;
  readonly messages?: readonly string[];
  readonly args: JsonObject;
}
