import type { Session, TaskInfo } from "@aether-gateway/sdk";

/** A stored conversation of the user with one address. */
export interface Conversation {
  contextId: string;
  address: string;
  /** The time of its newest call, in milliseconds. */
  at: number;
}

/** Marks the console's context ids, so that it leaves the conversations of other applications alone. */
const prefix = "console:";
/** The gateway's limit. */
const maxContextBytes = 256;
/** The tasks that the first listing reads, and each later one. */
const firstListing = 500;
const laterListing = 50;

/** Returns 128 random bits. Pages that are served over plain HTTP lack crypto.randomUUID. */
export const randomId = (): string => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");

/** Returns the context id of a new conversation. */
export const newContext = (): string => prefix + randomId();

/** Returns the context id of the first conversation with an address. All tabs choose the same one, unless the address is too long for it. */
export function firstContext(address: string): string {
  return new TextEncoder().encode(prefix + address).length <= maxContextBytes ? prefix + address : newContext();
}

/** The user's conversations in one workspace, derived from the user's newest tasks. */
export class Directory {
  /** Newest first; at most one for each task of the first listing. The oldest are dropped. */
  conversations: readonly Conversation[] = [];
  /** The console's calls in the last listing, newest first. */
  calls: readonly TaskInfo[] = [];
  /** The first listing has succeeded or failed. */
  ready = false;
  #listed = false;

  constructor(private readonly session: Pick<Session, "tasks">) {}

  /** Lists the newest tasks again. */
  async refresh(): Promise<void> {
    try {
      const tasks = await this.session.tasks({ limit: this.#listed ? laterListing : firstListing });
      this.#listed = true;
      this.calls = tasks.filter((t) => t.call && t.contextId.startsWith(prefix));
      const listed = this.calls.map((t) => ({ contextId: t.contextId, address: t.targetTopic, at: Number(t.createdAt) * 1000 }));
      const newest = new Map<string, Conversation>();
      for (const c of [...listed, ...this.conversations]) if (!newest.has(c.contextId)) newest.set(c.contextId, c);
      this.conversations = [...newest.values()].slice(0, firstListing);
    } finally {
      this.ready = true;
    }
  }
}
