/** The IDs and values that buttons send back. */
import { describe, expect, it } from 'vitest';
import { ACTION_KINDS } from '../../../src/domain/events/events.ts';
import {
  type CardAction,
  encodeButtonValue,
  parseButtonValue,
  toCardActionId,
} from '../../../src/slack/ids.ts';

const id = 'MO-AAAAAA';

describe('the value of a button', () => {
  it.each<CardAction>([...ACTION_KINDS, 'task', 'details', 'summary', 'request-again'])(
    'carries the action %s under that name, with the request and its version, and is parsed back',
    (action) => {
      const value = `${action}|${id}|w0`;

      expect(toCardActionId(action)).toBe(`card.${action}`);
      expect(encodeButtonValue({ action, id, versionToken: 'w0' })).toBe(value);
      expect(parseButtonValue(value)).toEqual({ action, id, versionToken: 'w0' });
    },
  );

  it.each(['back', 'constructor', ''])(
    'is ignored if it names "%s", which is no action of a card',
    (name) => {
      expect(parseButtonValue(`${name}|${id}|w0`)).toBeUndefined();
    },
  );

  it('carries the cluster whose follow-ups are to be closed', () => {
    const value = { action: 'close-follow-ups', id, versionToken: '', cluster: 'payments:1001' } as const;
    expect(parseButtonValue(encodeButtonValue(value))).toEqual(value);
  });
});
