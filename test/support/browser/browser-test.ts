import type { Browser } from 'playwright-core';
import { it } from 'vitest';
import { skipMissingProgram } from '../system/missing-program.ts';
import { launchBrowser } from './browser.ts';

/** A test with a browser of its own. Where none can start, it is skipped with the reason. */
export const test = it.extend<{ browser: Browser }>({
  browser: async ({ skip }, use) => {
    const browser = await launchBrowser().catch((error: Error) => {
      const [cause] = error.message.split('\n');
      return skipMissingProgram({ skip }, `No browser can start. Set CHROMIUM_PATH to a Chromium. ${cause}`);
    });
    await use(browser);
    await browser.close();
  },
});
