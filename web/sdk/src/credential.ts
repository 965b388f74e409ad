import type { TokenRequests } from "./connection/tokens.js";
import type { TokenReason } from "./options.js";

/** The token in use, and how to get another one. */
export class Credential {
  #token: string;
  readonly #provider: TokenRequests | undefined;
  /** The newest token of `reauthenticate`, until a gateway has accepted or rejected it. */
  offered: string | undefined;
  #onOffer: ((token: string) => void) | undefined;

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

  offer(token: string): void {
    this.offered = token;
    this.#onOffer?.(token);
  }

  /** Forgets an offered token, unless a newer one has replaced it. */
  withdraw(token: string): void {
    if (this.offered === token) this.offered = undefined;
  }

  /** Returns the token for a handshake. An offer ends the wait for the provider. */
  newest(reason: TokenReason): Promise<string> {
    return new Promise((resolve, reject) => {
      if (this.offered !== undefined) return resolve(this.offered);
      this.#onOffer = resolve;
      this.fetch(reason).then(resolve, reject);
    });
  }

  close(): void {
    this.#provider?.close();
  }
}
