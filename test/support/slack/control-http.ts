import { request } from 'undici';

/** An HTTP client for the control API that the Slack simulator's web page uses. */
export class ControlApiClient {
  readonly #baseUrl: string;

  /** `baseUrl` is the URL of the simulator's web page. */
  constructor(baseUrl: string) {
    this.#baseUrl = baseUrl;
  }

  /** Sends a GET request and parses the JSON response. Throws on an error status. */
  async get<Result>(path: string, query: { readonly [name: string]: string } = {}): Promise<Result> {
    return (await this.#send(this.url(path, query), { method: 'GET' })) as Result;
  }

  /** Sends a POST request and parses the JSON response. Throws on an error status. */
  async post<Result>(path: string, body: object): Promise<Result> {
    return (await this.#send(this.url(path), { method: 'POST', body: JSON.stringify(body) })) as Result;
  }

  /** Builds the URL of an endpoint under `/local`. */
  url(path: string, query: { readonly [name: string]: string } = {}): URL {
    const url = new URL(`local/${path}`, this.#baseUrl);
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    return url;
  }

  /** Tests poll the API, and `fetch` takes several times as much processor time as `request`. */
  async #send(
    url: URL,
    options: { readonly method: 'GET' | 'POST'; readonly body?: string },
  ): Promise<unknown> {
    const { statusCode, body } = await request(url, options);
    const text = await body.text();
    if (statusCode >= 300) {
      throw new Error(`The Slack simulator rejected ${url.pathname} with ${statusCode}: ${text}`);
    }
    return JSON.parse(text);
  }
}
