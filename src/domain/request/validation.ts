/** Validates the credential file's encryption key and the confirmation phrase. No message repeats the key. */

const CHARACTER_CLASSES = [/[0-9]/, /[A-Z]/, /[a-z]/, /[~!@#%^&*_+=\\|(){}[\]:;,.?/-]/];

/** Validates a key exactly as it was typed. Returns a user-facing error, or `undefined` if the key is valid. */
export function validateEncryptionKey(key: string): string | undefined {
  if (/[–—]/.test(key)) return 'It has a long dash: phones make one of two hyphens. Type it without.';
  if ([...key].some((character) => !CHARACTER_CLASSES.some((pattern) => pattern.test(character))))
    return 'Use only A-Z, a-z, 0-9 and ~!@#%^&*_-+=\\|(){}[]:;,.?/ and no spaces.';
  // OCP accepts 8 characters, but such a key is too easy to guess.
  if (key.length < 12 || key.length > 32) return `It has ${key.length} characters. Use 12 to 32.`;
  if (CHARACTER_CLASSES.filter((pattern) => pattern.test(key)).length < 3)
    return 'Use at least three of: digits, upper case, lower case, signs.';
  // If an ampersand was HTML-escaped in transit, the key that the user saved would not open the file.
  return /&(amp|lt|gt);/.test(key) ? 'Leave out &amp; &lt; and &gt;' : undefined;
}

/** Checks for "move out" in any letter case. Returns a user-facing error, or `undefined` if it matches. */
export function validateConfirmationPhrase(phrase: string): string | undefined {
  return /^\s*move\s+out\s*$/i.test(phrase) ? undefined : 'Type the two words: move out';
}
