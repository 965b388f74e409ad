import type { TokenRequests } from "./connection/tokens.js";
import type { TokenReason } from "./options.js";

/** How many tokens of a provider may be refused in a row. */
export const maxRefused = 3;

/** The token in use, and how to get another one. */
export class Credential {
  #token: string;
  readonly #provider: TokenRequests | undefined;

  constructor(token: string, provider: TokenRequests | undefined) {
    this.#token = token;
    this.#provider = provider;
  }

  get token(): string {
    return this.#token;
  }

  /** From now on. */
  use(token: string): void {
    this.#token = token;
  }

  /** Whether another one can be had. */
  get renewable(): boolean {
    return this.#provider !== undefined;
  }

  /** Asks for one; what is asked meanwhile gets the same answer. Does not use it yet. */
  fetch(reason: TokenReason): Promise<string> {
    return this.#provider?.fetch(reason) ?? Promise.resolve(this.#token);
  }

  close(): void {
    this.#provider?.close();
  }
}
