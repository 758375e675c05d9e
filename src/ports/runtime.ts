import type { ClusterSpec } from '../domain/request/events.ts';

export interface Clock {
  now(): Date;
}

/** The fields of a log line. Never include a payload or a view. */
export type LogFields = Readonly<Record<string, string | number | boolean | undefined>>;

/** Writes structured log lines, with secrets masked. */
export type Logger = Readonly<
  Record<'debug' | 'info' | 'warn' | 'error', (message: string, fields?: LogFields) => void>
>;

/** Gives a password that nobody types. `isAhead`: the next call for it gets the same answer. Throws {@link Blocked} with a sentence that holds nothing of what the program wrote. */
export type PasswordProvider = (
  ocp: string,
  cluster: Pick<ClusterSpec, 'name' | 'obClusterId'>,
  user: 'root@sys' | 'proxyro@sys',
  isAhead?: boolean,
) => Promise<string>;

/** Causes passes over a request; waking it during a pass causes one more. */
export interface SchedulerPort {
  enqueue(id: string): void;
  enqueuePublish(id: string): void;
}
