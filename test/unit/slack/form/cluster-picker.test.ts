import { expect, it } from 'vitest';
import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import {
  parseFilledPicker,
  parsePickedClusters,
  renderFilledPicker,
} from '../../../../src/slack/form/cluster-picker.ts';
import { ORDERS_CLUSTER } from '../../../support/domain/clusters.ts';
import { enter } from '../../../support/views/forms.ts';

// The preselected names run from c970 to c1019, so their natural order is not alphabetical.
const migrations = Array.from({ length: 400 }, (_, id) => [{ ...ORDERS_CLUSTER, name: `c${id + 620}` }]);
const keys = migrations.flat().map(getClusterKey);
const preselection = {
  ocp: 'hz',
  batch: migrations.slice(350),
  omitted: migrations.slice(0, 350).map((migration) => ({ migration, reason: 'over-limit' as const })),
  resources: { hosts: [], proxies: [], arbitration: [] },
};

it('puts the preselected clusters in the first option group, even if they sort last and not all fit', () => {
  const options = keys.slice(350).map((value) => ({ value }));
  expect(renderFilledPicker(preselection).view.blocks.at(-2)).toMatchObject({
    element: { initial_options: options, option_groups: [{ options }, {}, {}, {}] },
  });
});

it.each([
  [0, 'errors'],
  [1, 'clusters'],
  [50, 'clusters'],
  [51, 'errors'],
])('parses an edited list of %i clusters to %s', (count, result) => {
  expect(
    parseFilledPicker(enter({ 'form.selection': keys.slice(0, count).join(' ') }), preselection),
  ).toHaveProperty(result);
});

it('accepts clusters of one OCP, in the order of selection', () => {
  const pick = (ocp: string) =>
    parsePickedClusters(
      enter({ 'form.pick': `{"ocp":"sh","clusters":["b:1"]} {"ocp":"${ocp}","clusters":["a:1"]}` }),
    );
  expect(pick('sh')).toEqual({ ocp: 'sh', clusters: ['b:1', 'a:1'], withStandbys: true });
  expect(pick('hz')).toHaveProperty('errors');
});
