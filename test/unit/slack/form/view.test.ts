import { expect, it } from 'vitest';
import { renderFilledPicker } from '../../../../src/slack/form/cluster-picker.ts';
import { buildClusterFacts } from '../../../fixtures/clusters.ts';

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
