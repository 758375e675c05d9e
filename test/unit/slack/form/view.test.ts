import { expect, it } from 'vitest';
import { renderFilledPicker } from '../../../../src/slack/form/cluster-picker.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import { formatOcpConstant } from '../../../../src/slack/messages/facts.ts';
import { formatExistingRequest } from '../../../../src/slack/views/form/notices.ts';
import { buildClusterFacts } from '../../../fixtures/clusters.ts';
import { buildForm, SKIPPED_SEARCH } from '../../../fixtures/forms.ts';
import { buildFixture } from '../../../gallery/requests.ts';

const form = buildForm([[buildClusterFacts({ name: 'campaigns' })]], 'sh', { excluded: [SKIPPED_SEARCH] });

it('names clusters as code, and lists the skipped ones with their reason above the fields', () => {
  const intro = JSON.stringify(renderForm(form).view.blocks[0]);
  expect(intro).toMatch(/`campaigns`.*`search` \(.+\)/);
  expect(intro).not.toMatch(/[^`](campaigns|search)/);
});

it('says when a cluster left, and who requested it', () => {
  const { view } = buildFixture('completed');
  const [cluster] = view.status.clusters;
  const text = formatExistingRequest(view, undefined, cluster?.key);
  expect(text).toContain(cluster?.endedAt?.slice(0, 16).replace('T', ' '));
  expect(text).toContain(`<@${view.spec.requester}>`);
});

it('does not call a cluster part of an open request once its migration has ended', () => {
  const { view } = buildFixture('rolled-back');
  const openView = { ...view, status: { ...view.status, endedAt: undefined } };
  expect(formatExistingRequest(openView, undefined, view.status.clusters[0]?.key)).not.toContain('already');
});

it('puts the preselected ones of 120 clusters in the first option group', () => {
  const migrations = Array.from({ length: 120 }, (_, id) => [buildClusterFacts({ name: `c${id}` }).cluster]);
  const { view } = renderFilledPicker({
    ocp: 'hz',
    batch: migrations.slice(70),
    omitted: migrations.slice(0, 70).map((migration) => ({ migration, reason: 'over-limit' })),
    resources: { hosts: [], proxies: [], arbitration: [] },
  });
  const options = migrations.map((_, id) => ({ value: `c${id}:1002` }));
  expect(view.blocks.find(({ type }) => type === 'input')).toMatchObject({
    element: {
      initial_options: options.slice(70),
      option_groups: [{ options: options.slice(70) }, { options: options.slice(0, 70) }],
    },
  });
});

it.each([
  ['TAKINGOVER', 'Taking over'],
  ['MOVINGOUT', 'Moving out'],
  ['MOVED_OUT', 'Moved out'],
  ['SWITCHOVER', 'Switchover'],
])('writes the status %s as "%s"', (status, expected) => {
  expect(formatOcpConstant(status)).toBe(expected);
});
