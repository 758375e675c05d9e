/** What some tests need from the operating system, and not every system has. */
import type { TestContext } from 'vitest';

const IS_LINUX = process.platform === 'linux';
const IS_POSIX = process.platform !== 'win32';

const SYSTEM_FEATURES = {
  '/proc': IS_LINUX,
  flock: IS_LINUX,
  'GNU coreutils': IS_LINUX,
  "util-linux's script": IS_LINUX,
  'directory flushes': IS_POSIX,
  'executable scripts': IS_POSIX,
  'immediate deletion of open files': IS_POSIX,
  'non-blocking pipes': IS_POSIX,
  'file modes': IS_POSIX,
  // On Windows, a signal from another process can only kill.
  signals: IS_POSIX,
};

/** Skips the rest of a test if this system lacks a feature. The reason appears in the run's summary. */
export function skipWithout(context: Pick<TestContext, 'skip'>, feature: keyof typeof SYSTEM_FEATURES): void {
  context.skip(!SYSTEM_FEATURES[feature], `It needs ${feature}, which ${process.platform} does not have.`);
}
