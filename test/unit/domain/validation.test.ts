import { describe, expect, it } from 'vitest';
import { validateEncryptionKey } from '../../../src/domain/request/validation.ts';

const SPECIALS = '~!@#%^&*_-+=\\|(){}[]:;,.?/';

describe('validateEncryptionKey', () => {
  it.each([
    ['12 characters of three kinds', 'Abcdefghijk1'],
    ['32 characters', `Aa1${'x'.repeat(29)}`],
    ['digits, lower case and specials', 'tide-river-42'],
    ['upper case, lower case and specials', 'Tide-River-Stone'],
    ['digits, upper case and specials', 'TIDE-RIVER-42'],
    ['every special character', `Aa${SPECIALS}`],
    ['a lone ampersand', 'Fish&Chips742'],
  ])('accepts a key with %s', (_, key) => {
    expect(validateEncryptionKey(key)).toBeUndefined();
  });

  it.each([
    ['no characters', '', 'wrong-length'],
    ['11 characters', 'Abcdefghij1', 'wrong-length'],
    ['33 characters', `Aa1${'x'.repeat(30)}`, 'wrong-length'],
    ['two kinds', 'abcdefghijk1', 'too-few-classes'],
    ['a leading space', ' Abcdefghijk1', 'invalid-character'],
    ['a dollar sign', 'Abcdefghijk1$', 'invalid-character'],
    ['a letter of another script', 'Пароль-Key-4242', 'invalid-character'],
    ['an emoji', 'Abcdefghijk1😀', 'invalid-character'],
    ['two hyphens from a phone', 'Abcdefghijk1—', 'long-dash'],
    ['an escaped ampersand', 'Fish&amp;Chips7', 'html-entity'],
  ])('rejects a key with %s', (_, key, code) => {
    expect(validateEncryptionKey(key)?.code).toBe(code);
  });
});
