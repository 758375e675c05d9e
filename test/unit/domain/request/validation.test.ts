import { expect, it } from 'vitest';
import {
  validateConfirmationPhrase,
  validateEncryptionKey,
} from '../../../../src/domain/request/validation.ts';
import { testRule } from '../../../support/domain/rule-table.ts';

testRule('validates the key', validateEncryptionKey, [
  'Abcdefghij1 | wrong-length 11',
  'Abcdefghijklmnopqrstuvwxyz123456 |',
  'Abcdefghijklmnopqrstuvwxyz1234567 | wrong-length 33',
  'tide--river-42 |',
  'TIDE-RIVER-42 |',
  'abcdefghijk1 | too-few-classes',
  '0123456789-! | too-few-classes',
  'Abcdefghijk1é | invalid-character',
  'Abcdefghijk1１ | invalid-character',
  'Abcdef\nghijk1 | invalid-character',
  'Abcdefghijk1— | long-dash',
  'Abcdef–ghijk1 | long-dash',
  'Fish&ampChips&quot;7 |',
  'Fish&amp;Chips7 | html-entity',
  '&lt;FishChips7 | html-entity',
  'FishChips7&gt; | html-entity',
]);

it.each([
  ['0123456789~!@#%^&*_-+=\\|(){}[]:;,.?/', 'Abcdefghijk'],
  ['ABCDEFGHIJKLMNOPQRSTUVWXYZ', 'abcdefghij1'],
  ['abcdefghijklmnopqrstuvwxyz', 'ABCDEFGHIJ1'],
])('counts each of %s as a third class', (characters, twoClasses) => {
  expect([...characters].filter((character) => validateEncryptionKey(twoClasses + character))).toEqual([]);
});

it.each([...' \n"$\'<>`'])('rejects %j at either end of a key', (character) => {
  for (const key of [`${character}Abcdefghijk1`, `Abcdefghijk1${character}`])
    expect(validateEncryptionKey(key)?.code).toBe('invalid-character');
});

it.each(['MOVE OUT', ' Move  out ', 'move\u00a0out'])('accepts the phrase %j', (phrase) => {
  expect(validateConfirmationPhrase(phrase)).toBeUndefined();
});

it.each(['', 'move', 'move out.', 'move out now', 'do not move out', 'moveout', 'move-out', 'no\nmove out'])(
  'rejects the phrase %j',
  (phrase) => {
    expect(validateConfirmationPhrase(phrase)?.code).toBe('wrong-phrase');
  },
);
