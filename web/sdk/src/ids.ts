/** 32 hex digits with at least 122 random bits. */
export function randomId(): string {
  // randomUUID is much faster in Node, but a page without TLS does not have it.
  if (globalThis.crypto.randomUUID) return globalThis.crypto.randomUUID().replaceAll("-", "");
  const bytes = globalThis.crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (b) => b.toString(16).padStart(2, "0")).join("");
}
