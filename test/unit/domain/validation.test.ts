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
    ['no characters', '', '0 characters'],
    ['11 characters', 'Abcdefghij1', '11 characters'],
    ['33 characters', `Aa1${'x'.repeat(30)}`, '33 characters'],
    ['two kinds', 'abcdefghijk1', 'three of'],
    ['a leading space', ' Abcdefghijk1', 'no spaces'],
    ['a dollar sign', 'Abcdefghijk1$', 'Use only'],
    ['a letter of another script', 'Пароль-Key-4242', 'Use only'],
    ['an emoji', 'Abcdefghijk1😀', 'Use only'],
    ['two hyphens from a phone', 'Abcdefghijk1—', 'two hyphens'],
    ['an escaped ampersand', 'Fish&amp;Chips7', 'Leave out'],
  ])('rejects a key with %s', (_, key, message) => {
    expect(validateEncryptionKey(key)).toContain(message);
  });
});
