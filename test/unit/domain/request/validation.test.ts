/**
 * The checks of the credential file's encryption key and of the confirmation phrase. A valid input has no error.
 *
 * A key has 12 to 32 characters from at least three of four classes: digits, uppercase letters, lowercase letters, and
 * the symbols that OCP accepts. No other character is allowed.
 */
import { describe, expect, it } from 'vitest';
import {
  validateConfirmationPhrase,
  validateEncryptionKey,
} from '../../../../src/domain/request/validation.ts';

describe('an encryption key', () => {
  it('is too short with 11 characters', () => {
    expect(validateEncryptionKey('Abcdefghij1')).toEqual({ code: 'wrong-length', length: 11 });
  });

  it('may have 32 characters', () => {
    expect(validateEncryptionKey('Ab1'.padEnd(32, 'x'))).toBeUndefined();
  });

  it('is too long with 33 characters', () => {
    expect(validateEncryptionKey('Ab1'.padEnd(33, 'x'))).toEqual({ code: 'wrong-length', length: 33 });
  });

  it.each(['tide--river-42', 'TIDE-RIVER-42'])(
    'needs only one letter case if it has digits and symbols, like %j',
    (key) => {
      expect(validateEncryptionKey(key)).toBeUndefined();
    },
  );

  it.each(['abcdefghijk1', '0123456789-!'])('is rejected with only two classes, like %j', (key) => {
    expect(validateEncryptionKey(key)).toEqual({ code: 'too-few-classes' });
  });

  it.each<{ title: string; twoClasses: string; characters: string }>([
    { title: 'can have any digit as its third class', twoClasses: 'Abcdefghijk', characters: '0123456789' },
    {
      title: "can have any of OCP's symbols as its third class",
      twoClasses: 'Abcdefghijk',
      characters: '~!@#%^&*_-+=\\|(){}[]:;,.?/',
    },
    {
      title: 'can have any uppercase letter as its third class',
      twoClasses: 'abcdefghij1',
      characters: 'ABCDEFGHIJKLMNOPQRSTUVWXYZ',
    },
    {
      title: 'can have any lowercase letter as its third class',
      twoClasses: 'ABCDEFGHIJ1',
      characters: 'abcdefghijklmnopqrstuvwxyz',
    },
  ])('$title', ({ twoClasses, characters }) => {
    const keys = [...characters].map((character) => twoClasses + character);

    const invalidKeys = keys.filter((key) => validateEncryptionKey(key) !== undefined);

    expect(invalidKeys).toEqual([]);
  });

  it.each<{ title: string; key: string }>([
    { title: 'must not have an accented letter', key: 'Abcdefghijk1é' },
    { title: 'must not have a full-width digit', key: 'Abcdefghijk1１' },
    { title: 'must not have a line break inside', key: 'Abcdef\nghijk1' },
  ])('$title', ({ key }) => {
    expect(validateEncryptionKey(key)).toEqual({ code: 'invalid-character' });
  });

  it.each([...' \n"$\'<>`'])(
    'must not begin or end with %j, which is in no class and is not trimmed',
    (character) => {
      expect(validateEncryptionKey(`${character}Abcdefghijk1`)).toEqual({ code: 'invalid-character' });
      expect(validateEncryptionKey(`Abcdefghijk1${character}`)).toEqual({ code: 'invalid-character' });
    },
  );

  it.each(['Abcdefghijk1—', 'Abcdef–ghijk1'])(
    'gets its own error for the long dash in %j, which looks like an allowed hyphen',
    (key) => {
      expect(validateEncryptionKey(key)).toEqual({ code: 'long-dash' });
    },
  );

  // If a character was escaped in transit, the key that the user has saved would not open the file.
  it.each(['Fish&amp;Chips7', '&lt;FishChips7', 'FishChips7&gt;'])(
    'is rejected if it looks as if Slack had escaped one of its characters, like %j',
    (key) => {
      expect(validateEncryptionKey(key)).toEqual({ code: 'html-entity' });
    },
  );

  // `&amp` lacks its semicolon here, and Slack never writes `&quot;`.
  it('may have an ampersand that starts none of the entities that Slack writes: &amp;, &lt; and &gt;', () => {
    expect(validateEncryptionKey('Fish&ampChips&quot;7')).toBeUndefined();
  });
});

describe('the confirmation phrase "move out"', () => {
  it.each(['MOVE OUT', ' Move  out ', 'move\u00a0out'])(
    'is accepted in any letter case and with any kind of space, like %j',
    (phrase) => {
      expect(validateConfirmationPhrase(phrase)).toBeUndefined();
    },
  );

  it.each([
    '',
    'move',
    'move out.',
    'move out now',
    'do not move out',
    'moveout',
    'move-out',
    'no\nmove out',
  ])('is not matched by %j, because it must be exactly those two words', (phrase) => {
    expect(validateConfirmationPhrase(phrase)).toEqual({ code: 'wrong-phrase' });
  });
});
