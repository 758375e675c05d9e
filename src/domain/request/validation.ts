/** The encryption key of the credential file, and the phrase that confirms a request. The key is a secret: no sentence repeats it. */
const CHARACTER_CLASSES = [/[0-9]/, /[A-Z]/, /[a-z]/, /[~!@#%^&*_+=\\|(){}[\]:;,.?/-]/];

/** What is wrong with a key, exactly as it was typed; undefined when it may be used. */
export function validateEncryptionKey(key: string): string | undefined {
  if (/[–—]/.test(key)) return 'It has a long dash: phones make one of two hyphens. Type it without.';
  if ([...key].some((one) => !CHARACTER_CLASSES.some((kind) => kind.test(one))))
    return 'Use only A-Z, a-z, 0-9 and ~!@#%^&*_-+=\\|(){}[]:;,.?/ and no spaces.';
  // OCP takes 8, which are guessed too soon.
  if (key.length < 12 || key.length > 32) return `It has ${key.length} characters. Use 12 to 32.`;
  if (CHARACTER_CLASSES.filter((kind) => kind.test(key)).length < 3)
    return 'Use at least three of: digits, upper case, lower case, signs.';
  // If something on the way escaped an ampersand, the key that people stored would not open the file.
  return /&(amp|lt|gt);/.test(key) ? 'Leave out &amp; &lt; and &gt;' : undefined;
}

/** Upper and lower case do not matter. */
export function validateConfirmationPhrase(phrase: string): string | undefined {
  return /^\s*move\s+out\s*$/i.test(phrase) ? undefined : 'Type the two words: move out';
}
