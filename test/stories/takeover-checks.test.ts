/**
 * What keeps a cluster in the source because its takeover could not work. The requester fills in only the required
 * fields, and does what a refusal says. By default, OCP sh knows none of the hosts.
 */

import { describe, expect, it } from 'vitest';
import type { SimulatedCluster } from '../../src/simulators/ocp/state/schemas.ts';
import { CHECK_AGAIN_LABEL } from '../../src/slack/form/intro.ts';
import { BUTTONS, FIELDS, NO_TARGET } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import {
  patchRows,
  type Responder,
  rejectWith,
  replaceRows,
  respondIf,
  respondWith,
} from '../support/stories/ocp-variation.ts';
import { waitAndExpect } from '../support/stories/story.ts';
import { type Conditions, runTrial, type Trial } from '../support/stories/trial.ts';
import { getEndpoint } from '../support/world/inventory.ts';

const PAIR: Conditions = { requests: [{ migrations: ['orders'] }] };
const STILL_MANAGED = 'The cluster is managed by another OCP.';

function changePayments({ hz }: Trial, changes: Partial<SimulatedCluster>) {
  return hz.updateState((state) => ({
    ...state,
    clusters: state.clusters.map((cluster) =>
      cluster.name === 'payments' ? { ...cluster, ...changes } : cluster,
    ),
  }));
}

function setOneSshPort({ hz }: Trial, sshPort: number) {
  return hz.updateState((state) => ({
    ...state,
    hosts: state.hosts.map((host) => (host.name === 'payments-a1' ? { ...host, sshPort } : host)),
  }));
}

async function submitRequiredFields(trial: Trial, form: ModalDriver): Promise<string | undefined> {
  await trial.fill(form);
  return trial.submitModal(form);
}

async function openRefusedForm(trial: Trial, clusters?: string): Promise<ModalDriver> {
  const form = await trial.openForm(clusters);
  expect(form.view.submit).toBe(CHECK_AGAIN_LABEL);
  return form;
}

async function finishRequest(trial: Trial, form: ModalDriver, outcome = 'migrated'): Promise<void> {
  expect(await trial.complete(form)).toBeUndefined();
  await trial.decide('approve');
  expect(trial.listStates()).toEqual([outcome]);
}

describe.each<{ title: string; objection: Responder }>([
  { title: 'an HTTP error', objection: rejectWith(400, 'OBE11051', STILL_MANAGED) },
  {
    title: 'an invalid result',
    objection: respondWith({ result: { valid: false, messages: [STILL_MANAGED] } }),
  },
])('a precheck that says only, as $title, that another OCP has the cluster', ({ objection }) => {
  const ocp = { PreCheck: respondIf(({ secondsSince }) => secondsSince('moveOut') < 0, objection) };

  it.each([
    { title: 'OceanBase 4', obVersion: '4.2.5.3' },
    { title: 'an unreported version', obVersion: undefined },
  ])('makes the form ask for the proxyro password of $title, and warns the approvers', ({ obVersion }) =>
    runTrial({ ocp }, async (trial) => {
      await changePayments(trial, { obVersion });
      const form = await trial.openForm();

      await submitRequiredFields(trial, form);
      expect(form.getError(FIELDS.proxyroPassword)).toContain('until after the move-out');
      expect(await trial.complete(form)).toBeUndefined();

      const warning = 'cannot be fully checked before its move-out';
      expect((await trial.clickCard('approve'))?.text()).toContain(warning);
      expect(trial.readCard()).toContain(warning);
      await trial.decide('approve');
      expect(trial.listStates()).toEqual(['migrated']);
    }),
  );

  it('needs no proxyro password before OceanBase 4.0', () =>
    runTrial({ ocp }, async (trial) => {
      await changePayments(trial, { obVersion: '3.2.4' });

      expect(await submitRequiredFields(trial, await trial.openForm())).toBeUndefined();
      await trial.decide('approve');
      expect(trial.listStates()).toEqual(['migrated']);
    }));

  it('refuses an unavailable cluster, until a new form finds it running', () =>
    runTrial({ ocp }, async (trial) => {
      await changePayments(trial, { status: 'UNAVAILABLE' });
      const form = await trial.openForm();

      await submitRequiredFields(trial, form);
      expect(form.getError(FIELDS.target)).toContain('open a new one');

      await changePayments(trial, { status: 'RUNNING' });
      await finishRequest(trial, await trial.openForm());
    }));

  it('blocks a cluster that stops after the request, until it runs again', () =>
    runTrial({ ocp }, async (trial) => {
      await trial.complete(await trial.openForm());
      await changePayments(trial, { status: 'STOPPED' });

      const { problems } = await trial.decide('approve');
      expect(problems).toMatchObject([
        { state: 'blocked', failure: { cause: { code: 'not-running', ocp: 'hz' } } },
      ]);
      expect(trial.listOperations()).toEqual([]);

      await changePayments(trial, { status: 'RUNNING' });
      await trial.decide('retry-blocked');
      expect(trial.listStates()).toEqual(['migrated']);
    }));

  it('blocks a cluster that stops during that precheck', () =>
    runTrial({}, async (trial) => {
      await trial.complete(await trial.openForm());
      trial.vary({
        PreCheck: (call) => changePayments(trial, { status: 'STOPPED' }).then(() => objection(call)),
      });

      await trial.decide('approve');
      expect(trial.listStates()).toEqual(['blocked']);
    }));

  it("refuses a lone standby, and migrates the pair with the refusal's command", () =>
    runTrial({ ...PAIR, ocp }, async (trial) => {
      const refusal = await openRefusedForm(trial, 'orders:1003');
      const [, clusters] = /\/moveout (\S+ \S+)/.exec(refusal.text()) ?? [];

      await finishRequest(trial, await trial.openForm(clusters));
      expect(trial.getStatus().clusters).toHaveLength(2);
    }));

  it('refuses a target without a host type, and notices a new one', () =>
    runTrial({ ocp }, async (trial) => {
      trial.vary({ 'sh .*hostTypes': replaceRows(() => []) });
      const form = await openRefusedForm(trial);

      trial.endVariation();
      await submitRequiredFields(trial, form);
      await finishRequest(trial, form);
    }));

  it('asks for an SSH credential if the target has lost the hosts since the request', () =>
    runTrial({ ocp }, async (trial) => {
      const { hosts } = trial.sh.state();
      const idleHosts = trial.hz
        .state()
        .hosts.map((host) => ({ ...host, status: 'AVAILABLE', services: [] }));
      await trial.sh.updateState((state) => ({ ...state, hosts: [...hosts, ...idleHosts] }));
      await trial.complete(await trial.openForm());
      await trial.sh.updateState((state) => ({ ...state, hosts }));

      const { problems } = await trial.decide('approve');
      expect(problems).toMatchObject([{ state: 'blocked', code: 'credentials-rejected', ocp: 'sh' }]);

      await trial.decide('retry-blocked');
      expect(trial.listStates()).toEqual(['migrated']);
    }));

  it('refuses different SSH ports, and notices their repair', () =>
    runTrial({ ocp }, async (trial) => {
      await setOneSshPort(trial, 2222);
      const form = await openRefusedForm(trial);

      await setOneSshPort(trial, 22);
      expect(await submitRequiredFields(trial, form)).not.toContain('SSH port');
      await finishRequest(trial, form);
    }));

  it('blocks SSH ports that differ since the request, and asks for a new request', () =>
    runTrial({ ocp }, async (trial) => {
      await trial.complete(await trial.openForm());
      await setOneSshPort(trial, 2222);

      const { problems } = await trial.decide('approve');
      expect(problems).toMatchObject([
        { code: 'request-outdated', failure: { cause: { code: 'ssh-ports-differ' } } },
      ]);

      await setOneSshPort(trial, 22);
      await trial.decide('cancel');
      await finishRequest(trial, await trial.openForm());
    }));
});

describe('a primary whose standby is in the same OCP', () => {
  it.each([
    { title: 'with a target', hasSingleOcp: false, outcome: 'migrated' },
    { title: 'with one OCP', hasSingleOcp: true, outcome: 'moved-out' },
  ])('is offered only together with it, $title', ({ hasSingleOcp, outcome }) =>
    runTrial({ ...PAIR, hasSingleOcp }, async (trial) => {
      const form = await trial.openForm('orders:1002');
      expect(form.hasButton(BUTTONS.firstStandby)).toBe(false);

      await form.click(BUTTONS.withStandbys);
      await finishRequest(trial, await trial.settle(form), outcome);
      expect(trial.getStatus().clusters).toHaveLength(2);
    }),
  );
});

describe('a cluster that is not running', () => {
  it('is refused by a precheck that cannot connect, and accepted by the same form once it runs', () =>
    runTrial({}, async (trial) => {
      await changePayments(trial, { status: 'UNAVAILABLE' });
      const form = await trial.openForm();
      expect(await submitRequiredFields(trial, form)).toContain('get it running');

      await changePayments(trial, { status: 'RUNNING' });
      await finishRequest(trial, form);
    }));

  it('migrates if only the source calls it unavailable, and the target has no objection', () =>
    runTrial(
      {
        ocp: {
          'hz GET .*ob/clusters': patchRows(
            ({ status }) => status === 'RUNNING' && { status: 'UNAVAILABLE' },
          ),
        },
      },
      async (trial) => {
        await finishRequest(trial, await trial.openForm());

        expect(trial.getRequest().spec.migrations).toMatchObject([[{ status: 'UNAVAILABLE' }]]);
      },
    ));

  it('sends the reader to the source if it stops after the request, and continues by itself once it runs', () =>
    runTrial({}, async (trial) => {
      await trial.complete(await trial.openForm());
      await changePayments(trial, { status: 'STOPPED' });

      await trial.decide('approve');
      expect(/Next step.*?OCP (\w+)/.exec(trial.readCard())?.[1]).toBe('hz');

      await changePayments(trial, { status: 'RUNNING' });
      await waitAndExpect(trial, ['migrated'], { minutes: 15 });
    }));
});

describe('hosts with different SSH ports', () => {
  const warning = /payments.* different SSH ports.*takeover may fail/;

  it('warn the requester and the approvers of a plain move-out, and do not block it', () =>
    runTrial({}, async (trial) => {
      await setOneSshPort(trial, 2222);
      const form = await openRefusedForm(trial);

      await form.select(FIELDS.target, NO_TARGET);
      expect((await trial.settle(form)).text()).toMatch(warning);
      expect(form.text()).toContain('Read the warning');
      expect(await trial.complete(form)).toBeUndefined();

      expect((await trial.clickCard('approve'))?.text()).toMatch(warning);
      expect(trial.readCard()).toMatch(warning);
      await trial.decide('approve');
      expect(trial.listStates()).toEqual(['moved-out']);
    }));

  it('do not hold up a plain move-out that was stored without the warning', () =>
    runTrial({}, async (trial) => {
      const form = await trial.openForm();
      await form.select(FIELDS.target, NO_TARGET);
      await trial.complete(await trial.settle(form));
      await setOneSshPort(trial, 2222);

      await trial.decide('approve');
      expect(trial.listStates()).toEqual(['moved-out']);
    }));

  it('are no warning if they belong to different clusters', () =>
    runTrial({ requests: [{ migrations: ['payments', 'logistics'] }] }, async (trial) => {
      await trial.hz.updateState((state) => ({
        ...state,
        hosts: state.hosts.map((host) =>
          host.name.startsWith('payments') ? { ...host, sshPort: 2222 } : host,
        ),
      }));
      const form = await trial.openForm('payments logistics');
      await form.select(FIELDS.target, NO_TARGET);

      expect((await trial.settle(form)).text()).toContain('This request moves');
      expect(form.text()).not.toContain('SSH port');
    }));

  it('do not block a target that already has the odd one', () =>
    runTrial({}, async (trial) => {
      await setOneSshPort(trial, 2222);
      const odd = trial.hz
        .state()
        .hosts.filter(({ sshPort }) => sshPort === 2222)
        .map((host) => ({ ...host, status: 'AVAILABLE', services: [] }));
      await trial.sh.updateState((state) => ({ ...state, hosts: [...state.hosts, ...odd] }));

      await finishRequest(trial, await trial.openForm());
    }));
});

describe('SSH ports that have all changed since the request', () => {
  async function requestAndChangePorts(trial: Trial) {
    await trial.complete(await trial.openForm());
    await trial.hz.updateState((state) => ({
      ...state,
      hosts: state.hosts.map((host) => ({ ...host, sshPort: 2222 })),
    }));
    return trial.decide('approve');
  }

  it('keep the cluster in the source, and a new request takes it over with the new port', () =>
    runTrial({}, async (trial) => {
      const { problems } = await requestAndChangePorts(trial);
      expect(problems).toMatchObject([
        { code: 'request-outdated', failure: { cause: { code: 'ssh-port-changed' } } },
      ]);
      expect(trial.listOperations()).toEqual([]);

      await trial.decide('cancel');
      await finishRequest(trial, await trial.openForm());
      expect(trial.sh.state().hosts.at(-1)).toMatchObject({ sshPort: 2222 });
    }));

  it('do not block a plain move-out', () =>
    runTrial({ hasSingleOcp: true }, async (trial) => {
      expect(await requestAndChangePorts(trial)).toMatchObject({ phase: 'completed' });
    }));

  it('do not block a target that already has the hosts', () =>
    runTrial({}, async (trial) => {
      const idleHosts = trial.hz
        .state()
        .hosts.map((host) => ({ ...host, status: 'AVAILABLE', services: [] }));
      await trial.sh.updateState((state) => ({ ...state, hosts: [...state.hosts, ...idleHosts] }));

      expect(await requestAndChangePorts(trial)).toMatchObject({ phase: 'completed' });
    }));
});

describe('the form and the card', () => {
  /** Requests and approves a cluster. The form and the card must both have a warning that contains `name`. */
  async function approveDespiteWarning(trial: Trial, cluster: string, name: string) {
    const warning = new RegExp(`⚠️.*${name}`);
    const form = await trial.openForm(cluster);
    expect(form.text()).toMatch(warning);

    expect(await trial.complete(form)).toBeUndefined();
    await trial.waitMinutes(1);
    expect(trial.readCard()).toMatch(warning);
    expect(trial.readCard()).not.toContain('checks have passed');
    return trial.decide('approve');
  }

  it.each([
    { title: 'with a target', hasSingleOcp: false, notRunning: [] },
    { title: 'with one OCP', hasSingleOcp: true, notRunning: [{ name: 'payments' }] },
  ])('warn about a stopped server of a running cluster, $title', ({ hasSingleOcp, notRunning }) =>
    runTrial({ hasSingleOcp }, async (trial) => {
      const { address } = getEndpoint('payments:1001');
      trial.vary({ 'hz .*servers': patchRows(({ ip }) => ip === address && { status: 'STOPPED' }) });

      const status = await approveDespiteWarning(trial, 'payments', address);
      expect(status).toMatchObject({ phase: 'completed', takeover: { notRunning } });
    }),
  );

  it('warn about a lone standby without a target, which is taken over after its primary', () =>
    runTrial({ ...PAIR, hasSingleOcp: true }, async (trial) => {
      await approveDespiteWarning(trial, 'orders:1003', 'orders:1002');
      expect(trial.listStates()).toEqual(['moved-out']);

      await finishRequest(trial, await trial.openForm('orders:1002'), 'moved-out');
      await trial.useConsole('sh', 'takeover');
      await trial.useConsole('sh', 'takeover');
      expect(trial.sh.state().clusters.slice(1)).toMatchObject([
        { obClusterId: 1002 },
        { obClusterId: 1003 },
      ]);
    }));
});
