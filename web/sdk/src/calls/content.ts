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
  if (!mediaType.toLowerCase().startsWith("text/")) return mediaType === "" ? decoder.decode(data) : "";
  const text: string = decoder.decode(data);
  if (decoderOf(mediaType).encoding === "utf-8") return text;
  // The SDKs send a string as UTF-8 under any charset. Control bytes show UTF-16 or ISO 2022.
  return text.includes("\ufffd") || data.some((byte) => byte <= 8 || byte === 0x1b) ? decodeBody(mediaType, data) : text;
}

/** Decodes data by the charset of its media type. */
export function decodeBody(mediaType: string, data: Uint8Array): string {
  let decoder: TextDecoder = decoderOf(mediaType);
  // TextDecoder takes "utf-16" for little-endian, whatever the byte order mark says.
  if (decoder.encoding === "utf-16le" && data[0] === 0xfe && data[1] === 0xff) decoder = new TextDecoder("utf-16be");
  // Without streaming, some releases of Node read Windows-1252 as Latin-1.
  return decoder.decode(data, { stream: true }) + decoder.decode();
}

function decoderOf(mediaType: string): TextDecoder {
  try {
    return new TextDecoder(/;\s*charset="?([^";\s]+)/i.exec(mediaType)?.[1]);
  } catch {
    return new TextDecoder(); // the charset is unknown
  }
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
