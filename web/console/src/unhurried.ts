/**
 * Draws soon, but no more often than the machine has time for: a flood must leave room for
 * what whoever looks at it does.
 */
export function unhurried(draw: () => void, minPauseMs = 200): { soon: () => void; stop: () => void } {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let wanted = false;
  const run = () => {
    wanted = false;
    const began = performance.now();
    draw();
    // In the next task it has been drawn, and is known what that took.
    timer = setTimeout(() => {
      timer = setTimeout(() => {
        timer = undefined;
        if (wanted) run();
      }, Math.min(2000, Math.max(minPauseMs, 4 * (performance.now() - began))));
    }, 0);
  };
  return {
    soon: () => {
      wanted = true;
      timer ??= setTimeout(run, 0);
    },
    stop: () => clearTimeout(timer),
  };
}
