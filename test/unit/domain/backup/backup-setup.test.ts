/**
 * What Moveout remembers about its recreation of a cluster's backup strategies, by the name of each tenant. The records
 * belong to the cluster's entry in one OCP, which is ID 5 in OCP sh.
 */
import { describe, expect, it } from 'vitest';
import {
  type BackupSetup,
  forgetFailedSends,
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
import { isoAtMinute } from '../../../support/domain/requests.ts';

const ENTRY = { ocp: 'sh', id: 5 };
const EARLIER = isoAtMinute(0);
const LATER = isoAtMinute(1);

/** Builds a setup in which these states were stored for `ENTRY` at the earlier time. */
function buildSetup(states: StrategyStates): BackupSetup {
  return recordStates(undefined, { entry: ENTRY, states, at: EARLIER });
}

describe('recording new states', () => {
  it('counts the rejections of each strategy separately, even with another result in between', () => {
    let setup = buildSetup({ pay: REJECTED, crm: REJECTED });

    setup = recordStates(setup, { entry: ENTRY, states: { pay: { kind: 'not-ready' } }, at: LATER });
    setup = recordStates(setup, { entry: ENTRY, states: { pay: REJECTED }, at: LATER });

    expect(setup.records).toEqual({
      pay: { state: REJECTED, at: LATER, rejectionCount: 2 },
      crm: { state: REJECTED, at: EARLIER, rejectionCount: 1 },
    });
  });

  it.each([
    ['a new ID in the same OCP', { ocp: 'sh', id: 6 }],
    ['the same ID in another OCP', { ocp: 'hz', id: 5 }],
  ])('starts over once the cluster has %s, because a move deletes its strategies', (_, entry) => {
    const setup = buildSetup({ pay: REJECTED, crm: ON });

    expect(getRecordedStates(setup, entry)).toEqual({});
    expect(recordStates(setup, { entry, states: { pay: REJECTED }, at: LATER })).toEqual({
      entry,
      records: { pay: { state: REJECTED, at: LATER, rejectionCount: 1 } },
    });
  });
});

describe('forgetting failed attempts, as Retry Backups does', () => {
  it('forgets the attempts that have left nothing in OCP, so that they are sent again', () => {
    const setup = buildSetup({
      pay: REJECTED,
      crm: FAILED_AND_MISSING,
      cart: { kind: 'unlisted' },
      ledger: { kind: 'not-ready' },
    });

    expect(forgetFailedSends(setup)).toEqual({ entry: ENTRY, records: {} });
  });

  it('remembers a strategy that is on, is being set up, or was left by a failed task, so that none is sent twice', () => {
    const states = { pay: ON, crm: TASK_RUNNING, cart: FAILED_AND_LISTED };

    const setup = forgetFailedSends(buildSetup(states));

    expect(getRecordedStates(setup, ENTRY)).toEqual(states);
  });
});
