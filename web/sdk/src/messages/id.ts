import { sha256 } from "@noble/hashes/sha2";
import { byteLength, wellFormed } from "../base/text.js";

const maxBytes: number = 64;

/** Hashes a message id that is too long for the gateway, as all SDKs do. An invalid id stays invalid. */
export function fitMessageId(id: string): string {
  if (typeof id !== "string" || byteLength(id) <= maxBytes || !wellFormed(id)) return id;
  return Array.from(sha256(id), (byte: number): string => byte.toString(16).padStart(2, "0")).join("");
}
