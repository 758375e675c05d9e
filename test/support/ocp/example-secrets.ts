/** A valid key for the credential file, as a requester would type it. */
export const ENCRYPTION_KEY = 'Correct-Horse-7-Battery';

/** The password of both accounts of every example cluster. */
export const EXAMPLE_PASSWORD = 'example-sys';
