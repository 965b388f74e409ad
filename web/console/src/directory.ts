import { AetherError, type Conversation, type OpenQuestion, type Session, type TaskInfo } from "@aether-gateway/sdk";
import { baseUrl } from "./base.ts";

/** An agent or a pool that the user may call. */
export interface Agent {
  address: string;
  name: string;
  description: string;
}

export async function listAgents(token: string, workspace: string, signal: AbortSignal): Promise<Agent[]> {
  const response: Response = await fetch(`${baseUrl}/console/agents/${encodeURIComponent(workspace)}`, { headers: { authorization: `Bearer ${token}` }, credentials: "omit", signal })
    .catch((cause: unknown) => Promise.reject(new AetherError("CLIENT_CONNECTION", String(cause), { cause })));
  const code: string = response.status === 401 ? "ERR_UNAUTHENTICATED" : response.status === 403 ? "ERR_PERMISSION_DENIED" : "ERR_UNAVAILABLE";
  if (!response.ok) throw new AetherError(code, `The agents could not be listed: ${await response.text()}`);
  return (await response.json()) as Agent[];
}

/** Returns the name of a listed agent, or else the implementation in its address. */
export const agentName = (agents: readonly Agent[] | undefined, address: string): string =>
  agents?.find((a) => a.address === address)?.name ?? /^(?:ag|tu|tb)::.+?::(.+?)(?:::|$)/.exec(address)?.[1] ?? address;

/** Returns the name of a user, an end user or an agent, without the rest of its address. */
export const personName = (principal: string): string => /^sv::[^#]*#(.+)/s.exec(principal)?.[1] ?? /^(?:us|sv)::(.+?)(?:::|$)/.exec(principal)?.[1] ?? agentName(undefined, principal);

/** Marks the context ids that the console makes. */
const prefix = "console:";
/** The gateway's limit. */
const maxContextBytes = 256;
/** The tasks that a listing reads, and the conversations or questions of one page. */
const listed = 50;

/** Returns 128 random bits. Pages that are served over plain HTTP lack crypto.randomUUID. */
export const randomId = (): string => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");

/** Returns the context id of a new conversation. */
export const newContext = (): string => prefix + randomId();

/** Returns the context id of the first conversation with an address. All tabs choose the same one, unless the address is too long for it. */
export function firstContext(address: string): string {
  return new TextEncoder().encode(prefix + address).length <= maxContextBytes ? prefix + address : newContext();
}

async function take<T>(items: AsyncIterable<T>, limit: number): Promise<T[]> {
  const taken: T[] = [];
  for await (const item of items) if (taken.push(item) >= limit) break;
  return taken;
}

/** Returns when a conversation has got its last request or reply; undefined if it does not exist. */
export async function lastUseOf(session: Pick<Session, "conversations">, contextId: string): Promise<Date | undefined> {
  for await (const conversation of session.conversations()) if (conversation.contextId === contextId) return conversation.lastUsed;
  return undefined;
}

/** The user's conversations, calls and open questions in one workspace. */
export class Directory {
  /** Last used first. */
  conversations: readonly Conversation[] = [];
  hasMore = false;
  /** The newest calls, newest first. */
  calls: readonly TaskInfo[] = [];
  /** The open questions that are in none of the user's conversations. */
  requests: readonly OpenQuestion[] = [];
  hasMoreRequests = false;
  /** The first listing has succeeded or failed. */
  ready = false;
  /** A listing has succeeded. */
  listed = false;
  #limit = listed;

  constructor(private readonly session: Pick<Session, "tasks" | "conversations" | "questions">) {}

  /** Makes later listings read one more page of conversations and of questions. */
  extend(): void {
    this.#limit += listed;
  }

  async refresh(): Promise<void> {
    const { session } = this;
    const limit: number = this.#limit;
    try {
      const [tasks, conversations, questions] = await Promise.all([session.tasks({ limit: listed }), take(session.conversations(), limit + 1), take(session.questions(), limit + 1)]);
      this.calls = tasks.filter((t) => t.call);
      this.conversations = conversations.slice(0, limit);
      this.hasMore = conversations.length > limit;
      this.requests = questions.slice(0, limit).filter((q) => q.contextId === "");
      this.hasMoreRequests = questions.length > limit;
      this.listed = true;
    } finally {
      this.ready = true;
    }
  }
}
