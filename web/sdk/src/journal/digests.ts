// The names that a journal gives to content. They are stored, so they must never change.
// The engine needs them at once, and crypto.subtle is asynchronous.
import { sha1 } from "@noble/hashes/legacy";
import { sha256 } from "@noble/hashes/sha2";
import { bytesToHex, hexToBytes, toBytes } from "@noble/hashes/utils";
import { binaryString, decodeValue, jsonType, textOf } from "../calls/content.js";
import type { Asking } from "../calls/question.js";

const keyNamespace: string = "5e7c1b0a8f0d4c579a436b1de2a7c934";

/** Returns a short name for content. */
export function digest(...parts: (string | Uint8Array)[]): string {
  const hash = sha256.create();
  for (const part of parts.map(toBytes)) hash.update(`${part.length} `).update(part);
  return bytesToHex(hash.digest()).slice(0, 32);
}

const crcTable: Int32Array = /* @__PURE__ */ Int32Array.from({ length: 256 }, (_, byte: number): number => {
  let crc: number = byte;
  for (let bit: number = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  return crc;
});

/** Continues a CRC-32. */
export function crc32(data: string | Uint8Array, before: number = 0): number {
  let crc: number = ~before;
  for (const byte of toBytes(data)) crc = (crc >>> 8) ^ (crcTable[(crc ^ byte) & 0xff] ?? 0);
  return ~crc >>> 0;
}

/** Returns a UUID of version 5. */
export function stepKey(seed: string, name: string): string {
  const hex: string = bytesToHex(sha1.create().update(hexToBytes(keyNamespace)).update(`${seed}/${name}`).digest());
  const variant: string = "89ab".charAt(Number.parseInt(hex.charAt(16), 16) % 4);
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-5${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}

/** The key of a step in a call that was stored without a key seed. */
export function seedlessStepKey(callId: string, name: string): string {
  return base64Digest(`${callId}/${name}`);
}

export function questionKey(text: string, { mediaType, data, choices, approvers }: Asking): string {
  const content: unknown = mediaType === jsonType ? decodeValue(mediaType, data) : bytesToHex(data);
  return base64Digest(canonical([text, mediaType, content, choices, [...approvers].sort(byCodePoint)]));
}

/** The key of a question in a call that was stored without a key seed. */
export function seedlessQuestionKey(text: string, { mediaType, data, choices, approvers }: Asking): string {
  return base64Digest(JSON.stringify([text, mediaType, mediaType === jsonType ? textOf("", data) : data.join(), choices, approvers]));
}

/** Names a question's data; "" if it has none. */
export function dataLabel({ mediaType, data }: Asking): string {
  if (data.length === 0) return "";
  return digest(mediaType === jsonType ? canonical(decodeValue(mediaType, data)) : data);
}

/** Orders texts as the gateway and the other SDKs do. */
export function byCodePoint(a: string, b: string): number {
  let at: number = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

function base64Digest(text: string): string {
  return btoa(binaryString(sha256(text))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** JSON with sorted keys, no spaces and only ASCII. `JSON.stringify` would put numeric keys first. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`;
  if (typeof value !== "object" || value === null) {
    return JSON.stringify(value).replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
  }
  const members: [string, unknown][] = Object.entries(value).sort(([a], [b]) => byCodePoint(a, b));
  return `{${members.map(([key, member]) => `${canonical(key)}:${canonical(member)}`).join()}}`;
}
