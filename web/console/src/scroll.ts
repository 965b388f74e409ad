import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/** A log that is scrolled to within this many pixels of its end follows new content. */
const nearEnd = 24;

interface Scroll {
  ref: RefObject<HTMLDivElement>;
  /** Follows new content again, wherever the user has scrolled. */
  toEnd: () => void;
}

/**
 * Keeps a log at its end unless the user has scrolled up. A new `name` is another log. A new `first` means that
 * content was added above, and the visible content then keeps its place.
 */
export function useScroll(name: string, first: string | undefined): Scroll {
  const ref = useRef<HTMLDivElement>(null);
  const last = useRef({ name, first, height: 0, top: 0, follows: true });
  const adjust = (log: HTMLDivElement): void => {
    const before = last.current;
    const movedUp = log.scrollTop < before.top - 1 && log.scrollHeight - log.scrollTop - log.clientHeight > nearEnd;
    const wasAtEnd = before.height - log.scrollTop - log.clientHeight <= nearEnd;
    const follows = name !== before.name || wasAtEnd || (before.follows && !movedUp);
    if (follows) log.scrollTop = log.scrollHeight;
    else if (first !== before.first) log.scrollTop += log.scrollHeight - before.height;
    last.current = { name, first, height: log.scrollHeight, top: log.scrollTop, follows };
  };
  useLayoutEffect(() => {
    const log = ref.current;
    if (!log) return undefined;
    adjust(log);
    // A phone's keyboard shrinks the log without a render.
    let height = log.clientHeight;
    const observer = new ResizeObserver(() => {
      if (log.clientHeight !== height) adjust(log);
      height = log.clientHeight;
    });
    observer.observe(log);
    return () => observer.disconnect();
  });
  return {
    ref,
    toEnd: () => {
      last.current = { ...last.current, top: 0, follows: true };
    },
  };
}
