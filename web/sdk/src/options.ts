import type { Transport } from "@connectrpc/connect";
import type { Card } from "./connection/card.js";
import { AetherError } from "./errors.js";
import type { Filter } from "./filters.js";
import { checkFilters } from "./filters.js";
import { randomId } from "./ids.js";
import { wellFormed } from "./base/text.js";

/** The reason for a call of the token provider. */
export type TokenReason =
  /** A session begins. */
  | "connect"
  /** The gateway has announced that the token in use is about to expire. */
  | "expiring"
  /** The gateway rejected the previous token. */
  | "refused";

/**
 * Returns a token that will stay valid for some time. A provider that caches tokens must return a new one if the reason
 * is "refused". Calls are never concurrent, unless one exceeds `tokenTimeoutMs`. `signal` aborts at that
 * timeout or the session's end; pass it to `fetch`.
 *
 * If the gateway rejects the token at a reconnect, the SDK tries new tokens for 30 seconds, and then closes the
 * session. `await session.ended` returns the reason.
 */
export type TokenProvider = (why: { reason: TokenReason; signal?: AbortSignal }) => string | Promise<string>;

/** An agent: its workspace, implementation and specifier. */
export interface AgentIdentity {
  workspace: string;
  implementation: string;
  specifier: string;
}

/** A worker in the pool of an implementation (`ta`) or, with a specifier, a unique task (`tu`). */
export interface WorkerIdentity {
  workspace: string;
  implementation: string;
  specifier?: string;
}

/** A service (`sv`). Without a specifier it is one replica, and all replicas share their calls and conversations. */
export interface ServiceIdentity {
  implementation: string;
  specifier?: string;
}

/** The options of `connect`. `url`, a token and one of `user`, `agent`, `worker` and `service` are required, unless the environment has them; see `url`. */
export interface ConnectOptions {
  /**
   * The gateway's HTTP URL, for example `https://gateway.example.com`, or a list of failover URLs of one deployment. If a Node
   * program omits it, the environment provides it, and the credential and the identity unless they are set; see `launchOptions`.
   */
  url?: string | readonly string[];
  /** The credential: a JWT, an API key or a launch's task token. When it expires the session ends, unless {@link Session.reauthenticate} provides a new one. */
  token?: string;
  /** Fetches tokens, at connect and for renewals. */
  tokenProvider?: TokenProvider;
  /**
   * The timeout of one call of `tokenProvider`, after which the SDK aborts its signal and calls it again. The SDK still
   * uses a late answer. The default is 10 s.
   */
  tokenTimeoutMs?: number;
  /** The user id; the token must belong to this user. */
  user?: string;
  /** Connect as an agent instead of a user, typically in Node. Without a specifier it is one replica: a worker of the pool. */
  agent?: AgentIdentity | WorkerIdentity;
  /** Connect as a service, such as a web backend. A replica needs a credential for every specifier. */
  service?: ServiceIdentity;
  /** Connect as a task. Pool workers compete for the messages to `tb::WORKSPACE::IMPLEMENTATION`. */
  worker?: WorkerIdentity;
  /**
   * A durable pool keeps its jobs while it has no worker. By default, a worker makes its pool durable when it first asks for a job.
   * With true it does so at the connect, and with false never.
   */
  durable?: boolean;
  /**
   * How many messages the handlers process at once; default 1, at most 1024. Each sender's messages run in order, and
   * different senders run in parallel.
   */
  concurrency?: number;
  /** Lets the messages of one sender run in parallel. It has no effect unless `concurrency` is above 1. */
  unordered?: boolean;
  /**
   * Keeps the order of messages across a retry. The session retries a failed message itself, with backoff, and handles no
   * later one meanwhile. After 20 tries the message becomes a dead letter. A try during an outage of the gateway does not
   * count, and broadcasts are not retried. `close` does not wait for a backoff; the next process begins with that message.
   * It is rejected for a pool's worker, with `ack: "manual"`, and with a `concurrency` above 1.
   */
  inOrder?: boolean;
  /**
   * The user's window, whose address is `us::USER::WINDOW`. By default each tab has its own id in sessionStorage, so
   * that a reloaded page gets its backlog. Outside a browser the default is a new id each time.
   *
   * If a page opens several sessions for one user, give each a `windowId`.
   */
  windowId?: string;
  /** A user's first workspace. Defaults to the token's only workspace, or none. */
  workspace?: string;
  /** Selects broadcasts and progress reports; no filters means all. */
  filters?: readonly Filter[];
  /** Also deliver this session's own broadcasts. */
  echo?: boolean;
  /**
   * After a reconnect or a page's reload, delivers the `uw`, `gu` and `ga` messages that the session has missed, in order
   * for each address, or else a `gap` event. Gaps that arrive before the first listener wait for it. With `concurrency`
   * or a fair filter, a reload repeats the broadcasts that had overtaken a queued one. It is the default for a user and for an agent.
   */
  recover?: boolean;
  /** "auto": a message is acknowledged when its handlers have returned. "manual": by {@link Message.ack}. */
  ack?: "auto" | "manual";
  /** The maximum number of unacknowledged messages in flight; default 64, or `concurrency` if that is more. */
  maxUnacked?: number;
  /**
   * The number of broadcasts buffered for the handlers; default 1024. A full buffer drops the oldest and reports a
   * gap.
   */
  sharedBuffer?: number;
  /** How many tasks the gateway assigns to this agent at once, and how many handlers of `serveTasks` run; default 16, at most 1024. Further tasks stay queued. */
  maxTasks?: number;
  /**
   * Lets the gateway end a worker's session when its event loop has not run for about 20 s, so that the calls of a
   * frozen process go to another worker. Set it unless handlers block the loop for that long; default false.
   */
  proofOfLife?: boolean;
  /** The card of an agent or a worker, announced at each connect. */
  card?: Card;
  /** The default of {@link SendOptions.failFast}. It also makes other throttled calls fail at once. */
  failFast?: boolean;
  /**
   * Sends, requests and replies wait while the gateway's log is unavailable, as a post does. They keep their order, and are
   * stored once. The wait ends at a send's `timeoutMs`, or after two minutes without one. Otherwise, or with `failFast`, a send
   * fails within 6 s. It is the default of a session that has a handler of messages, tasks or calls, unless it is a user's.
   */
  waitForLog?: boolean;
  /**
   * The maximum number of sends in flight; default 1024. Further sends wait, or fail with `failFast`. Unless you set it, only
   * `pendingBytes` blocks a post while the gateway reports that its log is unavailable. The further posts wait in memory, in order.
   */
  maxPending?: number;
  /** The maximum payload bytes in flight; default 16 MiB. Further sends wait, or fail with `failFast`. */
  pendingBytes?: number;
  /**
   * How long `connect` retries transient failures; default 15 s. It also limits the wait for a window that another
   * session holds; a crashed gateway holds one for 5 s.
   */
  connectTimeoutMs?: number;
  /** How long SIGTERM and `close` wait for running work; default 30 s, and 5 s for a user. */
  closeTimeoutMs?: number;
  /** The timeout of one connection attempt; default 10 s. */
  attemptTimeoutMs?: number;
  /** The bounds of the exponential backoff, with jitter, between connection attempts; default 200 ms and 10 s. */
  minBackoffMs?: number;
  maxBackoffMs?: number;
  /** Aborts `connect`. It does not affect the session afterwards. */
  signal?: AbortSignal;
  /** Shown to operators, for example `shop-chat/1.4`. */
  name?: string;
  /** Creates the transport for a URL; the default is gRPC-Web over fetch. For tests and interceptors. With your own, only whole messages show that a slow link is alive. */
  transport?: (url: string) => Transport;
  /** Receives errors thrown by listeners and handlers; by default they go to the console. */
  onListenerError?: (reason: unknown) => void;
}

/** The options with their defaults, and checked. */
export interface Settings {
  urls: string[];
  identity: { user: string } | { agent: AgentIdentity } | { worker: WorkerIdentity } | { service: Required<ServiceIdentity> & { replica: boolean } };
  /** The identity is a pool worker. */
  pooled: boolean;
  durable: boolean | undefined;
  concurrency: number;
  unordered: boolean;
  inOrder: boolean;
  windowId: string;
  workspace: string;
  filters: readonly Filter[];
  echo: boolean;
  recover: boolean;
  tokenTimeoutMs: number;
  manual: boolean;
  maxUnacked: number;
  maxTasks: number;
  proofOfLife: boolean;
  card: Card | undefined;
  failFast: boolean;
  waitForLog: boolean | undefined;
  sharedBuffer: number;
  maxPending: number;
  buffersPosts: boolean;
  pendingBytes: number;
  closeTimeoutMs: number;
  connectTimeoutMs: number;
  attemptTimeoutMs: number;
  minBackoffMs: number;
  maxBackoffMs: number;
  name: string;
}

/** Bounds each text option, so that the first frame fits. The gateway applies the exact limits. */
const maxOptionText: number = 128 << 10;

/** Checks all options at once. */
export function settle(o: ConnectOptions): Settings {
  const wrong: string[] = [];
  const number = (name: keyof ConnectOptions, fallback: number, most: number) => {
    const v = o[name] as number | undefined;
    if (v === undefined) return fallback;
    if (typeof v !== "number" || !(v >= 1 && v <= most)) wrong.push(`${name} is ${v}, not in 1..${most}`);
    return v;
  };
  const urls = (typeof o.url === "string" ? [o.url] : [...(o.url ?? [])]).map((url) => plainUrl(url, wrong));
  if (urls.length === 0) wrong.push("url is missing");
  if ((o.token === undefined) === (o.tokenProvider === undefined)) wrong.push("either token or tokenProvider is needed");
  if (o.token === "") wrong.push("token is empty");
  if ([o.user, o.agent, o.worker, o.service].filter((id) => id !== undefined).length !== 1) wrong.push("exactly one of user, agent, worker and service is needed");
  if (o.user === "") wrong.push("user is empty");
  if (o.agent && (!o.agent.workspace || !o.agent.implementation || o.agent.specifier === "")) {
    wrong.push("agent needs workspace, implementation and specifier");
  }
  if (o.worker && (!o.worker.workspace || !o.worker.implementation)) wrong.push("worker needs workspace and implementation");
  if (o.service && (!o.service.implementation || o.service.specifier === "")) wrong.push("service needs an implementation, and a specifier that is absent or not empty");
  const identity = identityOf(o);
  const pooled = "worker" in identity && !identity.worker.specifier;
  if (o.durable && !pooled) wrong.push("durable is for pool workers");
  const concurrency = number("concurrency", 1, 1024);
  if (concurrency % 1 > 0) wrong.push("concurrency must be a whole number");
  if ((o.agent || o.worker || o.service) && (o.windowId !== undefined || o.workspace !== undefined)) wrong.push("windowId and workspace are for users");
  if (o.windowId === "") wrong.push("windowId is empty");
  if (o.ack !== undefined && o.ack !== "auto" && o.ack !== "manual") wrong.push(`ack is ${String(o.ack)}`);
  if (typeof (o.recover ?? false) !== "boolean") wrong.push("recover must be true or false");
  if (typeof (o.inOrder ?? false) !== "boolean") wrong.push("inOrder must be true or false");
  if (o.inOrder && pooled) wrong.push("inOrder is not for pool workers, because they share their jobs");
  if (o.inOrder && (o.ack === "manual" || concurrency > 1)) wrong.push('inOrder allows neither ack: "manual" nor a concurrency above 1');
  wrong.push(...checkFilters(o.filters ?? []));
  const settings: Settings = {
    urls,
    identity,
    pooled,
    durable: o.durable,
    concurrency,
    unordered: o.unordered ?? false,
    inOrder: o.inOrder ?? false,
    windowId: o.windowId ?? "",
    workspace: o.workspace ?? "",
    filters: [...(o.filters ?? [])],
    echo: o.echo ?? false,
    recover: o.recover ?? ("user" in identity || "agent" in identity),
    tokenTimeoutMs: number("tokenTimeoutMs", 10_000, 3_600_000),
    manual: o.ack === "manual",
    maxUnacked: number("maxUnacked", Math.max(64, concurrency), 4096),
    maxTasks: number("maxTasks", 16, 1024),
    proofOfLife: o.proofOfLife ?? false,
    card: o.card,
    failFast: o.failFast ?? false,
    waitForLog: o.waitForLog,
    sharedBuffer: number("sharedBuffer", 1024, 1 << 20),
    maxPending: number("maxPending", 1024, 4096),
    buffersPosts: o.maxPending === undefined,
    pendingBytes: number("pendingBytes", 16 << 20, 1 << 30),
    connectTimeoutMs: number("connectTimeoutMs", 15_000, 3_600_000),
    closeTimeoutMs: number("closeTimeoutMs", "user" in identity ? 5000 : 30_000, 2 ** 31 - 1),
    attemptTimeoutMs: number("attemptTimeoutMs", 10_000, 600_000),
    minBackoffMs: number("minBackoffMs", 200, 600_000),
    maxBackoffMs: number("maxBackoffMs", 10_000, 3_600_000),
    name: o.name ?? "",
  };
  if (settings.maxUnacked % 1 > 0 || settings.maxTasks % 1 > 0) wrong.push("maxUnacked and maxTasks must be whole numbers");
  for (const name of ["identity", "windowId", "workspace", "filters", "name"] as const) {
    if (!wellFormed(settings[name])) wrong.push(`${name} has a lone surrogate`);
    else if (JSON.stringify(settings[name]).length > maxOptionText) wrong.push(`${name} is too long`);
  }
  if (typeof o.token === "string" && !fitsHeader(o.token)) wrong.push("token has characters that a header cannot carry");
  if (settings.minBackoffMs > settings.maxBackoffMs) wrong.push("minBackoffMs is above maxBackoffMs");
  if (wrong.length > 0) throw invalid(wrong.join("; "));
  return settings;
}

export function fitsHeader(token: string): boolean {
  return !/[^ -~]/.test(token.trim());
}

function identityOf({ user = "", agent, worker, service }: ConnectOptions): Settings["identity"] {
  if (service) return { service: { implementation: service.implementation, specifier: service.specifier ?? randomId(), replica: service.specifier === undefined } };
  if (agent) return agent.specifier === undefined ? { worker: { ...agent } } : { agent: { ...agent, specifier: agent.specifier } };
  return worker ? { worker: { ...worker } } : { user };
}

function plainUrl(url: string, wrong: string[]): string {
  try {
    const u = new URL(url, globalThis.location?.href);
    if (u.protocol !== "http:" && u.protocol !== "https:") wrong.push(`url ${u.protocol}… is neither http: nor https:`);
    // What is in a URL ends in logs.
    if (u.username || u.password || u.search || u.hash) wrong.push("url has a user, a query or a fragment");
    return (u.origin + u.pathname).replace(/\/+$/, "");
  } catch {
    wrong.push("url is not a valid URL");
    return "";
  }
}

/** Validates a time above 0, and rounds it up to whole milliseconds. */
export function milliseconds(what: string, ms: number): bigint {
  if (!(typeof ms === "number" && ms > 0 && ms <= Number.MAX_SAFE_INTEGER)) throw invalid(`${what} is ${String(ms)}, not a positive number of milliseconds`);
  return BigInt(Math.ceil(ms));
}

/** An error about what the caller gave. */
export function invalid(message: string): AetherError {
  return new AetherError("ERR_INVALID_ARGUMENT", message);
}
