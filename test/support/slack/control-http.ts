/** An HTTP client for the control API that the Slack simulator's web page uses. */
export class ControlApiClient {
  readonly #baseUrl: string;

  /** `baseUrl` is the URL of the simulator's web page. */
  constructor(baseUrl: string) {
    this.#baseUrl = baseUrl;
  }

  /** Sends a GET request and parses the JSON response. Throws on an error status. */
  async get<Result>(path: string, query: { readonly [name: string]: string } = {}): Promise<Result> {
    return (await this.#parseJson(await fetch(this.url(path, query)), path)) as Result;
  }

  /** Sends a POST request and parses the JSON response. Throws on an error status. */
  async post<Result>(path: string, body: object): Promise<Result> {
    const response = await fetch(this.url(path), { method: 'POST', body: JSON.stringify(body) });
    return (await this.#parseJson(response, path)) as Result;
  }

  /** Builds the URL of an endpoint under `/local`. */
  url(path: string, query: { readonly [name: string]: string } = {}): URL {
    const url = new URL(`local/${path}`, this.#baseUrl);
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
    return url;
  }

  async #parseJson(response: Response, path: string): Promise<unknown> {
    const text = await response.text();
    if (!response.ok)
      throw new Error(`The Slack simulator rejected ${path} with ${response.status}: ${text}`);
    return JSON.parse(text);
  }
}
