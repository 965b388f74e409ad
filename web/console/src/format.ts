// How numbers, times and other people's text are shown.

const whole = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const short = new Intl.NumberFormat("en", { notation: "compact", maximumFractionDigits: 1 });

/** A count: 12,345 or 1.2M. */
export function count(n: number | bigint): string {
  const x = Number(n);
  return x < 100_000 ? whole.format(x) : short.format(x);
}

/** A count with all its digits. */
export const exact = (n: number | bigint): string => whole.format(n);

/** A size in bytes: 512 B or 1.5 MiB. */
export function size(bytes: number | bigint): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  const step = Math.min(Math.floor(Math.log2(Math.max(Number(bytes), 1)) / 10), units.length - 1);
  return `${Number((Number(bytes) / 1024 ** step).toFixed(1))} ${units[step]}`;
}

/** A count with its noun: 1 task, 1,200 tasks. */
export const counted = (n: number | bigint, one: string, many = `${one}s`): string => `${exact(n)} ${Number(n) === 1 ? one : many}`;

/** A duration that may be short: 12 ms, 1.5 s, 3 min. */
export function elapsed(ms: number): string {
  if (ms < 1000) return `${Math.max(0, Math.round(ms))} ms`;
  return ms < 60_000 ? `${Math.floor(ms / 100) / 10} s` : span(ms);
}

/** A rate: 0, 0.3, 12. */
export function rate(x: number): string {
  if (!(x > 0)) return "0";
  return x < 10 ? String(Math.round(x * 10) / 10) : count(Math.round(x));
}

/** How long something is: 4 s, 3 min, 2 h, 5 d. */
export function span(ms: number): string {
  const s = Math.max(0, Math.floor(ms / 1000));
  if (s < 60) return `${s} s`;
  if (s < 3600) return `${Math.floor(s / 60)} min`;
  if (s < 86_400) return `${Math.floor(s / 3600)} h`;
  return `${Math.floor(s / 86_400)} d`;
}

/** The time of day; the date, too, if it is not today's. */
export function time(ms: number, now = Date.now()): string {
  if (!(ms > 0)) return "–";
  const d = new Date(ms);
  const clock = d.toLocaleTimeString("en-GB");
  return new Date(now).toDateString() === d.toDateString() ? clock : `${d.toLocaleDateString("en-CA")} ${clock}`;
}

// What steers text rather than shows: controls but tab and line break, marks that change the
// direction, invisible joiners and tags.
const steering = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\u{e0000}-\u{e007f}]/gu;

// Ordinary text needs some of them: joiners next to a non-ASCII character, and the tags of a regional flag.
const shaped = String.raw`[^\p{ASCII}\p{Cc}\p{Cf}\p{Z}]`;
const joiner = String.raw`[\u200b-\u200d\u2060]`;
const replaceable = new RegExp(String.raw`((?<=${shaped})${joiner}|${joiner}(?=${shaped})|\u{1f3f4}[\u{e0020}-\u{e007f}]{1,8})|${steering.source}`, "gu");

/** Somebody else's text, so that it shows what it is and steers nothing. */
export function plain(text: string): string {
  return text.replaceAll("\r\n", "\n").replace(replaceable, (_, needed: string | undefined) => needed ?? "\u2423");
}

/** The beginning of a text in one line. */
export function line(text: string, most = 200): string {
  const one = plain(text.slice(0, most * 2)).replaceAll(/\s+/g, " ").trim();
  return one.length > most || text.length > most * 2 ? `${Array.from(one).slice(0, most).join("")}…` : one;
}

/** The most of a payload that is shown, in bytes. */
export const maxShown = 64 << 10;

/** A payload: its text, or bytes in hexadecimal if it is none. */
export function payload(bytes: Uint8Array): { text: string; binary: boolean; cut: boolean } {
  const cut = bytes.length > maxShown;
  const part = cut ? bytes.subarray(0, maxShown) : bytes;
  try {
    // A character may have been cut at the end.
    const text = new TextDecoder("utf-8", { fatal: true }).decode(part, { stream: cut });
    if (!/[\u0000-\u0008\u000e-\u001f]/.test(text)) return { text: plain(text), binary: false, cut };
  } catch {
    // It is no text.
  }
  const few = part.subarray(0, 4096);
  const text = Array.from(few, (b, i) => b.toString(16).padStart(2, "0") + (i % 16 === 15 ? "\n" : " ")).join("");
  return { text, binary: true, cut: bytes.length > few.length };
}
