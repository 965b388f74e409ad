import type { Transport } from "@connectrpc/connect";
import { AetherError } from "./errors.js";
import type { Filter } from "./filters.js";
import { checkFilters } from "./filters.js";
import { wellFormed } from "./text.js";

/** Why a token is asked for. */
export type TokenReason =
  /** A session begins. */
  | "connect"
  /** The gateway has announced that the token in use is about to expire. */
  | "expiring"
  /** The gateway has refused the one that was returned last. */
  | "refused";

/**
 * Returns a token that is valid for a while to come. It is never asked twice at a time. One
 * that keeps tokens must return another one if the reason is "refused".
 */
export type TokenProvider = (why: { reason: TokenReason }) => string | Promise<string>;

/** An agent: an implementation in a workspace, and which one of them. */
export interface AgentIdentity {
  workspace: string;
  implementation: string;
  specifier: string;
}

/** Where to connect, as whom, and how. `url`, a token and `user` (or `agent`) are needed. */
export interface ConnectOptions {
  /** The gateway's HTTP port, for example `https://gateway.example.com`; several are those of one deployment. */
  url: string | readonly string[];
  /** The credential. When it expires the session ends, unless {@link Session.reauthenticate} brings another one. */
  token?: string;
  /** Fetches credentials, also while the session lasts. */
  tokenProvider?: TokenProvider;
  /** A user; the token has to be theirs. */
  user?: string;
  /** Instead of a user: an agent, mostly in Node. */
  agent?: AgentIdentity;
  /**
   * The user's window: `us::USER::WINDOW` is its address. Without it, each tab has one of
   * its own, which is kept in sessionStorage, so that a reload finds its mail; outside of a
   * browser a new one is made each time.
   */
  windowId?: string;
  /** Where a user starts. Without it: the only workspace of the token, or none. */
  workspace?: string;
  /** Which broadcasts and progress are wanted; without any, all are. */
  filters?: readonly Filter[];
  /** Also deliver own broadcasts. */
  echo?: boolean;
  /** "auto": a message is acknowledged when its handlers have returned. "manual": by {@link Message.ack}. */
  ack?: "auto" | "manual";
  /** How many messages may be under way here unacknowledged; 64. */
  maxUnacked?: number;
  /** How many broadcasts wait for the handlers; when it is full the oldest are dropped and a gap is told; 1024. */
  sharedBuffer?: number;
  /** How many tasks the gateway assigns to this agent at once; 16, at most 1024. Further tasks stay queued. */
  maxTasks?: number;
  /** The default of {@link SendOptions.failFast}. It also makes other throttled calls fail at once. */
  failFast?: boolean;
  /** How many sends may wait for their answers; 1024. More wait for room, or are refused with `failFast`. */
  maxPending?: number;
  /** How many bytes of payload may wait for their answers; 16 MiB. More wait for room, or are refused with `failFast`. */
  pendingBytes?: number;
  /**
   * How long `connect` tries, if what fails may pass; 15 s. That is also how long it waits
   * for a window that another session holds: a gateway that died does so for 5 s.
   */
  connectTimeoutMs?: number;
  /** How long one attempt may take; 10 s. */
  attemptTimeoutMs?: number;
  /** Bounds of the pause before the next attempt, which is random up to a limit that doubles; 200 ms and 10 s. */
  minBackoffMs?: number;
  maxBackoffMs?: number;
  /** Ends `connect`; not the session afterwards. */
  signal?: AbortSignal;
  /** Shown to operators, for example `shop-chat/1.4`. */
  name?: string;
  /** Makes what carries the calls to a URL; by default grpc-web over fetch. For tests and interceptors. */
  transport?: (url: string) => Transport;
  /** Gets what a listener or handler threw; by default the console does. */
  onListenerError?: (reason: unknown) => void;
}

/** The options with their defaults, and checked. */
export interface Settings {
  urls: string[];
  identity: { user: string } | { agent: AgentIdentity };
  windowId: string;
  workspace: string;
  filters: readonly Filter[];
  echo: boolean;
  manual: boolean;
  maxUnacked: number;
  maxTasks: number;
  failFast: boolean;
  sharedBuffer: number;
  maxPending: number;
  pendingBytes: number;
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
  if ((o.user === undefined) === (o.agent === undefined)) wrong.push("either user or agent is needed");
  if (o.user === "") wrong.push("user is empty");
  if (o.agent && (!o.agent.workspace || !o.agent.implementation || !o.agent.specifier)) {
    wrong.push("agent needs workspace, implementation and specifier");
  }
  if (o.agent && (o.windowId !== undefined || o.workspace !== undefined)) wrong.push("windowId and workspace are for users");
  if (o.windowId === "") wrong.push("windowId is empty");
  if (o.ack !== undefined && o.ack !== "auto" && o.ack !== "manual") wrong.push(`ack is ${String(o.ack)}`);
  wrong.push(...checkFilters(o.filters ?? []));
  const settings: Settings = {
    urls,
    identity: o.agent ? { agent: { ...o.agent } } : { user: o.user ?? "" },
    windowId: o.windowId ?? "",
    workspace: o.workspace ?? "",
    filters: [...(o.filters ?? [])],
    echo: o.echo ?? false,
    manual: o.ack === "manual",
    maxUnacked: number("maxUnacked", 64, 4096),
    maxTasks: number("maxTasks", 16, 1024),
    failFast: o.failFast ?? false,
    sharedBuffer: number("sharedBuffer", 1024, 1 << 20),
    maxPending: number("maxPending", 1024, 4096),
    pendingBytes: number("pendingBytes", 16 << 20, 1 << 30),
    connectTimeoutMs: number("connectTimeoutMs", 15_000, 3_600_000),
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
  if (typeof o.token === "string" && /[^ -~]/.test(o.token.trim())) wrong.push("token has characters that a header cannot carry");
  if (settings.minBackoffMs > settings.maxBackoffMs) wrong.push("minBackoffMs is above maxBackoffMs");
  if (wrong.length > 0) throw invalid(wrong.join("; "));
  return settings;
}

function plainUrl(url: string, wrong: string[]): string {
  try {
    const u = new URL(url, globalThis.location?.href);
    if (u.protocol !== "http:" && u.protocol !== "https:") wrong.push(`url ${u.protocol}… is neither http: nor https:`);
    // What is in a URL ends in logs.
    if (u.username || u.password || u.search || u.hash) wrong.push("url has a user, a query or a fragment");
    return (u.origin + u.pathname).replace(/\/+$/, "");
  } catch {
    wrong.push("url is no URL");
    return "";
  }
}

/** An error about what the caller gave. */
export function invalid(message: string): AetherError {
  return new AetherError("ERR_INVALID_ARGUMENT", message);
}
