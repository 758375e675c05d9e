/**
 * Another request for a cluster after its first has ended short of success, and a request for a cluster that another OCP
 * lists. A takeover that fails its clock check cannot be rolled back, and its abort leaves a Taking Over record.
 */

import { assert, describe, expect, it } from 'vitest';
import { encodeSelection } from '../../src/slack/form/model.ts';
import { BUTTONS, FIELDS } from '../support/slack/ids.ts';
import type { ModalDriver } from '../support/slack/modal-driver.ts';
import { breakOcp, stallOnRejectedTakeover, waitAndExpect } from '../support/stories/story.ts';
import { runTrial, type Trial } from '../support/stories/trial.ts';
import { useConsole } from '../support/world/actors/console-user.ts';
import { closeClusterFollowUps } from '../support/world/actors/slack-user.ts';
import { findRecord, listOcpsWith } from '../support/world/presence.ts';

const PAYMENTS = 'payments:1001';

const listManagers = ({ world }: Trial) => listOcpsWith(world.ocps.getStates(), PAYMENTS, 'managed');
const listHostNames = ({ hz }: Trial) => hz.state().hosts.map(({ name }) => name);
const listWarnings = (trial: Trial) => trial.getRequest().spec.migrations[0]?.[0]?.warnings;
const countDeleteWarnings = (text: string) => text.match(/destroy/g)?.length ?? 0;

/** Types `/moveout payments`, picks the source's entry if there are several, and chooses a target if there is a form. */
async function openForm(trial: Trial, target: string, source = 'hz'): Promise<ModalDriver> {
  const modal = await trial.openForm();
  if (modal.hasField(FIELDS.picker)) {
    await modal.check(FIELDS.picker, encodeSelection({ ocp: source, clusters: [PAYMENTS] }));
    await modal.submit();
    await trial.settle(modal);
  }
  if (modal.hasField(FIELDS.target)) await modal.select(FIELDS.target, new RegExp(target));
  return trial.settle(modal);
}

async function runRequest(trial: Trial, target: string, source?: string): Promise<void> {
  expect(await trial.complete(await openForm(trial, target, source))).toBeUndefined();
  await trial.decide('approve');
}

/** A refusal creates no request, so its text is all that the user gets. */
function expectRefusal(modal: ModalDriver, reason: RegExp): void {
  expect(modal.text()).toMatch(reason);
  expect(modal.hasField(FIELDS.phrase)).toBe(false);
  expect(countDeleteWarnings(modal.text())).toBe(1);
}

async function failTakeover(trial: Trial): Promise<void> {
  await trial.cause({ do: 'fail-clock-check', ocp: 'sh' });
  await runRequest(trial, 'sh');
}

async function failMoveOut(trial: Trial): Promise<void> {
  await trial.cause({ do: 'fail-task', ocp: 'hz' });
  await trial.migrate();
  await trial.repair();
}

async function returnAfterAbort(trial: Trial): Promise<void> {
  await failTakeover(trial);
  await trial.decide('roll-back');
}

/** Ends a first request, undoes its fault, and closes its follow-ups. */
async function endFirstRequest(trial: Trial, end: Ending['end']): Promise<void> {
  await end(trial);
  await trial.repair();
  await trial.waitMinutes(3);
  expect(trial.getStatus().endedAt).toBeDefined();
  await closeClusterFollowUps(trial.world);
}

/** Does what OceanBase support would. */
async function clearRecord({ sh }: Trial): Promise<void> {
  const record = findRecord(sh.state(), PAYMENTS);
  assert(record);
  await sh.deleteClusterRecord(record.id);
}

/** Starts a takeover in sh's console that runs for ten minutes. */
async function startSlowTakeover(trial: Trial): Promise<void> {
  await trial.cause({ do: 'slow-subtask', seconds: 600 });
  await useConsole(trial.world, { ocp: 'sh', action: 'second-takeover' });
}

interface Ending {
  readonly ending: string;
  /** The OCP whose takeover has failed, about which the next request to it is warned. */
  readonly failedIn?: string;
  readonly end: (trial: Trial) => Promise<unknown>;
}

const TARGETS = [
  { target: 'sh', outcome: 'migrated' },
  { target: 'None', outcome: 'moved-out' },
];

describe.each<Ending>([
  { ending: 'was rejected', end: (trial) => trial.submit().then(() => trial.click('reject')) },
  { ending: 'was canceled', end: (trial) => trial.submit().then(() => trial.click('cancel')) },
  { ending: 'has expired', end: (trial) => trial.submit().then(() => trial.waitHours(1.1)) },
  {
    ending: 'was given up while blocked',
    async end(trial) {
      await trial.submit();
      await trial.cause(breakOcp('hz', 'busy'));
      await trial.click('approve');
      await trial.waitHours(2.2);
    },
  },
  {
    ending: 'rolled its move-out back',
    end: (trial) => failMoveOut(trial).then(() => trial.decide('roll-back')),
  },
  {
    ending: 'returned the cluster after a rejected takeover',
    failedIn: 'sh',
    end: (trial) => stallOnRejectedTakeover(trial).then(() => trial.decide('roll-back')),
  },
  {
    ending: 'rolled its takeover back',
    failedIn: 'sh',
    async end(trial) {
      await failTakeover(trial);
      await trial.sh.updateState((state) => ({
        ...state,
        tasks: state.tasks.map((task) => ({ ...task, record: { ...task.record, prohibitRollback: false } })),
      }));
      await trial.decide('roll-back');
    },
  },
  {
    ending: 'aborted its takeover, whose record is now cleared',
    failedIn: 'sh',
    end: (trial) => returnAfterAbort(trial).then(() => clearRecord(trial)),
  },
])('a second request after one that $ending', ({ end, failedIn }) => {
  it.each(TARGETS)(
    'ends as $outcome with the target $target, and warns only of a failed takeover there',
    ({ target, outcome }) =>
      runTrial({}, async (trial) => {
        await endFirstRequest(trial, end);

        await runRequest(trial, target);

        expect(trial.listStates()).toEqual([outcome]);
        expect(listWarnings(trial)).toMatchObject(target === failedIn ? [{ code: 'takeover-failed' }] : []);
      }),
  );
});

describe.each<Ending>([
  { ending: 'aborted its takeover', end: returnAfterAbort },
  {
    ending: 'was handed off with a failed takeover, and taken back',
    async end(trial) {
      await failTakeover(trial);
      await trial.decide('hand-off');
      await trial.useConsole('hz', 'second-takeover');
    },
  },
])('a second request after one that $ending', ({ end }) => {
  it('is refused for the same target, and for the record itself', () =>
    runTrial({}, async (trial) => {
      await endFirstRequest(trial, end);

      expectRefusal(await openForm(trial, 'sh'), /OCP sh lists \S+ as Taking Over/);
      expectRefusal(await openForm(trial, 'None', 'sh'), /OCP hz manages/);
    }));

  it.each([
    { target: 'bj', outcome: 'migrated' },
    { target: 'None', outcome: 'moved-out' },
  ])('ends as $outcome with the target $target, after a warning about the record', ({ target, outcome }) =>
    runTrial({ hasThirdOcp: true }, async (trial) => {
      await endFirstRequest(trial, end);
      // The warning asks for this if the task has only failed.
      await useConsole(trial.world, { ocp: 'sh', action: 'abort' });

      await runRequest(trial, target);

      expect(trial.listStates()).toEqual([outcome]);
      expect(listWarnings(trial)).toMatchObject([{ code: 'taking-over', ocp: 'sh' }]);
      expect([trial.readCard(), await trial.slack.ask('status payments')].map(countDeleteWarnings)).toEqual([
        1, 1,
      ]);
    }),
  );
});

describe.each<Ending & { reason: RegExp }>([
  {
    ending: 'had its move-out aborted',
    reason: /Someone aborted/,
    end: (trial) => failMoveOut(trial).then(() => trial.useConsole('hz', 'abort')),
  },
  {
    ending: 'was handed off with a failed move-out',
    reason: /task in OCP hz/,
    end: (trial) => failMoveOut(trial).then(() => trial.decide('hand-off')),
  },
  {
    ending: 'was handed off with a failed takeover',
    reason: /task in OCP sh/,
    end: (trial) => failTakeover(trial).then(() => trial.decide('hand-off')),
  },
  {
    ending: 'was handed off with two managers',
    reason: /OCP sh also manages/,
    async end(trial) {
      await trial.submit();
      await trial.useConsole('sh', 'second-takeover');
      await trial.decide('approve');
      await trial.decide('hand-off');
    },
  },
])('a second request after one that $ending', ({ end, reason }) => {
  it('is refused before any target can be chosen', () =>
    runTrial({}, async (trial) => {
      await endFirstRequest(trial, end);

      const notice = await openForm(trial, 'None');

      expectRefusal(notice, reason);
      expect(notice.hasField(FIELDS.target)).toBe(false);
    }));
});

it('warns about the failed takeover for which a migration to a third OCP waits, and continues after its abort', () =>
  runTrial({ hasThirdOcp: true }, async (trial) => {
    await trial.cause({ do: 'fail-clock-check', ocp: 'sh' });
    await trial.useConsole('sh', 'second-takeover');

    await runRequest(trial, 'bj');
    expect(countDeleteWarnings(trial.readCard())).toBe(1);
    expect(trial.readCard()).toContain('abort it');

    await trial.useConsole('sh', 'abort');
    await waitAndExpect(trial, ['migrated']);
  }));

it('explains several clusters that another OCP manages only once, in a refusal and in a form', () =>
  runTrial({ requests: [{ migrations: ['payments', 'logistics', 'billing'] }] }, async (trial) => {
    await trial.useConsole('sh', 'second-takeover');
    await trial.useConsole('sh', 'second-takeover');

    for (const unaffected of [[], ['billing:1010']]) {
      const modal = await trial.openForm('');
      for (const key of [PAYMENTS, 'logistics:1005', ...unaffected]) {
        await modal.check(FIELDS.picker, encodeSelection({ ocp: 'hz', clusters: [key] }));
      }
      await modal.submit();
      await trial.settle(modal);

      expect(modal.text()).toContain('logistics');
      expect(countDeleteWarnings(modal.text())).toBe(1);
    }
  }));

describe('a plain move-out that awaits approval', () => {
  it('explains two clusters with another manager once, and leaves the steps to the form after it is canceled', () =>
    runTrial({ requests: [{ migrations: ['payments', 'logistics'] }] }, async (trial) => {
      await trial.submit({ hasNoTarget: true });
      await trial.useConsole('sh', 'second-takeover');
      await trial.useConsole('sh', 'second-takeover');

      await trial.decide('approve');
      await waitAndExpect(trial, ['blocked', 'blocked']);
      expect(countDeleteWarnings(trial.readCard())).toBe(1);

      await trial.decide('cancel');
      expectRefusal(await openForm(trial, 'None'), /Migrate Cluster/);
    }));

  it('deletes no host if the release from the source fails and is retried in the console', () =>
    runTrial({}, async (trial) => {
      await trial.submit({ hasNoTarget: true });
      await trial.useConsole('sh', 'second-takeover');
      await trial.decide('approve');

      await trial.cause({ do: 'fail-task', ocp: 'hz' });
      await trial.useConsole('hz', 'move-out');
      await trial.repair();
      await trial.useConsole('hz', 'retry');

      await waitAndExpect(trial, ['moved-out']);
      expect(trial.listOperations()).toEqual([]);
      expect(listManagers(trial)).toEqual(['sh']);
    }));

  it('deletes no host once another OCP has started a takeover, even after the release from the source', () =>
    runTrial({}, async (trial) => {
      const hosts = listHostNames(trial);
      await trial.submit({ hasNoTarget: true });
      await startSlowTakeover(trial);

      const { problems } = await trial.decide('approve');
      expect(problems).toMatchObject([{ state: 'blocked', failure: { cause: { code: 'stale-record' } } }]);

      await trial.waitMinutes(25);
      expect(trial.getStatus().problems).toMatchObject([
        { failure: { cause: { code: 'managed-elsewhere' } } },
      ]);

      await trial.useConsole('hz', 'move-out');
      await waitAndExpect(trial, ['moved-out']);
      expect(trial.listOperations()).toEqual([]);
      expect(listHostNames(trial)).toEqual(hosts);
      expect(listManagers(trial)).toEqual(['sh']);
    }));

  it('deletes no host once another OCP has finished a takeover, until that OCP has let go', () =>
    runTrial({}, async (trial) => {
      await trial.submit({ hasNoTarget: true });
      await trial.useConsole('sh', 'second-takeover');

      await trial.decide('approve');
      await trial.decide('retry-blocked');
      await waitAndExpect(trial, ['blocked']);
      expect(trial.listOperations()).toEqual([]);

      await trial.useConsole('sh', 'move-out');
      await waitAndExpect(trial, ['moved-out'], { minutes: 12 });
    }));

  it('deletes no host if a new takeover has replaced the record that it warned about', () =>
    runTrial({}, async (trial) => {
      await endFirstRequest(trial, returnAfterAbort);
      await trial.submit({ hasNoTarget: true });
      await clearRecord(trial);
      await startSlowTakeover(trial);
      const operations = trial.listOperations();

      await trial.decide('approve');

      expect(trial.listStates()).toEqual(['blocked']);
      expect(trial.listOperations()).toEqual(operations);
    }));
});

describe('a cluster whose name another OCP has known', () => {
  it('can go back to its former source', () =>
    runTrial({}, async (trial) => {
      await endFirstRequest(trial, ({ migrate }) => migrate());

      await runRequest(trial, 'hz', 'sh');

      expect(listManagers(trial)).toEqual(['hz']);
    }));

  it.each(TARGETS)('ends as $outcome beside a namesake on other servers', ({ target, outcome }) =>
    runTrial({ hasThirdOcp: true, hasNamesakes: true }, async (trial) => {
      await runRequest(trial, target);

      expect(trial.listStates()).toEqual([outcome]);
      expect(listWarnings(trial)).toEqual([]);
    }),
  );
});

describe('a pair of clusters', () => {
  it('gets the release steps once, and no offer to move both, if another OCP manages them too', () =>
    runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
      await trial.useConsole('sh', 'second-takeover');
      await trial.useConsole('sh', 'second-takeover');

      const modal = await trial.openForm('orders:1002');
      await modal.check(FIELDS.picker, encodeSelection({ ocp: 'hz', clusters: ['orders:1002'] }));
      await modal.submit();

      expectRefusal(await trial.settle(modal), /OCP sh also manages/);
      expect(modal.text()).not.toContain('Move Both');
    }));

  it("offers no Retry halfway through its release, because that would delete the standby's hosts", () =>
    runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
      await trial.submit({ hasNoTarget: true });
      await trial.useConsole('sh', 'second-takeover');
      await trial.useConsole('sh', 'second-takeover');
      await trial.decide('approve');

      await trial.useConsole('hz', 'move-out');
      await waitAndExpect(trial, ['moved-externally']);
      expect(trial.getStatus().actions.map(({ kind }) => kind)).toEqual(['roll-back', 'hand-off']);
      expect(trial.readCard()).toContain('Migrate Cluster');

      await trial.useConsole('hz', 'move-out');
      await waitAndExpect(trial, ['moved-out']);
      expect(trial.listOperations()).toEqual([]);
    }));

  it('lets the primary follow a standby that has already left', () =>
    runTrial({ requests: [{ migrations: ['orders'] }] }, async (trial) => {
      await trial.useConsole('hz', 'move-out');

      expect(await trial.complete(await trial.openForm('orders:1002'))).toBeUndefined();
      await trial.decide('approve');

      expect(trial.listStates()).toEqual(['migrated']);
    }));
});

describe('the warning not to delete an entry', () => {
  const countInLists = async (trial: Trial) => ({
    list: countDeleteWarnings(await trial.slack.ask('list pay')),
    picker: countDeleteWarnings((await trial.openForm('')).text()),
    card: countDeleteWarnings(trial.readCard()),
  });

  it('is in the list, in the picker and on the card after an abort', () =>
    runTrial({}, async (trial) => {
      await returnAfterAbort(trial);

      expect(await countInLists(trial)).toEqual({ list: 1, picker: 1, card: 1 });
    }));

  it("is also in the source's status and after Select All if a move-out was aborted", () =>
    runTrial({ requests: [{ migrations: ['payments', 'billing', 'logistics'] }] }, async (trial) => {
      await failMoveOut(trial);
      await trial.useConsole('hz', 'abort');
      const picker = await trial.openForm('');
      await picker.click(BUTTONS.selectAll);
      await trial.settle(picker);

      expect(picker.hasField(FIELDS.selection)).toBe(true);
      expect([picker.text(), await trial.slack.ask('status hz')].map(countDeleteWarnings)).toEqual([1, 1]);
    }));

  it('is not in the list, in the picker or on the card while the takeover runs as planned', () =>
    runTrial({}, async (trial) => {
      trial.on('takeover-accepted', { do: 'slow-subtask', seconds: 120 });
      await trial.request();
      await trial.waitMinutes(1);

      expect(findRecord(trial.sh.state(), PAYMENTS)?.status).toBe('TAKINGOVER');
      expect(await countInLists(trial)).toEqual({ list: 0, picker: 0, card: 0 });
    }));
});

it("keeps Continue in the menu if the return fails after the target's takeover was aborted", () =>
  runTrial({}, async (trial) => {
    await trial.cause({ do: 'fail-clock-check', ocp: 'hz' });
    await returnAfterAbort(trial);
    expect(trial.readCard().match(/..Continue to/g)).toEqual(['… Continue to']);

    await trial.repair();
    await trial.decide('retry');

    expect(listManagers(trial)).toEqual(['hz']);
  }));
