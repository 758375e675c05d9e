/** Approvers see what the requester saw. Each form migrates clusters to OCP sh, which does not have their hosts yet. */
import { describe, expect, it } from 'vitest';
import type { ClusterWarning } from '../../../../src/domain/cluster/warning.ts';
import { parseView } from '../../../../src/simulators/slack/block-kit/block-parser.ts';
import { SlackApiError } from '../../../../src/simulators/slack/errors.ts';
import type { FormModel } from '../../../../src/slack/form/model.ts';
import { toRequestPreview } from '../../../../src/slack/form/request-spec.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import { buildModal, buildSections } from '../../../../src/slack/text/blocks.ts';
import type { RequestView } from '../../../../src/slack/text/view-context.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { renderConfirmation } from '../../../../src/slack/views/modals/confirmation.ts';
import { formatDetails } from '../../../../src/slack/views/modals/details.ts';
import { buildClusterFacts, buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildExample } from '../../../support/views/example-requests.ts';
import { buildForm } from '../../../support/views/forms.ts';

const listWarnings = (content: unknown) => JSON.stringify(content).match(/⚠️[^"\\]+/g) ?? [];

/**
 * Builds clusters with nine hosts and one tenant's backup strategy each. Their names are `prefix` and a number from 0.
 */
function buildNineHostClusters(count: number, prefix: string) {
  return Array.from({ length: count }, (_, id) => {
    const hosts = Array.from({ length: 9 }, (_, index) => ({
      ...buildExampleHost(10 * id + index),
      name: `${prefix}-host-${id}-${index}`,
      services: [],
    }));
    const facts = {
      backupStrategies: [{ scope: `${prefix}_tenant${id}`, isKeyMissing: false }],
      tenantNames: ['ocp_monitor'],
    };
    return buildClusterFacts({ id, name: `${prefix}${id}`, hosts }, facts);
  });
}

describe('the warnings of the form', () => {
  const ordinary = buildForm([[buildClusterFacts()]], 'sh');
  const emptyTarget = ordinary.takeoverRequirements && { ...ordinary.takeoverRequirements, isOcpEmpty: true };

  it.each<{ situation: string; form: FormModel; topics: string[] }>([
    {
      situation: 'an empty target',
      form: { ...ordinary, takeoverRequirements: emptyTarget },
      topics: ['new installation'],
    },
    {
      // The source keeps serving the cluster's address, so the OBProxy itself needs no warning.
      situation: 'an OBProxy that moves after its cluster',
      form: buildForm([[buildClusterFacts({ proxyClusters: ['odp'] })]], 'sh'),
      topics: [],
    },
  ])('are the same on the card, in the Approve modal and in Details, for $situation', ({ form, topics }) => {
    const view = toRequestPreview(form);

    const warnings = listWarnings(renderForm(form).view);

    expect(warnings).toEqual(topics.map((topic) => expect.stringContaining(topic)));
    expect(listWarnings(renderCard(view))).toEqual(warnings);
    expect(listWarnings(renderConfirmation('approve', view))).toEqual(warnings);
    expect(listWarnings(formatDetails(view))).toEqual(warnings);
  });

  it('are none if the target manages other clusters, so the card says that the checks have passed', () => {
    expect(JSON.stringify(renderCard(toRequestPreview(ordinary)))).toContain('The checks have passed');
  });

  it.each<{ target: string; form: FormModel; isWarning: boolean; places: string[] }>([
    {
      target: 'is empty',
      form: { ...ordinary, takeoverRequirements: emptyTarget },
      isWarning: true,
      places: ['form', 'card', 'dialog', 'details'],
    },
    { target: 'manages clusters', form: ordinary, isWarning: false, places: ['form', 'dialog', 'details'] },
  ])(
    'leave the advice to add a spare host once in $places if the target $target',
    ({ form, isWarning, places }) => {
      const view = toRequestPreview(form);
      const contents = {
        form: renderForm(form).view,
        card: renderCard(view),
        dialog: renderConfirmation('approve', view),
        details: formatDetails(view),
      };

      const mentions = Object.entries(contents).flatMap(([place, content]) =>
        Array.from(JSON.stringify(content).matchAll(/spare host/g), () => place),
      );

      expect(mentions).toEqual(places);
      expect(listWarnings(contents).join().includes('spare host')).toBe(isWarning);
    },
  );
});

describe('a request whose 50 clusters have every kind of warning', () => {
  const { view } = buildExample('many-warnings-approval', 'large');
  const ADVICE_OF_EACH_KIND = [
    'Do not deploy another cluster',
    'not in this request',
    'leave it out',
    'is its metadata cluster',
    'or the move-out will fail',
    'if back online',
    'Start each stopped one',
    'move it out of that OCP first',
    'cannot read an earlier request',
    'Under Arbitration Service',
    'has a primary tenant',
    'Write down the strategy',
    'Have that key ready',
    'connect by service name',
    'cannot be fully checked',
    'needs an SSH credential',
    'Do not move the OBProxy out',
    'takeover must wait',
    'Back Up Now',
    'new installation',
  ];

  it.each([
    { place: 'card', render: renderCard },
    { place: 'Approve dialog', render: (request: RequestView) => renderConfirmation('approve', request) },
    {
      place: 'Details',
      render: (request: RequestView) => buildSections(formatDetails(request), { maxBlocks: 40 }),
    },
  ])('loses no kind of warning and no fact in its $place', ({ render }) => {
    const text = JSON.stringify(render(view));

    expect(ADVICE_OF_EACH_KIND.filter((advice) => !text.includes(advice))).toEqual([]);
    expect(text).not.toContain('… and');
  });
});

describe('a request with 50 offline hosts and two suspected metadata clusters', () => {
  const { spec } = buildExample('awaiting-approval', 'large').view;
  const migrations = spec.migrations.flat().map((cluster, index) => {
    const offline: ClusterWarning = {
      code: 'hosts-offline',
      ocp: 'hz',
      hosts: [`host-${index}`],
      canSkip: true,
    };
    const suspected = { code: 'suspected-metadata', ocp: 'hz', tenant: `meta_${index}` } as const;
    return [{ ...cluster, warnings: [offline, ...(index < 2 ? [suspected] : [])] }];
  });
  const { view } = buildExample('awaiting-approval', 'large', { migrations });

  it('has only the longer kind grouped on its card', () => {
    expect(listWarnings(renderCard(view))).toEqual([
      expect.stringMatching(/50 clusters.*Details/),
      expect.stringContaining('meta_0'),
      expect.stringContaining('meta_1'),
    ]);
  });

  it('names every host in the Approve dialog and in Details', () => {
    expect(JSON.stringify(renderConfirmation('approve', view)).match(/host-\d+/g)).toHaveLength(50);
    expect(
      formatDetails(view)
        .join()
        .match(/host-\d+/g),
    ).toHaveLength(50);
  });
});

describe('a large request', () => {
  it('has its first eight clusters on the card before the hosts, and the rest counted, including standbys', () => {
    // The last two of the 39 clusters are one migration.
    const clusters = buildNineHostClusters(39, 'shop');
    const migrations = [...clusters.slice(0, -2).map((facts) => [facts]), clusters.slice(-2)];

    const { blocks } = renderCard(toRequestPreview(buildForm(migrations, 'sh')));

    const [beforeHosts] = JSON.stringify(blocks).split('*Hosts:*');
    expect(beforeHosts).toContain(`\`shop7\`, and ${39 - 8} more`);
  });

  it('has all 50 clusters in Details, in order and with their hosts and backups, even with long Chinese names', () => {
    const clusters = buildNineHostClusters(50, '集群'.repeat(30));
    const view = toRequestPreview(
      buildForm(
        clusters.map((facts) => [facts]),
        'sh',
      ),
    );

    // This is the block limit of a modal with only text. `parseView` checks all of Slack's limits.
    const blocks = buildSections(formatDetails(view), { maxBlocks: 40 });
    const json = JSON.stringify(buildModal({ callbackId: 'details', blocks }));

    expect(parseView(JSON.parse(json), 'modal')).not.toBeInstanceOf(SlackApiError);
    expect(json).not.toMatch(/and \d+ more/);

    const positions = clusters
      .flatMap(({ cluster: { id, name, hosts } }) => [
        `${name}:1002`,
        ...hosts.map((host) => `${host.name}\` (${host.address})`),
        `_tenant${id}\``,
      ])
      .map((text) => json.indexOf(text));
    expect(positions).not.toContain(-1);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  });
});
