import type { InputError } from '../../domain/request/validation.ts';

/** Formats why the encryption key or the confirmation phrase is invalid, as plain text. */
export function formatInputError(error: InputError | undefined): string | undefined {
  switch (error?.code) {
    case undefined:
      return undefined;
    case 'long-dash':
      return 'The key contains a long dash. Phones often replace two hyphens with one, so avoid typing two in a row.';
    case 'invalid-character':
      return 'Use only A-Z, a-z, 0-9 and ~!@#%^&*_-+=\\|(){}[]:;,.?/ with no spaces.';
    case 'wrong-length':
      return `Use 12 to 32 characters. This key has ${error.length}.`;
    case 'too-few-classes':
      return 'Use at least three of: upper case, lower case, digits, symbols.';
    case 'html-entity':
      return 'The key cannot contain &amp; &lt; or &gt; because Slack may alter them.';
    case 'wrong-phrase':
      return 'Type "move out" to confirm.';
  }
}
