import { AetherError } from "../errors.js";

const effects = { contextId: "the call waits for no earlier call", viewer: "the user gets no reports" } as const;
const warned = new WeakMap<object, Set<string>>();

/** Warns of an option whose empty value turns off a protection. It does so once for each `owner`, which lives as long as its session. */
export function warnIfEmpty(owner: object, what: string, option: keyof typeof effects, value: string | undefined): void {
  if (value !== "" || warned.get(owner)?.has(what + option)) return;
  warned.set(owner, new Set(warned.get(owner)).add(what + option));
  console.warn(`aether: ${what}'s ${option} is empty, so ${effects[option]}; set or omit it`);
}

/** Rejects an idempotency key that is set and empty. */
export function checkKey(what: string, key: string | undefined): void {
  if (key === "") throw new AetherError("ERR_INVALID_ARGUMENT", `${what}'s key is empty, so a repeat would run again; set or omit it`);
}
