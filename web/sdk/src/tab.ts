import type { Clock } from "./clock.js";
import type { Environment } from "./environment.js";
import type { Slot } from "./connection/slots.js";
import { claimSlot } from "./connection/slots.js";
import { AetherError } from "./errors.js";
import { randomId } from "./ids.js";

/**
 * Browsers have six connections to an origin over HTTP/1.1, for all tabs together. A session
 * holds one for its stream, and one has to be left for what is sent.
 */
export const maxTabs = 5;

/** How long the lock of a page that is being reloaded may outlive it. */
const lockPatienceMs = 1000;

type Locks = NonNullable<Environment["locks"]>;

/** Stands for a lock that the page may not use, as when its site data is blocked. */
const denied = (): void => undefined;

/** Holds a lock until it is called; undefined if somebody else holds it. */
async function hold(locks: Locks, clock: Clock, name: string, patienceMs: number): Promise<(() => void) | undefined> {
  // The first request has no time limit, so that a busy browser does not make a free lock look held.
  const free = await request(locks, clock, name, 0);
  return free || patienceMs === 0 ? free : request(locks, clock, name, patienceMs);
}

async function request(locks: Locks, clock: Clock, name: string, patienceMs: number): Promise<(() => void) | undefined> {
  const patience = new AbortController();
  let free!: () => void;
  const held = new Promise<void>((resolve) => (free = resolve));
  return new Promise((resolve) => {
    const cancel = clock.after(patienceMs, () => patience.abort());
    const options: LockOptions = patienceMs > 0 ? { signal: patience.signal } : { ifAvailable: true };
    locks
      .request(name, options, (lock) => {
        cancel();
        if (!lock) return resolve(undefined);
        resolve(free);
        return held;
      })
      // Given up, or the page may not use locks.
      .catch(() => resolve(patienceMs > 0 ? undefined : denied))
      .finally(cancel);
  });
}

/** What a tab is to its gateway, kept over a reload. */
export interface TabState {
  windowId: string;
  /** The last session, which a reloaded page takes over at once. Useless without its user's token. */
  sessionId: string;
  /** The encoded cursor of the option `recover`. */
  cursor?: string;
  /** A page has it now. Only where pages cannot use locks. */
  live?: boolean;
}

/** The window of this tab, held as long as it lives. */
export class Tab {
  readonly windowId: string;
  /** The session of this window before a reload, or "". */
  readonly lastSession: string;
  /** The encoded cursor of the option `recover`, or "". */
  cursor: string;
  readonly #slot: Slot;
  readonly #storage: Environment["storage"];
  readonly #free: (() => void)[];
  #live: boolean | undefined;
  #sessionId: string;
  /** The page has been hidden or frozen, so the storage may belong to the next page of the tab. */
  #away: boolean = false;
  #successor: string = "";

  private constructor(env: Environment, slot: Slot, state: TabState, free: (() => void) | undefined) {
    this.windowId = state.windowId;
    this.lastSession = this.#sessionId = state.sessionId;
    this.cursor = state.cursor ?? "";
    this.#slot = slot;
    this.#storage = env.storage;
    this.#free = [() => slot.release(), env.onLeave(() => this.leave()), env.onWake(() => this.comeBack()), ...(free ? [free] : [])];
    if (!env.locks || free === denied) this.#live = true;
    this.store();
  }

  /**
   * Finds the window of this tab, or makes one. A duplicated tab begins with a copy of the
   * other one's storage: it finds that window held, and gets one of its own. Where pages
   * cannot use locks (http: to other machines) it finds the mark that a page has it, which a
   * page takes away when it goes.
   */
  static async claim(env: Environment, origin: string, user: string, given: string, timeoutMs: number = lockPatienceMs, signal?: AbortSignal): Promise<Tab> {
    const userKey: string = `aether:${origin}:${user}`;
    const slot: Slot = await claimSlot((env.storage && env.slots) ?? new Map(), given ? `${userKey}::${given}` : userKey, env.clock, timeoutMs, signal);
    const locks = env.locks;
    const take = async (id: string): Promise<(() => void) | undefined> =>
      locks && hold(locks, env.clock, `aether:window:${origin}:${user}:${id}`, lockPatienceMs);
    // A page may name the window that an earlier one has made.
    const kept = read(env.storage, slot.key) ?? (given ? read(env.storage, userKey) : undefined);
    // The caller may say which window this is; that it is one only is the caller's matter.
    const id = given || kept?.windowId;
    if (id !== undefined) {
      const free = await take(id);
      const own = locks && free !== denied ? free !== undefined : kept?.live !== true;
      if (given || own) {
        const last = own && kept?.windowId === id ? kept : { windowId: id, sessionId: "" };
        return new Tab(env, slot, last, free);
      }
    }
    const made = randomId().slice(0, 16);
    return new Tab(env, slot, { windowId: made, sessionId: "" }, await take(made));
  }

  /** Keeps the session's id for the page after a reload. */
  remember(sessionId: string): void {
    this.#sessionId = sessionId;
    this.#successor = "";
    this.#away = false;
    this.#slot.connected();
    this.store();
  }

  /** Keeps a cursor for the page after a reload. */
  keepCursor(cursor: string): void {
    this.cursor = cursor;
    this.store();
  }

  /** The session that a later page of the tab has opened in this window while this page was in the back/forward cache, or "". */
  get successor(): string {
    const stored: TabState | undefined = this.#away ? read(this.#storage, this.#slot.key) : undefined;
    return stored?.windowId === this.windowId && stored.sessionId !== this.#sessionId ? stored.sessionId : this.#successor;
  }

  /** Whether the page has left, and has not come back. */
  get away(): boolean {
    return this.#away;
  }

  /** Lets the page's next session wait for this window. */
  closing(): void {
    this.#slot.closing = true;
  }

  private leave(): void {
    if (this.#live) this.mark(false);
    this.#away = true;
  }

  private comeBack(): void {
    this.#successor = this.successor;
    this.#away = false;
    if (this.#live === false) this.mark(true);
  }

  release(): void {
    if (this.#live) this.mark(false);
    this.#free.splice(0).forEach((f) => f());
  }

  private mark(live: boolean): void {
    this.#live = live;
    this.store();
  }

  private store(): void {
    const state: TabState = { windowId: this.windowId, sessionId: this.successor || this.#sessionId };
    if (this.cursor) state.cursor = this.cursor;
    if (this.#live !== undefined) state.live = this.#live;
    try {
      this.#storage?.setItem(this.#slot.key, JSON.stringify(state));
    } catch {
      // Full or forbidden: a reload then begins anew, as it does where there is no storage.
    }
  }
}

function read(storage: Environment["storage"], key: string): TabState | undefined {
  try {
    const s = JSON.parse(storage?.getItem(key) ?? "null") as Partial<TabState> | null;
    if (typeof s?.windowId !== "string" || s.windowId === "") return undefined;
    const cursor: string = typeof s.cursor === "string" ? s.cursor : "";
    return { windowId: s.windowId, sessionId: typeof s.sessionId === "string" ? s.sessionId : "", cursor, live: s.live === true };
  } catch {
    return undefined;
  }
}

/**
 * Takes one of the places that HTTP/1.1 leaves for streams to an origin. Returns what gives
 * it back. Pages that may not use locks are not counted.
 */
export async function claimPlace(env: Environment, url: string): Promise<() => void> {
  if (!env.locks || !url.startsWith("http:")) return () => undefined;
  const origin = new URL(url).origin;
  // The first free one; patience for the last only, in case that a page is being reloaded.
  for (let n = 1; n <= maxTabs; n++) {
    const free = await hold(env.locks, env.clock, `aether:stream:${origin}:${n}`, n === maxTabs ? lockPatienceMs : 0);
    if (free) return free;
  }
  throw new AetherError(
    "CLIENT_TOO_MANY_TABS",
    `${maxTabs} tabs of this browser are connected to ${origin}, and HTTP/1.1 allows no more: close one, or serve with TLS (HTTP/2)`,
    { retryable: true },
  );
}
