// Shows JSON values as tables and lists, for readers who are not programmers.
import { parseExact } from "@aether-gateway/sdk";
import type { JSX } from "preact";
import { Block } from "./content.tsx";
import { Name } from "./ui.tsx";

/** A value that is deeper, or whose JSON is longer, would be unreadable as a table. It stays JSON, so that nothing is hidden. */
const maxDepth: number = 5;
const maxLength: number = 20_000;

/** Returns the object or list that a text encodes, or else the text. */
export function structured(text: string): unknown {
  try {
    return /^\s*[[{]/.test(text) ? parseExact(text) : text;
  } catch {
    return text;
  }
}

/** Shows an object as a table with a row for each member, and an array as a list. */
export function Data({ label, value, depth = 0 }: { label: string; value: unknown; depth?: number }): JSX.Element {
  if (typeof value === "boolean") return <span>{value ? "yes" : "no"}</span>;
  if (typeof value === "number" || (typeof value === "string" && value !== "")) return <Name class="datum" text={String(value)} />;
  const members: [string, unknown][] = Object.entries(value ?? {});
  if (members.length === 0) return <span class="note">none</span>;
  if (depth >= maxDepth || JSON.stringify(value).length > maxLength) return <Block label={label} text={JSON.stringify(value, null, 2)} />;
  const show = (member: unknown): JSX.Element => <Data label={label} value={member} depth={depth + 1} />;
  if (Array.isArray(value)) return <ul class="data">{members.map(([index, member]) => <li key={index}>{show(member)}</li>)}</ul>;
  return (
    <table class="data" aria-label={label}>
      <tbody>{members.map(([name, member]) => <tr key={name}><th scope="row"><Name text={name} /></th><td>{show(member)}</td></tr>)}</tbody>
    </table>
  );
}
