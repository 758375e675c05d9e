/**
 * A bug in a command or modal is logged with its stack, and users see only that there was an internal
 * error.
 */

import { expect, it } from 'vitest';
import { startApp } from '../support/app/test-app.ts';

it.each([
  ['a command', '/moveout list'],
  ['the status of an OCP', '/moveout status hz'],
  ['doctor', '/moveout doctor'],
  ['the form', '/moveout payments'],
])('reports a TypeError in %s as an internal error', async (_, command) => {
  const listClusters = () => Promise.reject(new TypeError('injected bug'));
  const app = await startApp({ wrapOcp: (ocp) => ({ ...ocp, listClusters }) });
  const { ada } = app;
  const fetchVisibleContent = async () =>
    JSON.stringify([
      await ada.fetchMessages(),
      await ada.fetchDirectMessages(),
      (await ada.fetchWorkspace()).views,
    ]);

  await ada.runCommand(command);
  await expect.poll(fetchVisibleContent, { timeout: 30_000 }).toContain('internal error');
  expect(await fetchVisibleContent()).not.toContain('injected');
  const lines = app.log().trim().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toContainEqual(
    expect.objectContaining({ level: 'error', stack: expect.stringContaining('injected bug') }),
  );
});
