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

const INTRO = `# Migration state machine

This page lists every transition that a migration can take. It is generated from \`src/domain/migration/state-machine.ts\`. The
[specification](specification.md) describes the same behavior from a user's point of view.

A migration consists of two operations: the source OCP moves the cluster out, and the target OCP takes it over. Each operation
starts a task in that OCP. A primary and its standbys form one migration.

Once a migration is approved and due, Moveout polls the OCPs. It evaluates the first table below and then the table for the
current state, and applies the first transition whose condition holds. If none holds, it waits. It logs each transition that it
applies, except those that only wait.

Two verbs in the tables have a specific meaning:

- "Rechecks" means that Moveout keeps polling for five minutes, or for two minutes while a cluster is unmanaged.
- "Stalls" means that Moveout reports the problem in Slack and keeps evaluating the tables.

Rejections are handled outside the tables. If an OCP rejects an operation, Moveout closes the operation, stalls and asks an
operator. If no cluster has moved out yet, it also retries every ten minutes for two hours, unless OCP rejected the cluster as its
metadata cluster, or rejected a database password.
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
