/** Where and when the form lists what to prepare for a manual takeover. By default, it moves `orders:1002` out of hz. */
import { describe, expect, it } from 'vitest';
import { filterObjects } from '../../../../../src/simulators/slack/shared/json.ts';
import { listVisibleFields } from '../../../../../src/slack/form/fields/fields.ts';
import { PREPARATION_FIELD } from '../../../../../src/slack/form/fields/preparation.ts';
import type { FormModel } from '../../../../../src/slack/form/model.ts';
import { renderForm } from '../../../../../src/slack/form/view.ts';
import { buildClusterFacts } from '../../../../support/domain/clusters.ts';
import { flattenBlocks } from '../../../../support/slack/block-text.ts';
import { buildForm } from '../../../../support/views/forms.ts';

const ordinary = buildClusterFacts({ obVersion: '4.2.5.3' });
const old = buildClusterFacts({ id: 2, name: 'crm', obVersion: '3.2.4' });
const stopped = buildClusterFacts({ id: 3, name: 'archive', status: 'STOPPED' });
const standby = buildClusterFacts({ id: 4, obClusterId: 1003, type: 'STANDBY' });

const listFieldIds = (form: FormModel) => listVisibleFields(form).map(({ id }) => id);
const formatList = (migrations: FormModel['migrations']) =>
  JSON.stringify(PREPARATION_FIELD.render(buildForm(migrations)));

describe('the list of preparations', () => {
  it.each<{ title: string; source: FormModel['source']; nextId: string }>([
    { title: 'the export', source: { name: 'hz', needsManualExport: true }, nextId: 'exported' },
    { title: 'the key field', source: { name: 'hz' }, nextId: 'key' },
  ])('follows the hosts, and directly precedes $title', ({ source, nextId }) => {
    const ids = listFieldIds(buildForm([[ordinary]], undefined, { source }));

    const hostsIndex = ids.indexOf('hosts');
    expect(ids.slice(hostsIndex, hostsIndex + 3)).toEqual(['hosts', PREPARATION_FIELD.id, nextId]);
  });

  it('is absent with a target', () => {
    expect(listFieldIds(buildForm([[ordinary]], 'sh'))).not.toContain(PREPARATION_FIELD.id);
  });

  it('is one section that Slack does not fold', () => {
    expect(PREPARATION_FIELD.render(buildForm([[ordinary]]))).toMatchObject([{ expand: true }]);
  });

  it("leaves at most 45 words above the host checkboxes with one OCP, so that a phone's first screen has them", () => {
    const { view } = renderForm(buildForm([[ordinary]], undefined, { targetOcpNames: [] }));

    const [textAbove = ''] = flattenBlocks(filterObjects(JSON.parse(JSON.stringify(view.blocks)))).split(
      '[x]',
    );

    expect(textAbove.trim().split(/\s+/).length).toBeLessThanOrEqual(45);
  });

  it.each<{
    title: string;
    precaution: RegExp;
    withIt: FormModel['migrations'];
    withoutIt: FormModel['migrations'];
  }>([
    {
      title: 'calls the proxyro password random only if a cluster may run OceanBase 4.0 or later',
      precaution: /random/,
      withIt: [[old], [ordinary]],
      withoutIt: [[old]],
    },
    {
      title: 'says to start a cluster for the test only if one is stopped',
      precaution: /stopped/,
      withIt: [[ordinary], [stopped]],
      withoutIt: [[ordinary], [old]],
    },
    {
      title: 'says to change the password on the primary only if there is a standby',
      precaution: /its primary/,
      withIt: [[standby, ordinary]],
      withoutIt: [[ordinary], [old]],
    },
  ])('$title', ({ precaution, withIt, withoutIt }) => {
    expect(formatList(withIt)).toMatch(precaution);
    expect(formatList(withoutIt)).not.toMatch(precaution);
  });
});
