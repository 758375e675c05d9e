import { expect, it } from 'vitest';
import {
  applyViewState,
  parseFormSecrets,
  validateFields,
} from '../../../../../src/slack/form/fields/fields.ts';
import { renderRecoveryFields } from '../../../../../src/slack/form/fields/takeover.ts';
import { getDefaultTargetOcp } from '../../../../../src/slack/form/fields/target-ocp.ts';
import { isHostRetained } from '../../../../../src/slack/form/model.ts';
import { buildClusterFacts, buildExampleHost } from '../../../../support/domain/clusters.ts';
import { buildForm, buildFormOffering, buildHosts, CHOICES, enter } from '../../../../support/views/forms.ts';

const form = buildFormOffering({ credentials: CHOICES, types: CHOICES });
const VALID_INPUTS = {
  target: 'bj',
  'root@sys shared': ' root-secret',
  'no-proxy': '',
  'proxyro@sys shared': 'proxy-secret',
  credential: '1',
  'host-type': '2',
  hosts: '10.0.0.1 10.0.0.2 10.0.0.3',
  key: 'Abcdefghijk1',
  reason: ' Abcdefghijk root-secre ',
  start: 'off-peak',
  phrase: 'Move Out ',
};

function submit(changes = {}, shown = form) {
  const state = enter({ ...VALID_INPUTS, ...changes });
  const submitted = applyViewState(shown, state);
  const rejected = Object.keys(validateFields(state, submitted)).join();
  return { rejected, values: submitted.values, secrets: parseFormSecrets(state, submitted) };
}

it('parses a valid form, and trims the reason but no secret', () => {
  expect(submit({ canary: 'yes' })).toEqual({
    rejected: '',
    values: {
      target: 'bj',
      clustersWithoutProxyro: [],
      retainedHosts: [],
      offlineHostsToDelete: [],
      reason: 'Abcdefghijk root-secre',
      start: { kind: 'off-peak' },
      pauseAfterFirst: true,
    },
    secrets: {
      key: 'Abcdefghijk1',
      'root@sys': { 'orders:1002': ' root-secret' },
      'proxyro@sys': { 'orders:1002': 'proxy-secret' },
      hosts: { bj: { credentialId: 1, hostTypeId: 2 } },
    },
  });
});

it.each([
  ['target', 'hz'],
  ['root@sys shared', ''],
  ['credential', '3'],
  ['host-type', '3'],
  ['hosts', '10.0.0.1 10.0.0.3'],
  ['key', 'Abcdefghij1'],
  ['key', 'Abcdefghijk1 '],
  ['reason', ' \t'],
  ['reason', 'key=Abcdefghijk1, thanks'],
  ['reason', ' root-secret'],
  ['reason', 'Log in with proxy-secret.'],
  ['phrase', 'move outside'],
])('rejects the field %s with %j', (id, text) => {
  expect(submit({ [id]: text }).rejected).toBe(id);
});

it('accepts an empty proxyro password only with the confirmation that no OBProxy uses the cluster', () => {
  expect(submit({ 'proxyro@sys shared': '' }).rejected).toBe('no-proxy');
  expect(submit({ 'proxyro@sys shared': '', 'no-proxy': 'yes' })).toMatchObject({
    rejected: '',
    values: { clustersWithoutProxyro: ['orders:1002'] },
  });
});

it('takes a positive whole number as an unlisted credential, and the only host type without asking', () => {
  const unlisted = buildFormOffering({ credentials: [], types: CHOICES.slice(0, 1) });
  expect(submit({ credential: '7' }, unlisted).secrets.hosts).toEqual({
    bj: { credentialId: 7, hostTypeId: 1 },
  });
  for (const credential of ['0', '1.5', '7x'])
    expect(submit({ credential }, unlisted).rejected).toBe('credential');
});

it('keeps a prefilled target only while it is offered, and never substitutes the only other one', () => {
  expect(['sh', '-', 'bj'].map((target) => getDefaultTargetOcp(['sh'], target))).toEqual([
    'sh',
    '-',
    undefined,
  ]);
});

it('asks the default approvers only if no one is selected', () => {
  const withGroup = { ...form, approverGroups: ['S0DBA'] };
  expect(submit({ approvers: 'U1' }, withGroup).values.approvers).toEqual(['U1']);
});

it.each([
  [10, 9],
  [11, 1],
])('with one of %i deletable hosts selected, retains %i', (count, retainedCount) => {
  const hosts = [...buildHosts(count), buildExampleHost(99, [{ type: 'OB_PROXY', name: 'odp' }])];
  const { values } = submit({ hosts: '10.0.0.1 10.0.0.99' }, buildForm([[buildClusterFacts({ hosts })]]));
  expect(values.retainedHosts).toHaveLength(retainedCount);
});

it('prefills a typed credential', () => {
  const { takeoverRequirements: offer } = buildFormOffering({ credentials: [], types: [] });
  const blocks = renderRecoveryFields(offer && { ...offer, chosenHostSettings: { credentialId: 7 } });
  expect(JSON.stringify(blocks)).toContain('"initial_value":"7"');
});

it.each([
  { choice: 'selected', selected: '10.0.0.1 10.0.0.2', isRetained: false },
  { choice: 'not selected', selected: '10.0.0.1', isRetained: true },
])('deletes an offline host only on request (it is $choice)', ({ selected, isRetained }) => {
  const offline = { ...buildExampleHost(2), status: 'OFFLINE' };
  const shown = buildForm([[buildClusterFacts({ hosts: [buildExampleHost(1), offline] })]], 'sh');

  const { values } = submit({ hosts: selected }, shown);

  expect(isHostRetained({ ...shown, values }, offline)).toBe(isRetained);
});
