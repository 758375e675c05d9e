import { randomBytes } from 'node:crypto';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/** Generates random characters that are valid in a Slack ID. */
export function generateId(length = 10): string {
  return [...randomBytes(length)].map((byte) => ALPHABET[byte % ALPHABET.length]).join('');
}

/** Generates Slack timestamps. They increase strictly, so they are unique and sortable. */
export class TimestampGenerator {
  #lastMicros = 0;
  readonly #now: () => number;

  /** @param now Returns the time in milliseconds since the epoch. */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** Returns the next timestamp, for example `1700000000.000200`. */
  next(): string {
    this.#lastMicros = Math.max(Math.floor(this.#now() * 1000), this.#lastMicros + 1);
    const micros = String(this.#lastMicros % 1_000_000).padStart(6, '0');
    return `${Math.floor(this.#lastMicros / 1_000_000)}.${micros}`;
  }
}
