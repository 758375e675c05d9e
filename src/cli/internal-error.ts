/** Reports a bug in a terminal command. Node.js would print the line that threw, which is most of a minified bundle. */
import { ConfigError, fileContentSchema, listEnvSecrets, normalizeEnv } from '../config/env.ts';
import { createMasker } from '../lib/redaction.ts';
import { mapStack } from '../observability/source-maps.ts';
import { describeError, isSystemError, OperationalError } from '../ports/errors.ts';

/** Whether an error comes from the setup or the system, so that its message is all that the user needs. */
export function isExpectedError(error: unknown): error is Error {
  return error instanceof OperationalError || error instanceof ConfigError || isSystemError(error);
}

/** Formats the report, with source locations in its stack. The caller must mask it. */
export function formatInternalError(error: unknown): string {
  return `Moveout hit an internal error. Report it with this stack trace:\n${mapStack(describeError(error).stack)}`;
}

/** Prints the report, and exits with 2, because 1 would say that the command has finished and found a problem. */
export function exitWithInternalError(error: unknown): never {
  // The configuration is not loaded for its secrets, because that may be what has failed.
  const env = normalizeEnv();
  const fileKey = fileContentSchema.safeParse(env.MOVEOUT_KEY_FILE).data ?? '';
  const maskSecrets = createMasker([...listEnvSecrets(env), fileKey]);

  process.stderr.write(maskSecrets(`${formatInternalError(error)}\n`));
  process.exit(2);
}
