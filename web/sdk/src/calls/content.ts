import { wellFormed } from "../base/text.js";
import { AetherError } from "../errors.js";
import { invalid } from "../options.js";

/** Text, or bytes of a media type. */
export type Content = string | { mediaType: string; data: Uint8Array };

export const jsonType: string = "application/json";
export const bytesType: string = "application/octet-stream";

// A byte order mark at the start of an event is part of the text.
const decoder: TextDecoder = new TextDecoder("utf-8", { ignoreBOM: true });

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

/** Content as text; "" unless its media type is empty or text/*. */
export function textOf(mediaType: string, data: Uint8Array): string {
  return mediaType === "" || mediaType.toLowerCase().startsWith("text/") ? decoder.decode(data) : "";
}

/** Validates content, and returns a copy of its bytes. */
export function encodeContent(content: Content, maxPayload: number): { mediaType: string; data: Uint8Array } {
  if (typeof content === "string") return { mediaType: "", data: bytesOf("the text", content, maxPayload) };
  if (typeof content?.mediaType !== "string" || !(content.data instanceof Uint8Array)) throw invalid("the content is neither a string nor { mediaType, data }");
  return { mediaType: content.mediaType, data: bytesOf("the content", content.data, maxPayload) };
}

/** Parses JSON, and returns the bytes of any other media type. */
export function decodeValue(mediaType: string, data: Uint8Array): unknown {
  return mediaType === jsonType ? JSON.parse(decoder.decode(data)) : data;
}

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte: number, at: number): boolean => byte === b[at]);
}

/** Returns a string with one character for each byte. */
export function binaryString(data: Uint8Array): string {
  let text: string = "";
  for (let at: number = 0; at < data.length; at += 4096) text += String.fromCharCode(...data.subarray(at, at + 4096));
  return text;
}
