/** Draws the gallery's samples in the Slack simulator's UI, at the width of a phone and of a desktop. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { JsonObject } from '../../src/simulators/slack/shared/protocol.ts';
import { GALLERY } from '../gallery/index.ts';
import { toPayload } from '../gallery/sample.ts';
import { type SlackSimulatorHarness, startSlackHarness } from '../support/slack/simulator-harness.ts';

const WIDTHS = { phone: 390, desktop: 1_100 };
/** Tall enough that no sample scrolls. */
const HEIGHT = 5_000;
const USER = 'U0ADA';

/** A sample on the page. `close` is set if it would cover the next one. */
interface ShownSample {
  readonly selector: string;
  readonly close?: () => Promise<unknown>;
}

/**
 * Writes `<area>-<sample>.phone.png` and `<area>-<sample>.desktop.png` for the samples in the snapshot.
 *
 * @param filter Selects samples by the first part of these file names.
 */
export async function drawGallery(browser: Browser, directory: string, filter = /./): Promise<void> {
  await mkdir(directory, { recursive: true });
  const harness = await startSlackHarness({ pageDir: 'dist/page' });
  try {
    const page = await browser.newPage({ deviceScaleFactor: 2 });
    for (const [area, samples] of Object.entries(GALLERY)) {
      for (const sample of samples) {
        const name = (`${area} ${sample.name}`.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-');
        if (sample.isLimitsOnly || !filter.test(name)) continue;
        await page.clock.setFixedTime(sample.now ?? new Date());
        const { selector, close } = await showSample(harness, page, toPayload(sample));
        for (const [device, width] of Object.entries(WIDTHS)) {
          await page.setViewportSize({ width, height: HEIGHT });
          await page.locator(selector).screenshot({ path: join(directory, `${name}.${device}.png`) });
        }
        await close?.();
      }
    }
  } finally {
    await harness.stop();
  }
}

async function showSample(
  harness: SlackSimulatorHarness,
  page: Page,
  payload: JsonObject,
): Promise<ShownSample> {
  const { url, channel } = harness.slack;
  if (payload.type === 'home') {
    expectOk(await harness.call('views.publish', { user_id: USER, view: payload }));
    await page.goto(`${url}?as=${USER}&app=home`);
    return { selector: '.home .blocks' };
  }
  const channelUrl = `${url}?as=${USER}`;
  if (page.url() !== channelUrl) await page.goto(channelUrl);
  if (payload.type === 'modal') {
    expectOk(await harness.openModal(payload));
    const close = async () => {
      await page.keyboard.press('Escape');
      await page.locator('dialog[open]').waitFor({ state: 'hidden' });
    };
    return { selector: 'dialog[open]', close };
  }
  const { ts = '' } = expectOk(await harness.call('chat.postMessage', { channel, ...payload }));
  return { selector: `main [data-ts="${ts}"]` };
}

function expectOk(response: JsonObject): JsonObject {
  if (response.ok !== true) throw new Error(`The simulator responded ${JSON.stringify(response)}`);
  return response;
}
