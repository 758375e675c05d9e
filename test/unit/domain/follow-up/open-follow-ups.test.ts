import { expect, it } from 'vitest';
import { listFollowUps } from '../../../../src/domain/follow-up/open-follow-ups.ts';
import { isSettled } from '../../../../src/domain/request/request.ts';
import { playScript } from '../../../support/domain/request-script.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

const listOpen = (script: string) =>
  listFollowUps(playScript(script).request).map(({ cluster, ...followUp }) => followUp);

testRule('lists the open follow-ups, the most urgent first', listOpen, [
  'move-out |',
  'closed canceled |',
  'cluster-returned, closed canceled | location-unknown, backup-setup, credential-import',
  'closed canceled, check none | unmanaged, backup-setup, credential-import',
  'closed canceled, check hz+sh | managed-twice hz, sh',
  'migrate | location-unknown, credential-import',
  'migrate, check sh, check unknown | location-unknown, credential-import',
  'migrate, check sh on | credential-import sh, backup-check sh',
  'move-out, ended rolled-back, check hz backups-off | backups-off hz pay, credential-import hz',
  'moving-out, ended rolled-back | location-unknown',
  'moving-out, ended rolled-back, check hz |',
  'moving-out, ended handed-off, check hz | hand-off hz',
  'moving-out, ended handed-off, check sh backups-unknown | backups-unknown sh pay, hand-off sh, credential-import sh',
  'batch: settle, check unknown, next, settle, check none, next, settle, check hz+sh | managed-twice hz, sh, unmanaged, location-unknown',
  'batch: settle, check sh backups-unknown, next, settle, check sh on, next, settle, check sh backups-off | backups-off sh pay, backups-unknown sh pay, backup-check sh',
]);

testRule('opens the OBProxy takeover at the end of an approved request from version 4', listOpen, [
  'proxy: migrate, check sh backups-off | obproxy-takeover, backups-off sh pay, credential-import sh',
  'proxy: settle, check none | unmanaged, obproxy-takeover',
  'proxy: closed canceled | obproxy-takeover',
  'proxy, two approvals: closed canceled |',
  'proxy, batch: settle |',
  'settle |',
]);

testRule('keeps exactly the named follow-up closed, until a check shows it gone', listOpen, [
  'settle, check none, close unmanaged, check none |',
  'settle, check none, close unmanaged, check sh, check none | unmanaged',
  'settle, check sh backups-off, close backups-off pay |',
  'settle, check sh backups-off, close backups-off crm | backups-off sh pay',
  'settle, check sh backups-off, close backups-off pay, check sh backups-unknown | backups-unknown sh pay',
  'settle, check sh backups-off, close backups-off pay, check sh on, check sh backups-off | backups-off sh pay',
  'batch: settle, next, migrate, check bj | credential-import bj',
]);

testRule(
  'settles a request that has ended and has no follow-up',
  (script) => isSettled(playScript(script).request),
  ['settle | true', 'batch: settle | false', 'migrate, check sh | false'],
);

it('asks for the backups of a cluster without a target as soon as it has left', () => {
  expect(listOpen('no target: moving-out')).toEqual([]);
  expect(listOpen('no target: move-out')).toEqual([{ kind: 'backup-setup', ocps: [] }]);
});

it('asks for the backups of a cluster that was handed off in no OCP', () => {
  expect(listOpen('move-out, ended handed-off, check none')).toContainEqual({
    kind: 'backup-setup',
    ocps: [],
  });
});
