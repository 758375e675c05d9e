import * as z from 'zod';
import type { Json, JsonObject } from '../shared/protocol.ts';
import type { Workspace } from '../workspace.ts';

/** An invalid control API request, with the HTTP status and message to respond with. */
export class ControlApiError {
  readonly message: string;
  readonly status: number;

  constructor(message: string, status = 400) {
    this.message = message;
    this.status = status;
  }
}

type ControlResponse = object | ControlApiError;

/** Handles a POST request from the UI or from a test. */
export type ControlHandler = (workspace: Workspace, body: Json) => Promise<ControlResponse> | ControlResponse;

/** Creates a handler that validates the request body against a schema before it runs. */
export function defineHandler<Body>(
  schema: z.ZodType<Body>,
  run: (workspace: Workspace, body: Body) => Promise<ControlResponse> | ControlResponse,
): ControlHandler {
  return (workspace, body) => {
    const parsed = schema.safeParse(body);
    if (parsed.success) return run(workspace, parsed.data);
    return new ControlApiError(`Invalid request body. ${z.prettifyError(parsed.error)}`);
  };
}

const jsonSchema: z.ZodType<Json> = z.lazy(() =>
  z.union([
    z.string(),
    z.number(),
    z.boolean(),
    z.null(),
    z.array(jsonSchema),
    z.record(z.string(), jsonSchema),
  ]),
);

export const idSchema = z.string().min(1).max(300);
export const jsonObjectSchema: z.ZodType<JsonObject> = z.record(z.string(), jsonSchema);
