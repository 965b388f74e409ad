/** The size limit of failure reasons, nack reasons and progress summaries, in bytes. */
export const maxDiagnostic: number = 16 << 10;

const mark: string = " [truncated]";
const surrogate: RegExp = /\p{Surrogate}/u;

/** The size of a text in UTF-8. */
export function byteLength(text: string): number {
  return new TextEncoder().encode(text).length;
}

/** Whether every string in a value, map keys included, is free of lone surrogates, which UTF-8 cannot encode. */
export function wellFormed(value: unknown): boolean {
  if (typeof value === "string") return !surrogate.test(value);
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return true;
  for (const key of Object.keys(value)) if (!wellFormed(key) || !wellFormed((value as Record<string, unknown>)[key])) return false;
  return true;
}

/**
 * Repairs diagnostic text, which is never rejected. Lone surrogates and NUL become U+FFFD.
 * A text of more than `limit` bytes is cut between two characters and ends with a mark.
 */
export function diagnostic(text: string, limit: number = maxDiagnostic): string {
  // A UTF-16 unit takes one to three bytes, so the rest cannot fit.
  const clean: string = text.slice(0, limit + 1).replace(/\p{Surrogate}|\0/gu, "\uFFFD");
  if (clean.length * 3 <= limit || byteLength(clean) <= limit) return clean;
  const { read } = new TextEncoder().encodeInto(clean, new Uint8Array(Math.max(limit - mark.length, 0)));
  return clean.slice(0, read) + mark;
}
