/** Slack may submit a choice that the form no longer offers. */
import { describe, expect, it } from 'vitest';
import { applyViewState, validateFields } from '../../../../src/slack/form/fields/fields.ts';
import { getDefaultTargetOcp } from '../../../../src/slack/form/fields/target-ocp.ts';
import { type FormModel, MANUAL_TAKEOVER, toRequestSpec } from '../../../../src/slack/form/model.ts';
import { renderForm } from '../../../../src/slack/form/view.ts';
import type { ViewState } from '../../../../src/slack/modals/view-state.ts';
import { buildClusterFacts, buildExampleHost } from '../../../fixtures/clusters.ts';
import { buildForm } from '../../../fixtures/forms.ts';
import { FIELDS } from '../../../support/slack/ids.ts';

const resources = [1, 2].map((id) => ({ id, name: `resource ${id}` }));

function buildFormFor(target: string, values?: FormModel['values']): FormModel {
  const form = buildForm([[buildClusterFacts({ name: 'campaigns' })]], target);
  const requirements = form.takeoverRequirements ?? expect.unreachable();
  const hostOptions = { credentials: resources, types: resources };
  return {
    ...form,
    values: values ?? form.values,
    targetOcpNames: ['sh', 'bj'],
    takeoverRequirements: { ...requirements, hostOptions },
  };
}

function select(choices: Readonly<Record<string, string>>): ViewState {
  const toState = (value: string) => ({
    type: 'static_select',
    selected_option: { text: { type: 'plain_text', text: value } as const, value },
  });
  return Object.fromEntries(Object.entries(choices).map(([id, value]) => [id, { [id]: toState(value) }]));
}

const VALID_CHOICES = { [FIELDS.target]: 'sh', [FIELDS.credential]: '1', [FIELDS.hostType]: '2' };

function listRejectedChoices(state: ViewState, form: FormModel): string[] {
  return Object.keys(validateFields(state, applyViewState(form, state))).filter((id) => id in VALID_CHOICES);
}

it('accepts the choices that are offered', () => {
  expect(listRejectedChoices(select(VALID_CHOICES), buildFormFor('sh'))).toEqual([]);
});

it.each([FIELDS.credential, FIELDS.hostType])('rejects a %s that the target does not offer', (id) => {
  expect(listRejectedChoices(select({ ...VALID_CHOICES, [id]: '3' }), buildFormFor('sh'))).toEqual([id]);
});

it('rejects a target that is not offered', () => {
  const state = select({ ...VALID_CHOICES, [FIELDS.target]: 'hz' });
  expect(listRejectedChoices(state, buildFormFor('sh'))).toContain(FIELDS.target);
});

it("rejects the previous target's choices if they are submitted before Slack shows the new fields", () => {
  const state = select({ ...VALID_CHOICES, [FIELDS.target]: 'bj' });
  const { values } = applyViewState(buildFormFor('sh'), state);
  expect(listRejectedChoices(state, buildFormFor('bj', values))).toEqual([
    FIELDS.credential,
    FIELDS.hostType,
  ]);
});

it('keeps a prefilled target only while it is offered, and never substitutes the only other one', () => {
  const prefilled = [undefined, 'sh', MANUAL_TAKEOVER, 'bj'];
  expect(prefilled.map((target) => getDefaultTargetOcp(['sh'], target))).toEqual([
    'sh',
    'sh',
    MANUAL_TAKEOVER,
    undefined,
  ]);
});

describe('hosts to keep', () => {
  const hosts = Array.from({ length: 11 }, (_, index) => buildExampleHost(index + 1));
  const form = buildForm([[buildClusterFacts({ hosts })]]);
  const offered = buildExampleHost(1).address;
  const retainedHosts = [offered, buildExampleHost(12).address];

  it('preselects only those that are still offered', () => {
    const { blocks } = renderForm({ ...form, values: { ...form.values, retainedHosts } }).view;
    expect(blocks.find(({ block_id }) => block_id === FIELDS.hosts)).toMatchObject({
      element: { initial_options: [{ value: offered }] },
    });
  });

  it('ignores a submitted one that is no longer offered', () => {
    const options = retainedHosts.map((value) => ({
      text: { type: 'plain_text', text: value } as const,
      value,
    }));
    const submitted = applyViewState(form, {
      [FIELDS.hosts]: { 'retained-hosts': { type: 'multi_static_select', selected_options: options } },
    });
    expect(submitted.values.retainedHosts).toEqual([offered]);
    expect(toRequestSpec(submitted).migrations).toMatchObject([[{ retainedHosts: [{ address: offered }] }]]);
  });
});
