// What has been said, kept for this tab: by the address of the other side.

/** How far a message of ours is, or "in" for one that came. */
export type State = "in" | "sending" | "stored" | "delivered" | "acked" | "expired" | "refused" | "unknown";

export interface Entry {
  id: string;
  /** The other side: whom it was sent to, or who sent it. */
  with: string;
  text: string;
  binary: boolean;
  cut: boolean;
  at: number;
  state: State;
  /** Where it was sent, if that is neither side, such as gu::demo. */
  via: string;
  /** Why it was refused. */
  code: string;
  reason: string;
  hint: string;
}

/** The most entries that are kept, the most characters of one, and of all; the oldest go. */
export const maxEntries = 300;
export const maxText = 8_000;
export const maxAll = 400_000;

/** Refusals that nothing but another address mends. */
const inVain: readonly string[] = ["ERR_INVALID_TOPIC", "ERR_INVALID_ARGUMENT", "ERR_PERMISSION_DENIED", "ERR_NOT_FOUND"];

/** Entries in order, within bounds. */
export class History {
  #entries: Entry[] = [];

  constructor(stored = "") {
    for (const e of parse(stored)) this.add(e);
  }

  get entries(): readonly Entry[] {
    return this.#entries;
  }

  has(id: string, other: string): boolean {
    return this.#entries.some((e) => e.id === id && e.with === other);
  }

  add(entry: Entry): void {
    const long = entry.text.length > maxText;
    this.#entries.push({ ...entry, text: long ? entry.text.slice(0, maxText) : entry.text, cut: entry.cut || long });
    let all = this.#entries.reduce((n, e) => n + e.text.length, 0);
    while (this.#entries.length > maxEntries || (all > maxAll && this.#entries.length > 1)) {
      all -= this.#entries.shift()?.text.length ?? 0;
    }
  }

  change(id: string, change: Partial<Entry>): void {
    this.#entries = this.#entries.map((e) => (e.id === id && e.state !== "in" ? { ...e, ...change } : e));
  }

  forget(other: string): void {
    this.#entries = this.#entries.filter((e) => e.with !== other);
  }

  /** How far a message of ours is. */
  state(id: string): State | undefined {
    return this.#entries.find((e) => e.id === id && e.state !== "in")?.state;
  }

  /** The last of our messages, sent since then, of which more may become known; at most so many. */
  open(most: number, since: number): string[] {
    return this.#entries.filter((e) => e.at >= since && (e.state === "stored" || e.state === "delivered" || e.state === "unknown")).slice(-most).map((e) => e.id);
  }

  /** Those we talk with, the last first; not those to whom all was refused for good. */
  others(): string[] {
    return [...new Set(this.#entries.filter((e) => !(e.state === "refused" && inVain.includes(e.code))).map((e) => e.with).reverse())];
  }

  stored(): string {
    return JSON.stringify(this.#entries);
  }
}

const states: readonly string[] = ["in", "sending", "stored", "delivered", "acked", "expired", "refused", "unknown"];

/** Reads what was stored; what cannot be read is nothing. */
function parse(stored: string): Entry[] {
  try {
    const list: unknown = JSON.parse(stored || "[]");
    if (!Array.isArray(list)) return [];
    return list.slice(-maxEntries).flatMap((x: unknown): Entry[] => {
      if (typeof x !== "object" || x === null) return [];
      const e = x as Record<string, unknown>;
      const text = (k: string) => (typeof e[k] === "string" ? (e[k] as string) : "");
      if (text("with") === "" || !states.includes(text("state"))) return [];
      // What was being sent when the page went is not known any more.
      const state = text("state") === "sending" ? "unknown" : (text("state") as State);
      return [{
        id: text("id"), with: text("with"), text: text("text"), binary: e["binary"] === true, cut: e["cut"] === true,
        at: typeof e["at"] === "number" ? e["at"] : 0, state, via: text("via"), code: text("code"), reason: text("reason"), hint: text("hint"),
      }];
    });
  } catch {
    return [];
  }
}

/** What may help whoever reads a refusal. */
export function hintOf(code: string, retryable: boolean, retryAfterMs: number): string {
  switch (code) {
    case "ERR_PERMISSION_DENIED":
      return "Users may send to agents, tasks, workers and users in their current workspace.";
    case "ERR_INVALID_TOPIC":
      return "An address looks like ag::demo::echo::1.";
    case "ERR_PAYLOAD_TOO_LARGE":
      return "Send a smaller message.";
    case "ERR_UNAUTHENTICATED":
      return "Sign in with another token.";
    case "CLIENT_UNKNOWN_OUTCOME":
    case "CLIENT_CLOSED":
      return "The message may still have been stored.";
  }
  if (retryAfterMs > 0) return `Try again in ${Math.ceil(retryAfterMs / 1000)} s.`;
  return retryable ? "Try again." : "";
}
