/** Approvers see what the requester saw. */
import { expect, it } from 'vitest';
import { parseView } from '../../../../src/simulators/slack/block-kit/block-parser.ts';
import { SlackApiError } from '../../../../src/simulators/slack/errors.ts';

import { type FormModel, toRequestPreview } from '../../../../src/slack/form/model.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import { buildModal, buildSections } from '../../../../src/slack/text/blocks.ts';
import { renderCard } from '../../../../src/slack/views/card/card.ts';
import { renderConfirmation } from '../../../../src/slack/views/modals/confirmation.ts';
import { formatDetails } from '../../../../src/slack/views/modals/details.ts';
import { buildClusterFacts, buildExampleHost } from '../../../support/domain/clusters.ts';
import { buildForm } from '../../../support/views/forms.ts';

const listWarnings = (content: unknown) => JSON.stringify(content).match(/⚠️[^"\\]+/g) ?? [];

function buildClusters(count: number, prefix: string) {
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

const plain = buildForm([[buildClusterFacts()]], 'sh');
const proxied = buildForm([[buildClusterFacts({ proxyClusters: ['odp'] })]], 'sh');
const emptyTarget = plain.takeoverRequirements && { ...plain.takeoverRequirements, isOcpEmpty: true };

// Each of these forms also warns about its new hosts.
it.each<[string, FormModel, number]>([
  ['a new target', { ...plain, takeoverRequirements: emptyTarget }, 2],
  ['an OBProxy that moves after its cluster', proxied, 1],
])('shows the requester and the approvers the same warnings about %s', (_, form, count) => {
  const view = toRequestPreview(form);
  const warnings = listWarnings(renderForm(form).view);
  expect(warnings).toHaveLength(count);
  for (const content of [renderCard(view), renderConfirmation('approve', view), formatDetails(view)])
    expect(listWarnings(content)).toEqual(warnings);
});

it('lists the clusters before the hosts, and counts the hidden standbys', () => {
  const clusters = buildClusters(39, 'shop');
  const migrations = [...clusters.slice(0, -2).map((facts) => [facts]), clusters.slice(-2)];
  const { blocks } = renderCard(toRequestPreview(buildForm(migrations, 'sh')));
  expect(JSON.stringify(blocks).split('*Hosts:*')[0]).toContain('`shop7`, and 31 more');
});

it('lists 50 clusters with long Chinese names in Details, in order, with their hosts and backups', () => {
  const clusters = buildClusters(50, '集群'.repeat(30));
  const view = toRequestPreview(
    buildForm(
      clusters.map((facts) => [facts]),
      'sh',
    ),
  );
  // This is the block limit of a modal with only text.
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
