// Shows a tool call to a person.
import type { ReactNode } from "react";

/** Returns the tool call in a question's data, if the question is an approval. */
export function toolCallOf(data: unknown): { name: string; arguments: unknown } | undefined {
  return Object(data).tool_call;
}

/** Returns "List orders" for "list_orders". */
export function labelOf(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1).replaceAll("_", " ");
}

export function Arguments({ values }: { values: unknown }): ReactNode {
  return (
    <table aria-label="Details">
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
