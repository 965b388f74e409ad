import { wellFormed } from "../base/text.js";
import { AetherError } from "../errors.js";
import { invalid } from "../options.js";

/** Text, or bytes of a media type. */
export type Content = string | { mediaType: string; data: Uint8Array };

export const jsonType: string = "application/json";
export const bytesType: string = "application/octet-stream";

// A byte order mark at the start of an event is part of the text.
const decoder: TextDecoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** Returns text as UTF-8, or a copy of bytes. `what` names the value in errors. Content that can travel as a file has no limit here. */
export function bytesOf(what: string, value: Uint8Array | string, limit: number = Number.POSITIVE_INFINITY): Uint8Array {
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
  if (!mediaType.toLowerCase().startsWith("text/")) return mediaType === "" ? decoder.decode(data) : "";
  return isString(data) ? decoder.decode(data) : decodeText(mediaType, data);
}

/** Whether content can be a string, which the SDKs send as UTF-8 under any charset. Control bytes show UTF-16 or ISO 2022. */
export function isString(data: Uint8Array): boolean {
  return !data.some((byte: number): boolean => byte <= 8 || byte === 0x1b) && sameBytes(new TextEncoder().encode(decoder.decode(data)), data);
}

/**
 * Decodes data as its byte order mark says, or else by the charset of its media type, or else as UTF-8.
 * With `fatal`, invalid bytes throw a TypeError; otherwise they become U+FFFD.
 */
export function decodeText(mediaType: string, data: Uint8Array, options: { fatal?: boolean } = {}): string {
  const selected: TextDecoder = new TextDecoder(encodingOf(mediaType, data), options);
  // Without streaming, some releases of Node read Windows-1252 as Latin-1.
  return selected.decode(data, { stream: true }) + selected.decode();
}

/** TextDecoder does not select an encoding by a byte order mark. */
function encodingOf(mediaType: string, data: Uint8Array): string {
  if (data[0] === 0xef && data[1] === 0xbb && data[2] === 0xbf) return "utf-8";
  if (data[0] === 0xff && data[1] === 0xfe) return "utf-16le";
  if (data[0] === 0xfe && data[1] === 0xff) return "utf-16be";
  try {
    return new TextDecoder(/;\s*charset="?([^";\s]+)/i.exec(mediaType)?.[1]).encoding;
  } catch {
    return "utf-8"; // the charset is unknown
  }
}

/** Validates content, and returns a copy of its bytes. */
export function encodeContent(content: Content): { mediaType: string; data: Uint8Array } {
  if (typeof content === "string") return { mediaType: "", data: bytesOf("the text", content) };
  if (typeof content?.mediaType !== "string" || !(content.data instanceof Uint8Array)) throw invalid("the content is neither a string nor { mediaType, data }");
  return { mediaType: content.mediaType, data: bytesOf("the content", content.data) };
}

/** Parses JSON, and returns the bytes of any other media type. */
export function decodeValue(mediaType: string, data: Uint8Array): unknown {
  return mediaType === jsonType ? JSON.parse(decoder.decode(data)) : data;
}

/**
 * Parses JSON for display. A number that JavaScript would show with other digits, such as 12345678901234567891 or 49.50,
 * becomes a string with the digits of the text. Malformed JSON throws a SyntaxError.
 */
export function parseExact(json: string): unknown {
  JSON.parse(json); // the pattern below holds only for valid JSON
  const keep = (token: string): string => (token.startsWith('"') || String(Number(token)) === token ? token : `"${token}"`);
  return JSON.parse(json.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, keep));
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
