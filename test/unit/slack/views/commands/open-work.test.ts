import { expect, it } from 'vitest';
import { listMovedOutProxies } from '../../../../../src/domain/status/proxy-status.ts';
import { collectOpenWork, renderAttention } from '../../../../../src/slack/views/commands/open-work.ts';
import { buildExample, type ExampleName, listExamples } from '../../../../support/views/example-requests.ts';

it('puts stalls first, then paging follow-ups, OBProxy move-outs, approvals and pauses', () => {
  const states: ExampleName[] = [
    'problem-task-failed',
    'follow-up-backups-off',
    'follow-up-obproxy-requested',
    'awaiting-approval',
    'pause-operator',
  ];
  const requests = states.map((state) => ({ ...buildExample(state).view, cardLink: state }));

  const { attention } = collectOpenWork(requests.toReversed());
  expect(attention.map(({ request }) => request?.cardLink)).toEqual(states);
});

it.each<{ state: ExampleName; actionIds: string[] }>([
  { state: 'problem-backups-failed', actionIds: ['card.retry-backups'] },
  { state: 'follow-up-credential-import', actionIds: ['card.close-follow-ups'] },
  { state: 'awaiting-approval', actionIds: [] },
  { state: 'two-blocked', actionIds: [] },
  { state: 'follow-up-managed-twice', actionIds: [] },
])('offers $actionIds for a request in the state $state', ({ state, actionIds }) => {
  const { attention, followUps } = collectOpenWork([buildExample(state).view]);
  expect([...attention, ...followUps].flatMap(({ button }) => button?.action_id ?? [])).toEqual(actionIds);
});

it.each([0, 20])('warns against restarting an OBProxy that is out, behind %i stalls', (stallCount) => {
  const stalls = Array.from({ length: stallCount }, () => buildExample('problem-task-failed').view);
  const examples = listExamples(['single']).filter(({ view }) => listMovedOutProxies(view.status).length > 0);
  expect(examples).not.toEqual([]);

  for (const { title, view } of examples) {
    expect(JSON.stringify(renderAttention(collectOpenWork([...stalls, view]))), title).toContain(
      'Do not restart',
    );
  }
});

it('names a blocked cluster while the rest of its request is running', () => {
  const { attention } = collectOpenWork([buildExample('running-with-blocked').view]);
  expect(attention.map(({ details }) => details)).toEqual([[expect.stringContaining('payments')]]);
});
