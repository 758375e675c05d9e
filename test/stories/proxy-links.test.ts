/** What follows from an OBProxy's links, also if they are unreadable or change after the submission. */

import { describe, expect, it } from 'vitest';
import { buildInventory } from '../support/ocp/large-inventory.ts';
import { FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import { patchRows, rejectCall, replaceRows, type Variation } from '../support/stories/ocp-variation.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';

function buildLinkedProxy(...clusterNames: string[]) {
  return {
    id: 1,
    name: 'odp',
    obproxies: [{ ip: '10.0.9.1', sqlPort: 2883, status: 'RUNNING' }],
    obLinks: clusterNames.map((clusterName) => ({ clusterName, obClusterId: 1 })),
  };
}

function linkProxyTo({ hz }: Trial, ...clusterNames: string[]) {
  return hz.updateState((state) => ({ ...state, proxyClusters: [buildLinkedProxy(...clusterNames)] }));
}

const getStallCause = ({ getRequest }: Trial) => getRequest().migrations[0]?.history.stall?.failure?.cause;

const inventory = {
  ...buildInventory(['shop', 'crm', 'wiki', 'ocp_meta']),
  proxyClusters: [buildLinkedProxy('shop', 'crm')],
};
const TENANTS_OF_CRM = 'hz .*1000001/tenants';

describe('an OBProxy that must move first', () => {
  const oldSource = { inventory, sourceVersion: '4.3.3' } as const;

  it('is not asked for while it has a new link to the metadata cluster', () =>
    runTrial(oldSource, async (trial) => {
      await trial.complete(await trial.openForm('shop'));
      await linkProxyTo(trial, 'shop', 'ocp_meta');
      await trial.decide('approve');
      expect(getStallCause(trial)).toMatchObject({ code: 'proxy-serves-metadata', cluster: 'ocp_meta:1' });
      expect(trial.getRequest().proxyWait).toBeUndefined();

      await linkProxyTo(trial, 'shop');
      await trial.waitMinutes(12);
      expect(trial.getRequest().proxyWait).toMatchObject({ proxies: ['odp'] });
    }));

  it('needs a new approval after someone has renamed it, and does not count as unreadable', () =>
    runTrial(oldSource, async (trial) => {
      await trial.complete(await trial.openForm('shop'));
      await trial.world.ocps.update((state) => ({
        ...state,
        proxyClusters: state.proxyClusters.map((proxy) => ({ ...proxy, name: 'renamed' })),
      }));
      await trial.decide('approve');

      expect(getStallCause(trial)).toEqual({ code: 'proxy-linked', cluster: 'shop:1' });
    }));

  it.each<{ unknown: string; variation: Variation; code: string }>([
    {
      unknown: "its other cluster's tenants",
      variation: { [TENANTS_OF_CRM]: rejectCall },
      code: 'proxy-tenants-unreported',
    },
    {
      unknown: 'its links',
      variation: { 'hz .*obproxy/clusters': patchRows(() => ({ obLinks: undefined })) },
      code: 'proxy-links-unreported',
    },
  ])(
    'is not asked for while $unknown are unreadable, which stalls the migration once',
    ({ variation, code }) =>
      runTrial(oldSource, async (trial) => {
        await trial.complete(await trial.openForm('shop'));
        trial.vary(variation);
        await trial.decide('approve');
        expect(getStallCause(trial)).toMatchObject({ code, proxy: 'odp' });

        const eventCount = trial.countEvents();
        await trial.waitMinutes(8);
        expect(trial.countEvents()).toBe(eventCount);
        expect(trial.getRequest().proxyWait).toBeUndefined();

        trial.variations.at(-1)?.end();
        await trial.waitMinutes(6);
        expect(trial.getRequest().proxyWait).toMatchObject({ proxies: ['odp'] });
      }),
  );

  it("excludes its cluster from the form if its other cluster's tenants are unreadable", () =>
    runTrial({ ...oldSource, ocp: { [TENANTS_OF_CRM]: rejectCall } }, async (trial) => {
      await trial.complete(await trial.openForm('shop wiki'));

      expect(trial.getRequest().spec.excluded).toMatchObject([
        { name: 'shop', reason: { cause: { code: 'proxy-tenants-unreported', cluster: 'crm:1' } } },
      ]);
    }));

  it('excludes its cluster from the form for a metadata tenant, even in a cluster that could not be requested', () =>
    runTrial(oldSource, async (trial) => {
      trial.vary({
        [TENANTS_OF_CRM]: replaceRows(() => [{ id: 103, name: 'ocp_meta', status: 'NORMAL' }]),
        'hz .*ob/clusters': patchRows(({ name }) => name === 'crm' && { status: 'OPERATING' }),
      });
      await trial.complete(await trial.openForm('shop wiki'));

      expect(trial.getRequest().spec.excluded).toMatchObject([
        { name: 'shop', reason: { cause: { code: 'proxy-serves-metadata', cluster: 'crm:1' } } },
      ]);
    }));
});

describe("an OBProxy's link", () => {
  it('makes the proxyro password required, even if another OBProxy omits its links', () => {
    const proxyClusters = [buildLinkedProxy('shop'), { id: 2, name: 'unrelated' }];
    return runTrial({ inventory: { ...inventory, proxyClusters } }, async ({ openForm }) => {
      expect((await openForm('shop')).hasField(FIELDS.noProxy)).toBe(false);
      expect((await openForm('wiki')).hasField(FIELDS.noProxy)).toBe(true);
    });
  });

  it('blocks a request without a target if it is newer than the request', () =>
    runTrial({ inventory }, async (trial) => {
      const form = await trial.openForm('wiki');
      await form.select(FIELDS.target, NO_TARGET);
      await trial.complete(await trial.settle(form));
      await linkProxyTo(trial, 'wiki');
      await trial.decide('approve');

      expect(getStallCause(trial)).toEqual({ code: 'proxy-linked', cluster: 'wiki:1' });
    }));

  it('causes no warning in a second request once that cluster is migrated', () =>
    runTrial({ inventory }, async (trial) => {
      await linkProxyTo(trial, 'shop', 'crm', 'wiki');
      await trial.complete(await trial.openForm('shop'));
      await trial.decide('approve');

      const text = (await trial.openForm('crm')).text();
      expect(text).toContain('wiki');
      expect(text).not.toContain('shop');
    }));
});
