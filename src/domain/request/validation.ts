/** Validates the credential file's encryption key and the confirmation phrase. No result repeats the key. */

/** The digits, letters and symbols that OCP allows in a key. A key must use at least three of the four classes. */
const CHARACTER_CLASSES = [/[0-9]/, /[A-Z]/, /[a-z]/, /[~!@#%^&*_+=\\|(){}[\]:;,.?/-]/];

/** Why an encryption key or a confirmation phrase is invalid. */
export type InputError =
  | { readonly code: 'long-dash' | 'invalid-character' | 'too-few-classes' | 'html-entity' | 'wrong-phrase' }
  | { readonly code: 'wrong-length'; readonly length: number };

/** An en dash or an em dash. */
const LONG_DASH_PATTERN = /[\u2013\u2014]/;

/** Validates a key exactly as it was typed. Returns `undefined` if the key is valid. */
export function validateEncryptionKey(key: string): InputError | undefined {
  // A long dash looks like the hyphen, which is allowed, so it has an error of its own.
  if (LONG_DASH_PATTERN.test(key)) return { code: 'long-dash' };

  const isAllowed = (character: string) => CHARACTER_CLASSES.some((pattern) => pattern.test(character));
  if (![...key].every(isAllowed)) return { code: 'invalid-character' };

  // OCP accepts 8 characters, but such a key is too easy to guess.
  if (key.length < 12 || key.length > 32) return { code: 'wrong-length', length: key.length };

  const usedClasses = CHARACTER_CLASSES.filter((pattern) => pattern.test(key));
  if (usedClasses.length < 3) return { code: 'too-few-classes' };

  // Slack writes `&`, `<` and `>` as `&amp;`, `&lt;` and `&gt;`. A key with one of those may thus differ from what the
  // user typed and saved, and the saved key would then not open the credential file.
  return /&(amp|lt|gt);/.test(key) ? { code: 'html-entity' } : undefined;
}

/** Checks for "move out" in any letter case. Returns `undefined` if it matches. */
export function validateConfirmationPhrase(phrase: string): InputError | undefined {
  return /^\s*move\s+out\s*$/i.test(phrase) ? undefined : { code: 'wrong-phrase' };
}
