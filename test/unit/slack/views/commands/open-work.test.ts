/** The entries that App Home and `/moveout status` show for open requests and follow-ups. */

import { describe, expect, it } from 'vitest';
import { collectOpenWork } from '../../../../../src/slack/views/commands/open-work.ts';
import { formatListEntry } from '../../../../../src/slack/views/commands/request-list.ts';
import { buildRequest } from '../../../../support/domain/request-builder.ts';
import { THREE_MIGRATIONS } from '../../../../support/domain/requests.ts';
import { buildExample, type ExampleName, listExamples } from '../../../../support/views/example-requests.ts';

describe('what needs attention', () => {
  it('is ordered by urgency: stalls, follow-ups that alert, OBProxy move-outs, approvals and pauses', () => {
    const states: ExampleName[] = [
      'problem-task-failed',
      'follow-up-backups-off',
      'obproxy-wait',
      'awaiting-approval',
      'pause-operator',
    ];
    const requests = states.map((state) => ({ ...buildExample(state).view, cardLink: state }));

    const { attention } = collectOpenWork(requests.toReversed());

    expect(attention.map(({ request }) => request?.cardLink)).toEqual(states);
  });

  it('gives no orders about an OBProxy without pointing to the steps, and neither does a list of requests', () => {
    const examples = listExamples(['single']).filter(({ view }) => view.status.proxies.length > 0);
    expect(examples).not.toEqual([]);

    for (const { title, view } of examples) {
      expect(JSON.stringify([collectOpenWork([view]), formatListEntry(view)]), title).not.toMatch(
        /(Move|Take over|Leave|Look up|restart) OBProx|[Ff]inish moving (?![^"·]* with the steps)/,
      );
    }
  });

  it('names a blocked cluster while the rest of its request is running', () => {
    // `payments` is blocked, and the headline is about `orders`, which is moving out.
    const { attention } = collectOpenWork([buildExample('running-with-blocked').view]);

    expect(attention.map(({ details }) => details)).toEqual([
      expect.arrayContaining([expect.stringContaining('payments')]),
    ]);
  });

  it.each([{ target: 'sh' }, { target: undefined }])(
    'is nothing while a request with target $target runs as planned',
    ({ target }) => {
      const { request, status } = buildRequest({ ...THREE_MIGRATIONS, target })
        .approve()
        .migrate();

      const { attention, followUps } = collectOpenWork([
        { ...buildExample('running').view, spec: request.spec, status },
      ]);

      expect(attention).toEqual([]);
      expect(followUps.map(({ line, details }) => [line, details]).join()).not.toMatch(/⚠️|credentials/);
    },
  );
});

describe("the button of a request's entry", () => {
  it.each<{ title: string; example: ExampleName; actionIds: string[] }>([
    {
      title: 'is the recommended action of a stall, such as Retry Backups',
      example: 'problem-backups-failed',
      actionIds: ['card.retry-backups'],
    },
    {
      title: 'is Close Follow-Ups for a routine credential import',
      example: 'follow-up-credential-import',
      actionIds: ['card.close-follow-ups'],
    },
    {
      title: 'is absent before the approval, which happens only on the card',
      example: 'awaiting-approval',
      actionIds: [],
    },
    {
      title:
        'is absent for two blocked migrations, because Retry would act on one that the headline does not name',
      example: 'two-blocked',
      actionIds: [],
    },
    {
      title: 'is absent if two OCPs manage a cluster, which must be fixed in a console',
      example: 'follow-up-managed-twice',
      actionIds: [],
    },
  ])('$title', ({ example, actionIds }) => {
    const { attention, followUps } = collectOpenWork([buildExample(example).view]);

    expect([...attention, ...followUps].flatMap(({ button }) => button?.action_id ?? [])).toEqual(actionIds);
  });
});
