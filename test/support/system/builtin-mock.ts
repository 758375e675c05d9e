import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

/** Replaces a function of a built-in module, also for those who import it by name, until the test finishes. */
export function replaceBuiltin<T>(
  module: T,
  name: keyof T,
  replacement: (...args: never[]) => unknown,
): void {
  function assign(value: unknown) {
    Object.defineProperty(module, name, { value });
    syncBuiltinESMExports();
  }
  const original = module[name];
  onTestFinished(() => assign(original));
  assign(replacement);
}
