/** Helpers for tests of the demo's page. */
import type { Browser, Locator, Page } from 'playwright-core';
import { onTestFinished } from 'vitest';

export const VIEWPORTS = {
  desktop: { width: 1_400, height: 800 },
  laptop: { width: 1_100, height: 640 },
  phone: { width: 390, height: 800 },
} as const;

/** Opens the page once its OCP panel has loaded. The test fails if the page throws. */
export async function openDemoPage(
  browser: Browser,
  url: string,
  device: keyof typeof VIEWPORTS,
): Promise<Page> {
  const page = await browser.newPage({ viewport: VIEWPORTS[device] });
  page.setDefaultTimeout(60_000);
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  onTestFinished(async () => {
    await page.close();
    if (errors.length > 0) throw errors[0];
  });
  await page.goto(url);
  await locatePanel(page).waitFor();
  return page;
}

export function locatePanel(page: Page): Locator {
  return page.getByRole('region', { name: 'Simulated OCPs' });
}

/** Locates the row of a cluster or OBProxy in a group of the panel, such as `OCP hz` or `Unmanaged`. */
export function locateCluster(page: Page, group: string, key: string): Locator {
  return locatePanel(page).getByRole('region', { name: group, exact: true }).locator(`li[data-id="${key}"]`);
}

/** Whether an element can be seen without scrolling: nothing clips or covers its center. */
export async function isInView(locator: Locator): Promise<boolean> {
  return locator.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(element.ownerDocument.elementFromPoint(x + width / 2, y + height / 2));
  });
}

export function hasFocus(locator: Locator): Promise<boolean> {
  return locator.evaluate((element) => element === element.ownerDocument.activeElement);
}

/** Presses Tab until an element has the focus. Throws if the keyboard cannot reach it. */
export async function tabTo(locator: Locator): Promise<void> {
  for (let presses = 0; presses < 80; presses += 1) {
    if (await hasFocus(locator)) return;
    await locator.page().keyboard.press('Tab');
  }
  throw new Error(`The Tab key does not reach ${locator}.`);
}
