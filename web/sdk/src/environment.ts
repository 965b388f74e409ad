import type { Clock } from "./clock.js";
import { systemClock } from "./clock.js";
import type { AsyncStorage } from "./base/context.js";
import { asyncStorage } from "./base/context.js";
import type { Slot } from "./connection/slots.js";

const slotsOfPage = new Map<string, Slot>();

/** What of a page the SDK uses; each is absent where the platform has none. */
export interface Environment {
  clock: Clock;
  /** It is a page in a browser. */
  page: boolean;
  /** Kept over a reload, and one for each tab: sessionStorage. */
  storage: Pick<Storage, "getItem" | "setItem"> | undefined;
  /** The keys of `storage` that the sessions of this page hold. */
  slots?: Map<string, Slot>;
  /** Seen by all pages of the origin in this browser. */
  locks: Pick<LockManager, "request"> | undefined;
  /** Loads the AsyncLocalStorage by which code finds its handler. */
  asyncStorage?: (() => Promise<AsyncStorage | undefined>) | undefined;
  /** Calls f when the page may have slept or been without network, and is back. Returns what ends it. */
  onWake(f: () => void): () => void;
  /** Calls f when the page is about to go or to be frozen. Returns what ends it. */
  onLeave(f: (frozen?: boolean) => void): () => void;
}

/** That of the browser or process in which this runs. */
export function platform(): Environment {
  const { window, document, navigator } = globalThis as Partial<typeof globalThis>;
  const page = window !== undefined && document !== undefined;
  return {
    clock: systemClock(),
    page,
    storage: page ? storageOf(window) : undefined,
    locks: page ? navigator?.locks : undefined,
    slots: slotsOfPage,
    asyncStorage,
    onWake(f) {
      if (!page) return () => undefined;
      const visible = () => {
        if (document.visibilityState === "visible") f();
      };
      return listen([
        [window, "online", f],
        [window, "pageshow", f],
        [window, "focus", f],
        [document, "resume", f],
        [document, "visibilitychange", visible],
      ]);
    },
    onLeave(f) {
      if (!page) return () => undefined;
      return listen([
        [window, "pagehide", () => f(false)],
        [document, "freeze", () => f(true)],
      ]);
    },
  };
}

// A page may be forbidden to have any, and says so by an exception.
function storageOf(w: Window): Storage | undefined {
  try {
    return w.sessionStorage;
  } catch {
    return undefined;
  }
}

function listen(all: [EventTarget, string, () => void][]): () => void {
  for (const [target, name, f] of all) target.addEventListener(name, f);
  return () => {
    for (const [target, name, f] of all) target.removeEventListener(name, f);
  };
}
