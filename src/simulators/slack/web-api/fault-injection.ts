import type { ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { SlackApiError } from '../errors.ts';
import { sendJson } from '../http/reply.ts';
import type { JsonObject } from '../shared/protocol.ts';
import type { Workspace } from '../workspace.ts';

export interface InterceptedCall {
  readonly workspace: Workspace;
  readonly response: ServerResponse;
  readonly method: string;
  readonly args: JsonObject;
}

/** Runs and logs a call, and returns the function that sends its response. */
type WebApiCallRunner = () => Promise<() => void> | (() => void);

/** Runs a call, unless an injected fault makes it fail. A `delay` fault postpones it. */
export async function runWithFaults(
  { workspace, response, method, args }: InterceptedCall,
  run: WebApiCallRunner,
): Promise<void> {
  const fault = workspace.faults.take(method);
  if (fault?.kind === 'fail') {
    const echo = { response_metadata: { messages: [`[ERROR] ${JSON.stringify(args)}`] } };
    const error = new SlackApiError(fault.error, fault.echo === true ? echo : {});
    workspace.log.add(method, args, error);
    return sendJson(response, error.toBody());
  }
  if (fault?.kind === 'delay') await sleep(fault.ms, undefined, { ref: false });
  const send = await run();
  send();
}
