import type { UserActionResult } from '../shared/protocol.ts';

const UNREACHABLE_MESSAGE = 'The Slack simulator is not responding. Is it still running?';

const ERROR_MESSAGES: Readonly<Record<string, string>> = {
  operation_timeout: 'The bot did not respond in time.',
  dispatch_failed: 'The bot is not connected.',
  invalid_command: 'That is not a valid command.',
  not_in_channel: 'You are not a member of this channel.',
  is_archived: 'This channel is archived.',
};

/**
 * Sends a GET request to the control API.
 *
 * @throws If the simulator is unreachable or rejects the request. The message can be shown to the user.
 */
export async function fetchControlApi<ResponseBody>(
  path: string,
  query: Readonly<Record<string, string | undefined>>,
): Promise<ResponseBody> {
  const params = Object.entries(query).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const response = await fetch(`/local/${path}?${new URLSearchParams(params)}`).catch(() => undefined);
  if (!response) throw new Error(UNREACHABLE_MESSAGE);
  const body: ResponseBody & { error?: string } = await response.json();
  if (!response.ok) throw new Error(body.error);
  return body;
}

/** Sends a user action to the control API. Never throws: a failure has a readable message in `error`. */
export async function postAction<Result extends UserActionResult>(
  path: string,
  body: object,
): Promise<Result | UserActionResult> {
  try {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`/local/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
    const result: Result = await response.json();
    if (result.ok) return result;
    const { error = 'That did not work.' } = result;
    return { ok: false, error: ERROR_MESSAGES[error] ?? error };
  } catch {
    return { ok: false, error: UNREACHABLE_MESSAGE };
  }
}
