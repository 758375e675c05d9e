/** Internal errors in the minified build, injected by preloading a script that breaks a built-in function. */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { submitMoveOutForm } from '../../support/app/app-harness.ts';
import { clickCardAction, waitForFinishedCard } from '../../support/slack/card-driver.ts';
import { UserDriver } from '../../support/slack/user-driver.ts';
import { reservePort } from '../../support/system/port-reservation.ts';
import { skipWithout } from '../../support/system/system-features.ts';
import { preload, startCommand } from './command.ts';

const UI_URL = /http:\/\/127\.0\.0\.1:\d+\//;

describe('the minified build', () => {
  it('logs a reconciler bug with its source line, alerts users, fails /healthz, and recovers', async (context) => {
    skipWithout(context, 'signals');

    // Every observation filters its reports, and only they have `presence`, so nothing but the reconciler breaks.
    // SIGUSR2 ends the bug.
    const script = `const { filter } = Array.prototype;
    Array.prototype.filter = function (...args) {
      if ('presence' in Object(this[0])) throw new TypeError('injected bug');
      return filter.apply(this, args);
    };
    process.on('SIGUSR2', () => (Array.prototype.filter = filter));`;
    const port = await reservePort();
    const child = await startCommand('start', {
      ...preload(script),
      MOVEOUT_METRICS_PORT: String(port),
      MOVEOUT_OCP_PACE_MS: '0',
    });
    const url = await child.waitForOutput(UI_URL);

    // The bug strikes as soon as an approved request is reconciled.
    const ada = new UserDriver(url, 'U0ADA');
    const card = await submitMoveOutForm(ada, 'payments');
    await clickCardAction(new UserDriver(url, 'U0GRACE'), card, 'approve');

    // The log has the error's message, and a path in the source instead of one in the bundle.
    await child.waitForOutput(/injected bug.*src\/domain\//s);

    await ada.waitForUpdate(card, /internal error/);
    const alert = await ada.waitForReply(card, /internal error/);
    expect(alert.text).toContain('<@U0ADA>');
    expect(JSON.stringify(await ada.fetchMessages())).not.toContain('injected');

    const health = await fetch(`http://127.0.0.1:${port}/healthz`);
    expect(health.status).toBe(503);
    expect(await health.json()).toHaveProperty(['faults', 'internal errors']);

    // Without the bug, the next retry completes the move-out. The backoff may delay it by 20 seconds.
    child.kill('SIGUSR2');
    await waitForFinishedCard(ada, card, { timeoutMs: 90_000 });
  });

  it('has source maps for the stack traces, which do not reveal the directory in which it was built', async () => {
    const maps = (await readdir('dist')).filter((name) => name.endsWith('.map'));

    expect(maps).not.toEqual([]);
    for (const name of maps) expect(await readFile(join('dist', name), 'utf8')).not.toContain(process.cwd());
  });
});
