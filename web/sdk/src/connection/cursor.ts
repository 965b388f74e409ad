import { base64Decode, base64Encode } from "@bufbuild/protobuf/wire";

/** How far a session has received its shared addresses; see aether.v1.RecoveryCursor. */
export interface Cursor {
  readonly ticket: Uint8Array;
  readonly positions: Readonly<Record<string, bigint>>;
}

export const emptyCursor: Cursor = { ticket: new Uint8Array(), positions: {} };

/** No real cursor has more characters. A longer one could make the gateway reject the handshake. */
const maxStored: number = 16 << 10;

/** Returns the text that a page stores. */
export function encodeCursor({ ticket, positions }: Cursor): string {
  return JSON.stringify([base64Encode(ticket), Object.entries(positions).map(([topic, position]) => [topic, String(position)])]);
}

/** Reads a stored cursor. A missing or damaged one is empty, which leads to a gap notice. */
export function decodeCursor(text: string): Cursor {
  if (text.length > maxStored) return emptyCursor;
  try {
    const [ticket, entries] = JSON.parse(text) as [string, [string, string][]];
    const positions: Record<string, bigint> = Object.fromEntries(entries.map(([topic, position]) => [topic, BigInt(position)]));
    const inRange: boolean = Object.values(positions).every((position) => position === BigInt.asUintN(64, position));
    return inRange ? { ticket: base64Decode(ticket), positions } : emptyCursor;
  } catch {
    return emptyCursor;
  }
}
