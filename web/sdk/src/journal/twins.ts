// Equal timers are numbered as they begin. After I/O that ends in another order, two branches have each other's.
import type { EngineState } from "./enginestate.js";
import type { Operation } from "./operation.js";
import type { Entry } from "./order.js";
import { Kind, prefixOf, typeOf } from "./order.js";
import type { Replay } from "./replay.js";

const areTwins = (one: Entry, other: Entry): boolean => prefixOf(one.id) === prefixOf(other.id) && one.durationMs === other.durationMs;

/** If the order expects a time limit to be met, and an equal one is met instead, they trade their ids. Returns whether they have. */
export function swapTimeouts({ open }: EngineState, expected: Entry): boolean {
  const pending: Operation | undefined = expected.kind === Kind.ABANDON && typeOf(expected.id) === "timeout" ? open.get(expected.id) : undefined;
  const met: Operation | undefined = pending && [...open.values()].find((other) => other.cancelled && areTwins(other.begin, pending.begin));
  if (!pending || !met) return false;
  [pending.begin, met.begin] = [met.begin, pending.begin];
  open.set(pending.id, pending).set(met.id, met);
  return true;
}

/** Returns a sleep that is due, and whose END may have gone to the branch with an equal one. */
export function missedSleep(state: EngineState, { woken }: Replay): Operation | undefined {
  const { begins } = state.order;
  return [...state.open.values()].find(({ id, begin, cancelled }) => {
    const { atMs, durationMs } = begins.get(id) ?? begin;
    const hasTwin = (other: string): boolean => areTwins(begins.get(other) ?? begin, begin);
    return typeOf(id) === "sleep" && !cancelled && atMs + durationMs <= state.nowMs() && [...woken.keys()].some(hasTwin);
  });
}
