import { AetherError } from "./errors.js";
import { invalid } from "./options.js";
import { wellFormed } from "./text.js";

/** Returns text as UTF-8, or a copy of bytes. `what` names the value in errors. */
export function bytesOf(what: string, value: Uint8Array | string, limit: number): Uint8Array {
  if (typeof value !== "string" && !(value instanceof Uint8Array)) throw invalid(`${what} is neither a string nor a Uint8Array`);
  if (!wellFormed(value)) throw invalid(`${what} has a lone surrogate, which UTF-8 cannot encode`);
  const bytes: Uint8Array = typeof value === "string" ? new TextEncoder().encode(value) : new Uint8Array(value);
  if (bytes.length <= limit) return bytes;
  throw new AetherError("ERR_PAYLOAD_TOO_LARGE", `${what} has ${bytes.length} bytes; the limit is ${limit}`, {
    details: { limit: String(limit), size: String(bytes.length) },
  });
}
