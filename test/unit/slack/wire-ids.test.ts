/** The IDs and values that buttons send back. */
import { expect, it } from 'vitest';
import { ACTION_KINDS, FOLLOW_UP_ACTION_KINDS } from '../../../src/domain/request/events.ts';
import {
  type CardAction,
  encodeButtonValue,
  encodeFollowUpValue,
  parseButtonValue,
  parseFollowUpValue,
  toCardActionId,
} from '../../../src/slack/wire-ids.ts';

const id = 'MO-AAAAAA';

it.each<CardAction>([...ACTION_KINDS, 'task', 'details', 'summary', 'request-again', 'mark-taken-over'])(
  'sends %s under its own name',
  (action) => {
    const value = `${action}|${id}|w0`;

    expect(toCardActionId(action)).toBe(`card.${action}`);
    expect(encodeButtonValue({ action, id, versionToken: 'w0' })).toBe(value);
    expect(parseButtonValue(value)).toEqual({ action, id, versionToken: 'w0' });
  },
);

it.each(['back', 'constructor', ''])('ignores a button value with the action "%s"', (name) => {
  expect(parseButtonValue(`${name}|${id}|w0`)).toBeUndefined();
});

it.each(FOLLOW_UP_ACTION_KINDS)('sends %s with its clusters and its detail', (kind) => {
  const action = { kind, requestId: id, clusterIds: ['CL-1', 'CL-2'], detail: 'a|b' };
  const value = `${kind}|${id}|CL-1,CL-2|a|b`;

  expect(encodeFollowUpValue(action)).toBe(value);
  expect(parseFollowUpValue(value)).toEqual(action);
});
