// Finds a field of a step's result that a deploy has renamed, although the step's `parse` accepts the stored JSON.
import { textOf } from "../calls/content.js";

type Members = Record<string, unknown>;

/** How the result of `parse` differs from the stored JSON. Both lists have the names of members, at any depth. */
interface Difference {
  /** Only the stored JSON has these, with a value. */
  lost: string[];
  /** Only the result has these. */
  added: string[];
}

/** A step whose difference is longer is not checked, because its `parse` reshapes the whole result. */
const maxNoteBytes: number = 1024;

const isPlain = (value: unknown): value is Members => typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Yields each member that only `source` has, with its object. */
function* missing(source: unknown, other: unknown): Generator<[owner: Members, name: string]> {
  if (Array.isArray(source) && Array.isArray(other)) {
    for (const [index, member] of source.entries()) yield* missing(member, other[index]);
  } else if (isPlain(source) && isPlain(other)) {
    for (const [name, member] of Object.entries(source)) {
      if (Object.hasOwn(other, name)) yield* missing(member, other[name]);
      else yield [source, name];
    }
  }
}

function differenceOf(stored: unknown, parsed: unknown): Difference {
  const namesOf = (members: [Members, string][]): string[] => [...new Set(members.map(([, name]) => name))];
  return { lost: namesOf([...missing(stored, parsed)].filter(([owner, name]) => owner[name])), added: namesOf([...missing(parsed, stored)]) };
}

/** Returns what a replay needs to know of the first run, whose `parse` may have dropped or added members on purpose. */
export function noteOf(json: string, parsed: unknown): Uint8Array {
  const note: Uint8Array = new TextEncoder().encode(JSON.stringify({ parsed: differenceOf(JSON.parse(json), parsed) }));
  return note.length > maxNoteBytes ? new Uint8Array() : note;
}

/** Throws if `parse` now ignores a stored value, and also adds a member. Either alone is a removed or a new field. */
export async function checkRename(json: string, parsed: unknown, note: Uint8Array, parse: (stored: never) => unknown): Promise<void> {
  const first: Difference | undefined = note.length > 0 ? JSON.parse(textOf("", note)).parsed : undefined;
  if (!first) return;
  const { lost, added } = differenceOf(JSON.parse(json), parsed);
  const empty: string | undefined = added.find((name: string): boolean => !first.added.includes(name));
  if (empty === undefined) return;
  for (const name of lost.filter((name: string): boolean => !first.lost.includes(name))) {
    if (await isIgnored(name, json, parsed, parse)) {
      throw new Error(`its field "${name}" would be lost, and "${empty}" has no stored value; keep the old field until the open calls have ended`);
    }
  }
}

/** `parse` may move a member's value to another name, and it is then not lost. */
async function isIgnored(name: string, json: string, parsed: unknown, parse: (stored: never) => unknown): Promise<boolean> {
  const reduced: unknown = JSON.parse(json);
  for (const [owner, lost] of [...missing(reduced, parsed)]) if (lost === name) delete owner[name];
  try {
    return JSON.stringify(await parse(reduced as never)) === JSON.stringify(parsed);
  } catch {
    return false;
  }
}
