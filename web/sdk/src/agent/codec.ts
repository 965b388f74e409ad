// JSON for the values of the AI SDK, which also contain bytes, dates and URLs.
import { binaryString } from "../calls/content.js";

const tag = "$aether";

type Tagged = [kind: "bytes" | "date" | "url" | "object", content: unknown];

function tagged(value: unknown): Tagged | undefined {
  if (value instanceof Uint8Array) return ["bytes", btoa(binaryString(value))];
  if (value instanceof Date) return ["date", value.getTime()];
  if (value instanceof URL) return ["url", value.href];
  // A tool's result may have a member with the tag's name.
  return typeof value === "object" && value !== null && tag in value ? ["object", Object.entries(value)] : undefined;
}

function untagged([kind, content]: Tagged): unknown {
  if (kind === "bytes") return Uint8Array.from(atob(content as string), (c: string): number => c.charCodeAt(0));
  if (kind === "date") return new Date((content as number | null) ?? Number.NaN);
  return kind === "url" ? new URL(content as string) : Object.fromEntries(content as [string, unknown][]);
}

export function encode(value: object): Uint8Array {
  // The holder has the value as it was before its toJSON.
  function replace(this: Record<string, unknown>, key: string, converted: unknown): unknown {
    const special: Tagged | undefined = tagged(this[key]);
    return special ? { [tag]: special } : converted;
  }
  return new TextEncoder().encode(JSON.stringify(value, replace));
}

export function decode<T>(data: Uint8Array): T {
  const revive = (_: string, value: unknown): unknown => (typeof value === "object" && value !== null && tag in value ? untagged(value[tag] as Tagged) : value);
  return JSON.parse(new TextDecoder().decode(data), revive) as T;
}
