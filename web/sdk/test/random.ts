/** Returns whole numbers below a bound. */
export type Random = (below: number) => number;

export function seeded(seed: number): Random {
  let state: number = seed * 7919;
  return (below: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
}

export function pick<T>(random: Random, items: readonly T[]): T {
  return items[random(items.length)] as T;
}
