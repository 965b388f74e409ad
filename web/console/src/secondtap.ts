// The second half of a double tap must not press a button that the first half has made appear.
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";

/** How far apart the two taps can be, in milliseconds and in pixels. */
const doubleTapMs: number = 500;
const doubleTapDistance: number = 24;

let last: { x: number; y: number; at: number } | undefined;

/** Remembers a click that may make other buttons appear. A click by the keyboard has no place. */
export function noteTap(e: MouseEvent): void {
  last = e.detail > 0 ? { x: e.clientX, y: e.clientY, at: performance.now() } : undefined;
}

/** Makes the buttons of an element ignore the pointer for a moment, if they appear at the place of the last tap. */
export function useSecondTapGuard(container: RefObject<HTMLElement>, content: unknown): void {
  useLayoutEffect(() => {
    if (!last || performance.now() - last.at > doubleTapMs) return;
    const { x, y } = last;
    for (const button of container.current?.querySelectorAll("button") ?? []) {
      const box: DOMRect = button.getBoundingClientRect();
      if (Math.max(box.left - x, x - box.right, box.top - y, y - box.bottom) > doubleTapDistance) continue;
      button.style.pointerEvents = "none";
      setTimeout(() => button.style.removeProperty("pointer-events"), doubleTapMs);
    }
  }, [content]);
}
