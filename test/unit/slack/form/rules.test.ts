/** The form's rules, on both sides of each limit. The numbers repeat the specification on purpose. */

import { describe, expect, it } from 'vitest';
import { getClusterKey } from '../../../../src/domain/cluster/cluster.ts';
import { selectFirstBatch } from '../../../../src/domain/cluster/selection.ts';
import { parseFilledPicker, parsePickedClusters } from '../../../../src/slack/form/cluster-picker.ts';
import { applyViewState, validateFields } from '../../../../src/slack/form/fields/fields.ts';
import { renderHostsField } from '../../../../src/slack/form/fields/hosts.ts';
import {
  encodeSelection,
  type FormModel,
  hasCanary,
  MANUAL_TAKEOVER,
  toFormValues,
  toRequestSpec,
} from '../../../../src/slack/form/model.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import type { ViewState } from '../../../../src/slack/modals/view-state.ts';
import { buildClusterFacts, buildExampleHost } from '../../../fixtures/clusters.ts';
import { buildForm } from '../../../fixtures/forms.ts';
import { FIELDS } from '../../../support/slack/ids.ts';

const KEY = 'Correct-Horse-7';

function buildMigrations(count: number) {
  return Array.from({ length: count }, (_, index) => [buildClusterFacts({ id: index, name: `c${index}` })]);
}

function selectOptions(blockId: string, values: readonly string[]): ViewState {
  const options = values.map((value) => ({ text: { type: 'plain_text', text: value } as const, value }));
  return { [blockId]: { [blockId]: { type: 'multi_static_select', selected_options: options } } };
}

describe('the text fields', () => {
  const base = buildForm(buildMigrations(1), 'sh');
  const form: FormModel = { ...base, values: { ...base.values, connectionMode: 'proxy' } };
  const validTexts = {
    [FIELDS.key]: KEY,
    [FIELDS.reason]: 'The source is retired',
    [FIELDS.phrase]: 'move out',
    'root@sys shared': 'root-secret',
    'proxyro@sys shared': 'proxy-secret',
  };

  function listRejectedTexts(changes: Readonly<Record<string, string>>): string[] {
    const entries = Object.entries({ ...validTexts, ...changes });
    const state = Object.fromEntries(
      entries.map(([id, value]) => [id, { [id]: { type: 'plain_text_input', value } }]),
    );
    return Object.keys(validateFields(state, applyViewState(form, state))).filter((id) => id in validTexts);
  }

  it.each([
    [FIELDS.phrase, 'Move Out '],
    [FIELDS.key, 'Abcdefghijk1'],
    [FIELDS.reason, 'x'],
    [FIELDS.reason, `${KEY.slice(0, -1)} root-secre proxy-secre`],
  ])('accept the field %s with %j', (id, text) => {
    expect(listRejectedTexts({ [id]: text })).toEqual([]);
  });

  it.each([
    ['proxyro@sys shared', ''],
    [FIELDS.phrase, 'move outside'],
    [FIELDS.key, 'Abcdefghij1'],
    [FIELDS.key, `${KEY} `],
    [FIELDS.reason, ''],
    [FIELDS.reason, ' \t'],
    [FIELDS.reason, KEY],
    [FIELDS.reason, `key=${KEY}, thanks`],
    [FIELDS.reason, 'Log in with root-secret.'],
    [FIELDS.reason, 'Log in with proxy-secret.'],
  ])('reject the field %s with %j', (id, text) => {
    expect(listRejectedTexts({ [id]: text })).toEqual([id]);
  });
});

describe('the hosts field', () => {
  function buildFormWithHosts(count: number, target?: string): FormModel {
    const hosts = Array.from({ length: count }, (_, index) => buildExampleHost(index + 1));
    return buildForm([[buildClusterFacts({ hosts })]], target);
  }

  it.each([
    [10, 'sh', 'checkboxes'],
    [11, 'sh', undefined],
    [10, undefined, 'checkboxes'],
    [11, undefined, 'multi_static_select'],
  ])('names all of %i hosts with the target %s, and its input is %s', (count, target, inputType) => {
    const blocks = renderHostsField(buildFormWithHosts(count, target));
    expect(blocks.find((block) => block.type === 'input')?.element.type).toBe(inputType);
    expect(new Set(JSON.stringify(blocks).match(/orders-\d+/g)).size).toBe(count);
  });

  it.each([
    [10, 9],
    [11, 1],
  ])('with one of %i hosts selected, retains %i', (count, retainedCount) => {
    const state = selectOptions(FIELDS.hosts, [buildExampleHost(1).address]);
    expect(applyViewState(buildFormWithHosts(count), state).values.retainedHosts).toHaveLength(retainedCount);
  });
});

it.each([
  [['hz', 'hz'], true],
  [['hz', 'sh'], false],
])('validates clusters that were picked from %j (valid: %s)', (ocps, isValid) => {
  const values = ocps.map((ocp, id) => encodeSelection({ ocp, clusters: [`orders:${id}`] }));
  expect('clusters' in parsePickedClusters(selectOptions(FIELDS.picker, values))).toBe(isValid);
});

it("prefills an earlier request's choices, except for a past start and hosts that a target needs deleted", () => {
  const host = buildExampleHost(1);
  const migrations = [[buildClusterFacts({ hosts: [host] })], [buildClusterFacts({ hosts: [] })]];
  const start = { kind: 'at', at: '2026-11-03T01:00:00Z' } as const;
  const values = { start, target: MANUAL_TAKEOVER, pauseAfterFirst: true, retainedHosts: [host.address] };
  const prefill = (day: string, target?: string) =>
    toFormValues(toRequestSpec(buildForm(migrations, target, { values })), new Date(day));
  expect(prefill('2026-11-03')).toMatchObject(values);
  expect(prefill('2026-11-04').start).toBeUndefined();
  expect(prefill('2026-11-03', 'sh').retainedHosts).toEqual([]);
});

describe('the number of clusters', () => {
  const buildClusters = (count: number) =>
    buildMigrations(count).flatMap((facts) => facts.map(({ cluster }) => cluster));

  it.each([
    [49, 49],
    [50, 50],
    [51, 50],
  ])('of %i eligible clusters, preselects %i', (count, preselectedCount) => {
    expect(selectFirstBatch(buildClusters(count).map((cluster) => [cluster]))).toHaveLength(preselectedCount);
  });

  it.each([
    [0, false],
    [1, true],
    [50, true],
    [51, false],
  ])('validates an edited list of %i clusters (valid: %s)', (count, isValid) => {
    const clusters = buildClusters(count);
    const result = parseFilledPicker(selectOptions(FIELDS.selection, clusters.map(getClusterKey)), {
      ocp: 'hz',
      batch: clusters.map((cluster) => [cluster]),
      omitted: [],
      resources: { hosts: [], proxies: [], arbitration: [] },
    });
    expect('clusters' in result).toBe(isValid);
  });

  it.each([
    [1, false, false],
    [2, true, false],
    [5, true, false],
    [6, true, true],
  ])('with %i clusters, decides on the canary (offered: %s, checked: %s)', (count, isOffered, isChecked) => {
    const form = buildForm(buildMigrations(count));
    expect(renderForm(form).view.blocks.some(({ block_id }) => block_id === FIELDS.canary)).toBe(isOffered);
    expect(hasCanary(form)).toBe(isChecked);
  });
});
