import { Code, ConnectError } from "@connectrpc/connect";
import { useEffect, useRef, useState } from "preact/hooks";
import { final, reasonOf, refused } from "./admin.ts";
import { endSignIn } from "./credentials.ts";

/** What was asked for last, and why there is nothing newer. */
export interface Polled<T> {
  value: T | undefined;
  /** When that was answered, in milliseconds; 0 if it was not. */
  at: number;
  error: string;
  /** Asks again, at once. */
  again: () => void;
}

/** The longest pause after failures: who looks on sees soon that all is well again. */
const maxPause = 5000;
/** How long one answer may take. */
const patience = 10_000;

/** Leads to the sign-in form if the operators' service has rejected the credential. */
function checkSignIn(e: unknown): void {
  if (e instanceof ConnectError && e.code === Code.Unauthenticated) endSignIn("operator");
}

/**
 * Asks again and again while the page can be seen, one question at a time, and anew when
 * `what` changes. Failures make the pauses longer; a credential that is refused ends it.
 */
export function usePoll<T>(ask: (signal: AbortSignal) => Promise<T>, every: number, what: readonly unknown[]): Polled<T> {
  const [{ value, at }, setValue] = useState<{ value: T | undefined; at: number }>({ value: undefined, at: 0 });
  const [error, setError] = useState("");
  const question = useRef(ask);
  question.current = ask;
  const again = useRef(() => {});
  useEffect(() => {
    setError("");
    const over = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    let asking = false;
    let wanted = false;
    let pause = every;
    const next = async () => {
      clearTimeout(timer);
      if (over.signal.aborted || document.hidden) return;
      if (asking) {
        wanted = true;
        return;
      }
      asking = true;
      try {
        const answer = await question.current(AbortSignal.any([over.signal, AbortSignal.timeout(patience)]));
        if (over.signal.aborted) return;
        setValue({ value: answer, at: Date.now() });
        setError("");
        pause = every;
      } catch (e) {
        if (over.signal.aborted) return;
        checkSignIn(e);
        setError(reasonOf(e));
        pause = refused(e) || (final(e) && !Number.isFinite(every)) ? Number.POSITIVE_INFINITY : Math.min(pause * 2, maxPause);
      } finally {
        asking = false;
      }
      if (wanted) {
        wanted = false;
        void next();
      } else if (Number.isFinite(pause)) {
        timer = setTimeout(() => void next(), pause);
      }
    };
    again.current = () => void next();
    const seen = () => void next();
    document.addEventListener("visibilitychange", seen);
    globalThis.addEventListener("online", seen);
    void next();
    return () => {
      over.abort();
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", seen);
      globalThis.removeEventListener("online", seen);
    };
  }, what);
  return { value, at, error, again: () => again.current() };
}

/**
 * Reads a stream while it is wanted and the page can be seen, and begins it again when it
 * was cut. `state` is told what it is at: "" while it flows; over means that it would fail
 * again in the same way, and is not begun again.
 */
export function follow<T>(
  open: (signal: AbortSignal) => AsyncIterable<T>,
  got: (item: T) => void,
  state: (error: string, flows: boolean, over: boolean) => void,
): () => void {
  const over = new AbortController();
  let pause = 500;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const run = async () => {
    try {
      for await (const item of open(over.signal)) {
        if (over.signal.aborted) return;
        pause = 500;
        state("", true, false);
        got(item);
      }
      if (!over.signal.aborted) state("The gateway closed the stream.", false, false);
    } catch (e) {
      if (over.signal.aborted) return;
      checkSignIn(e);
      state(reasonOf(e), false, final(e));
      if (final(e)) return;
    }
    if (over.signal.aborted) return;
    timer = setTimeout(() => void run(), pause);
    pause = Math.min(pause * 2, maxPause);
  };
  void run();
  return () => {
    over.abort();
    clearTimeout(timer);
  };
}
