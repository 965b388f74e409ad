// Shows a tool call to a person.
import { parseExact } from "@aether-gateway/sdk";
import type { ReactNode } from "react";

/** Returns the tool call in a question's JSON, if the question is an approval. Its numbers keep all their digits. */
export function toolCallOf(json = "null"): { name: string; arguments: unknown } | undefined {
  return Object(parseExact(json)).tool_call;
}

/** Returns "Send mail" for "send_mail". */
export function labelOf(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("_", " ");
}

/** Returns the text of an approval, unless that is the default of an adapter or of `gateway join`. */
export function wordingOf(tool: string, text = ""): string | undefined {
  const isDefault = text === `Run the tool ${tool}?` || (text.startsWith(`Run the tool ${tool} for `) && text.endsWith("}"));
  return isDefault ? undefined : text;
}

export function Arguments({ values }: { values: unknown }): ReactNode {
  return (
    <table className="details" aria-label="Details">
      <tbody>
        {Object.entries(values ?? {}).map(([name, value]) => (
          <tr key={name}>
            <th scope="row">{labelOf(name)}</th>
            <td>{typeof value === "string" ? value : JSON.stringify(value)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
