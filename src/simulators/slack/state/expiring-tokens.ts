import { SlackApiError } from '../errors.ts';
import { generateId } from './ids.ts';

interface TokenPolicy {
  readonly uses: number;
  readonly ttlMs: number;
  /** Slack's error code for each way in which a token can be invalid. */
  readonly errorCodes: { readonly unknown: string; readonly used: string; readonly expired: string };
}

/** Where messages sent to a `response_url` are posted. */
export interface ResponseUrlTarget {
  readonly user: string;
  readonly channel: string;
  /** The thread of the message that was clicked. */
  readonly threadTs?: string;
}

/** Issues tokens that expire after a time or a number of uses, such as trigger IDs and response URLs. */
export class ExpiringTokens<Value> {
  readonly #byId = new Map<string, { readonly value: Value; readonly issuedAt: number; uses: number }>();
  readonly #now: () => number;
  readonly #policy: TokenPolicy;

  constructor(now: () => number, policy: TokenPolicy) {
    this.#now = now;
    this.#policy = policy;
  }

  issue(value: Value): string {
    const id = generateId(24);
    this.#byId.set(id, { value, issuedAt: this.#now(), uses: 0 });
    return id;
  }

  /** Consumes one use of a token and returns its value, or an error if the token is no longer valid. */
  use(id: string): Value | SlackApiError {
    const { uses, ttlMs, errorCodes } = this.#policy;
    const token = this.#byId.get(id);
    if (!token) return new SlackApiError(errorCodes.unknown);
    if (token.uses >= uses) return new SlackApiError(errorCodes.used);
    if (this.#now() - token.issuedAt > ttlMs) return new SlackApiError(errorCodes.expired);
    token.uses += 1;
    return token.value;
  }
}
