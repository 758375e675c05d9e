/** Pins the IDs and values that cards and forms posted by 1.0.0 send back. */
import { expect, it } from 'vitest';
import { createVersionToken } from '../../../src/domain/actions/decision.ts';
import {
  type CardAction,
  encodeButtonValue,
  isDecision,
  parseButtonValue,
  parseStartKind,
  START_WIRE_IDS,
  toCardActionId,
} from '../../../src/slack/wire-ids.ts';
import { buildRequest } from '../../fixtures/requests.ts';

const request = buildRequest([{ type: 'approved' }]);

it.each<[CardAction, string, string, string]>([
  ['approve', 'card.approve', 'approve', ''],
  ['reject', 'card.reject', 'reject', ''],
  ['retry', 'card.retry', 'retry', 'w0'],
  ['roll-back', 'card.back', 'back', 'w0'],
  ['roll-forward', 'card.on', 'on', 'w0'],
  ['skip', 'card.skip', 'skip', 'w0'],
  ['retry-blocked', 'card.retry-others', 'retry others', 'w0'],
  ['resume', 'card.continue', 'continue', 'w0'],
  ['pause', 'card.pause', 'pause', 'w0'],
  ['cancel', 'card.cancel', 'cancel', 'w0'],
  ['hand-off', 'card.finish', 'finish', 'w0'],
  ['task', 'card.task', 'task', ''],
  ['details', 'card.details', 'details', ''],
  ['summary', 'card.summary', 'summary', ''],
  ['request-again', 'card.again', 'again', ''],
  ['mark-taken-over', 'card.elsewhere', 'elsewhere', ''],
])('keeps the action ID and value of %s', (action, wireActionId, wireName, versionToken) => {
  const value = `${wireName}|${request.id}|${versionToken}`;

  expect(toCardActionId(action)).toBe(wireActionId);
  expect(isDecision(action) ? createVersionToken(request, action) : '').toBe(versionToken);
  expect(encodeButtonValue({ action, id: request.id, versionToken })).toBe(value);
  expect(parseButtonValue(value)).toEqual({ action, id: request.id, versionToken });
});

it.each(['roll-back', 'constructor', ''])('ignores a button value with the action "%s"', (name) => {
  expect(parseButtonValue(`${name}|${request.id}|w0`)).toBeUndefined();
});

it.each([
  ['on-approval', 'when approved'],
  ['off-peak', 'off-peak'],
  ['at', 'at'],
] as const)('keeps the option value of the start %s', (kind, value) => {
  expect(START_WIRE_IDS[kind]).toBe(value);
  expect(parseStartKind(value)).toBe(kind);
});
