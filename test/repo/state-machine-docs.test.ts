/** Generates docs/state-machine.md. Update it with `npx vitest run state-machine-docs -u`. */
import { expect, it } from 'vitest';
import { TRANSITIONS } from '../../src/domain/migration/state-machine.ts';

const SECTION_TITLES = {
  any: 'In every state',
  sent: 'An operation was sent, and its response is missing',
  task: 'An operation has an OCP task',
  succeeded: 'An operation has succeeded and awaits confirmation',
  none: 'No operation is open',
};

const INTRO = `# The migration state machine

A migration consists of two operations: the source OCP moves the cluster out, and the target OCP takes it over. Each operation starts a task
in that OCP. A primary and its standbys form one migration.

Once a migration is approved and due, Moveout polls the OCPs. It evaluates the first table below, then the table for the current state, and
applies the first transition whose condition holds. If none holds, it waits. If an OCP rejects an operation, Moveout closes the operation,
stalls and asks an operator. If no cluster has moved out yet, it also retries automatically for two hours.

- **Rechecks**: Moveout keeps polling for five minutes, or for two minutes while a cluster is unmanaged.
- **Stalls**: Moveout reports the problem in Slack and keeps evaluating the tables.

This page is generated from \`src/domain/migration/state-machine.ts\`. Moveout logs each transition that it applies, except those that wait.
`;

it('docs/state-machine.md lists every transition', async () => {
  const sections = Object.entries(SECTION_TITLES).map(([state, title]) => {
    const rows = TRANSITIONS.filter(([operationState]) => operationState === state).map(
      ([, condition, , { description }]) => `| ${condition} | ${description} |`,
    );
    return [`## ${title}`, '', '| When | Moveout |', '| --- | --- |', ...rows, ''].join('\n');
  });
  await expect([INTRO, ...sections].join('\n')).toMatchFileSnapshot('../../docs/state-machine.md');
});
