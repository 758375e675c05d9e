/** docs/state-machine.md is the table of the program, printed. `npx vitest run -u state-machine` prints it again. */
import { expect, it } from 'vitest';
import { TRANSITIONS } from '../../src/domain/migration/state-machine.ts';

const CALLS = {
  any: 'Always first',
  sent: 'A call is open, and its answer is missing',
  task: 'A call is open, and Moveout follows its task',
  succeeded: 'A call is open, and Moveout has noted its success',
  none: 'No call is open',
};

const INTRO = `# How it moves

A move is two calls: the old OCP moves the cluster out, then the new OCP takes it over. Each call starts a task in that OCP. A primary and
its standbys move together: "all" and "one" mean these clusters.

Once a move is approved and its time has come, Moveout asks the OCPs again and again what they have. It reads the first table, then the one
whose heading fits, and does what the first true row says. If none is true, it waits. If an OCP refuses a call, Moveout closes the call, stops,
and asks a person. If no cluster has left yet, it also tries again by itself for two hours.

- **Looks again**: for five minutes, or two minutes while a cluster is in no OCP.
- **Stops**: it tells people in Slack, and goes on reading the tables.

This page is printed from \`src/domain/migration/state-machine.ts\`. When Moveout does something, the log names the row under \`next step\`.
`;

it('docs/state-machine.md has every row of the table', async () => {
  const parts = Object.entries(CALLS).map(([call, title]) => {
    const rows = TRANSITIONS.filter(([of]) => of === call).map(
      ([, sees, , { says }]) => `| ${sees} | ${says} |`,
    );
    return [`## ${title}`, '', '| Moveout sees | and then it |', '| --- | --- |', ...rows, ''].join('\n');
  });
  await expect([INTRO, ...parts].join('\n')).toMatchFileSnapshot('../../docs/state-machine.md');
});
