/**
 * A bug in a command or modal is logged with its stack, and users see only that there was an internal
 * error.
 */

import { describe, expect, it } from 'vitest';
import { startApp } from '../support/app/test-app.ts';

describe('a TypeError while reading the clusters', () => {
  it.each([
    { place: 'the cluster list', command: '/moveout list' },
    { place: 'the status of an OCP', command: '/moveout status hz' },
    { place: 'doctor', command: '/moveout doctor' },
    { place: 'the form', command: '/moveout payments' },
  ])('is logged with its stack, and shown only as an internal error, in $place', async ({ command }) => {
    // Each of the four commands reads the cluster lists.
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

    await expect.poll(fetchVisibleContent).toContain('internal error');
    expect(await fetchVisibleContent()).not.toContain('injected');

    const lines = app.log().trim().split('\n');
    expect(lines.map((line) => JSON.parse(line))).toContainEqual(
      expect.objectContaining({ level: 'error', stack: expect.stringContaining('injected bug') }),
    );
  });
});
