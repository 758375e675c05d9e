import { describe, expect, it } from 'vitest';
import {
  validateConfirmationPhrase,
  validateEncryptionKey,
} from '../../../../src/domain/request/validation.ts';

const SPECIALS = '~!@#%^&*_-+=\\|(){}[]:;,.?/';

describe('validateEncryptionKey', () => {
  it.each([
    ['12 characters of three kinds', 'Abcdefghijk1'],
    ['32 characters', `Aa1${'x'.repeat(29)}`],
    ['digits, lower case and specials', 'tide-river-42'],
    ['upper case, lower case and specials', 'Tide-River-Stone'],
    ['digits, upper case and specials', 'TIDE-RIVER-42'],
    ['a lone ampersand', 'Fish&Chips742'],
    ['an entity name without its semicolon', 'Fish&ampChips7'],
    ['an entity that Slack does not produce', 'Fish&quot;Chips7'],
    ['two hyphens', 'Abcdefghijk1--'],
  ])('accepts a key with %s', (_, key) => {
    expect(validateEncryptionKey(key)).toBeUndefined();
  });

  it.each([
    ['11 characters', 'Abcdefghij1', 'wrong-length'],
    ['33 characters', `Aa1${'x'.repeat(30)}`, 'wrong-length'],
    ['only lower case and digits', 'abcdefghijk1', 'too-few-classes'],
    ['only digits and specials', '0123456789-!', 'too-few-classes'],
    ['a leading space', ' Abcdefghijk1', 'invalid-character'],
    ['a trailing line break', 'Abcdefghijk1\n', 'invalid-character'],
    ['an accented letter', 'Abcdefghijk1é', 'invalid-character'],
    ['a full-width digit', 'Abcdefghijk1１', 'invalid-character'],
    ['two hyphens from a phone', 'Abcdefghijk1—', 'long-dash'],
    ['an en dash', 'Abcdef–ghijk1', 'long-dash'],
    ['an escaped ampersand', 'Fish&amp;Chips7', 'html-entity'],
    ['an escaped less-than sign', '&lt;FishChips7', 'html-entity'],
    ['an escaped greater-than sign', 'FishChips7&gt;', 'html-entity'],
  ])('rejects a key with %s', (_, key, code) => {
    expect(validateEncryptionKey(key)?.code).toBe(code);
  });

  it.each([
    ['digit', '0123456789', 'Abcdefghijk'],
    ['uppercase letter', 'ABCDEFGHIJKLMNOPQRSTUVWXYZ', 'abcdefghij1'],
    ['lowercase letter', 'abcdefghijklmnopqrstuvwxyz', 'ABCDEFGHIJ1'],
    ['allowed symbol', SPECIALS, 'Abcdefghijk'],
  ])('counts every %s as a third class', (_, characters, twoClasses) => {
    expect([...characters].filter((character) => validateEncryptionKey(twoClasses + character))).toEqual([]);
  });

  it('rejects every other printable ASCII character', () => {
    const printable = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index));
    const rejected = printable.filter((character) => validateEncryptionKey(`Abcdef${character}ghijk1`));
    expect(rejected.join('')).toBe(' "$\'<>`');
  });
});

describe('validateConfirmationPhrase', () => {
  it.each([
    'move out',
    'MOVE OUT',
    'Move Out',
    'mOvE oUt',
    ' move out',
    'move out ',
    'move  out',
    'move\u00a0out',
  ])('accepts %j', (phrase) => {
    expect(validateConfirmationPhrase(phrase)).toBeUndefined();
  });

  it.each([
    '',
    ' ',
    'move',
    'out',
    'move ou',
    'ove out',
    'move outside',
    'move out now',
    'move out.',
    'remove out',
    'do not move out',
    '"move out"',
    'moveout',
    'move-out',
    'move it out',
    'moved out',
    'out move',
    'move out move out',
    'no\nmove out',
  ])('rejects %j', (phrase) => {
    expect(validateConfirmationPhrase(phrase)?.code).toBe('wrong-phrase');
  });
});
