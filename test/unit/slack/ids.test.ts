/** The IDs and values that buttons send back. */
import { expect, it } from 'vitest';
import { ACTION_KINDS } from '../../../src/domain/events/events.ts';
import {
  type CardAction,
  encodeButtonValue,
  parseButtonValue,
  toCardActionId,
} from '../../../src/slack/ids.ts';

const id = 'MO-AAAAAA';

it.each<CardAction>([...ACTION_KINDS, 'task', 'details', 'summary', 'request-again'])(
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

it('sends the cluster whose follow-ups are to be closed', () => {
  const value = { action: 'close-follow-ups', id, versionToken: '', cluster: 'payments:1001' } as const;
  expect(parseButtonValue(encodeButtonValue(value))).toEqual(value);
});
