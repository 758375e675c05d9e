import { expect, it } from 'vitest';
import {
  type BackupSetup,
  forgetFailedAttempts,
  getRecordedStates,
  recordStates,
} from '../../../../src/domain/backup/backup-setup.ts';
import type { StrategyStates } from '../../../../src/domain/backup/strategy-state.ts';
import {
  FAILED_AND_LISTED,
  FAILED_AND_MISSING,
  ON,
  REJECTED,
  TASK_RUNNING,
} from '../../../support/domain/backups.ts';
import { atMinute } from '../../../support/domain/requests.ts';

const ENTRY = { ocp: 'sh', id: 5 };
const EARLIER = atMinute(0).toISOString();
const LATER = atMinute(1).toISOString();

function buildSetup(states: StrategyStates): BackupSetup {
  return recordStates(undefined, { entry: ENTRY, states, at: EARLIER });
}

it('counts the rejections of each strategy, also across other results', () => {
  let setup = buildSetup({ pay: REJECTED, crm: REJECTED });
  setup = recordStates(setup, { entry: ENTRY, states: { pay: { kind: 'not-ready' } }, at: LATER });
  setup = recordStates(setup, { entry: ENTRY, states: { pay: REJECTED }, at: LATER });

  expect(setup.records).toEqual({
    pay: { state: REJECTED, at: LATER, rejectionCount: 2 },
    crm: { state: REJECTED, at: EARLIER, rejectionCount: 1 },
  });
});

it.each([
  { ocp: 'sh', id: 6 },
  { ocp: 'hz', id: 5 },
])('starts over once the cluster has moved to ID $id in $ocp', (entry) => {
  const setup = buildSetup({ pay: REJECTED, crm: ON });

  expect(getRecordedStates(setup, entry)).toEqual({});
  expect(recordStates(setup, { entry, states: { pay: REJECTED }, at: LATER })).toEqual({
    entry,
    records: { pay: { state: REJECTED, at: LATER, rejectionCount: 1 } },
  });
});

it('forgets the attempts that have left nothing in OCP', () => {
  const setup = buildSetup({
    pay: REJECTED,
    crm: FAILED_AND_MISSING,
    cart: { kind: 'unlisted' },
    ledger: { kind: 'not-ready' },
  });

  expect(forgetFailedAttempts(setup)).toEqual({ entry: ENTRY, records: {} });
});

it('remembers the strategies that are done, and the tasks that still decide a state', () => {
  const states = { pay: ON, crm: TASK_RUNNING, cart: FAILED_AND_LISTED };

  expect(getRecordedStates(forgetFailedAttempts(buildSetup(states)), ENTRY)).toEqual(states);
});
