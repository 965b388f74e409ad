import type { Content } from "../calls/content.js";
import { jsonType } from "../calls/content.js";
import { invalid } from "../options.js";
import type { ChildOptions } from "./children.js";

/** The options of `call.tool`, which are those of its child call. */
export type McpToolOptions = Pick<ChildOptions, "key" | "deadlineMs" | "signal">;

/** The result of an MCP server's tool. If the connector has made it, `_meta["aether/outcome"]` says why. */
export interface McpToolResult {
  content: { type: string; text?: string; [member: string]: unknown }[];
  structuredContent?: unknown;
  isError?: boolean;
  _meta?: Record<string, unknown>;
}

/** Returns the request that an MCP connector takes. */
export function toolRequest(name: string, args: Readonly<Record<string, unknown>>): Content {
  if (typeof name !== "string" || name === "") throw invalid("the tool needs a name");
  if (typeof args !== "object" || Array.isArray(args)) throw invalid("the tool's arguments must be an object");
  try {
    return { mediaType: jsonType, data: new TextEncoder().encode(JSON.stringify({ name, arguments: args })) };
  } catch (error: unknown) {
    throw invalid(`the tool's arguments cannot be encoded as JSON: ${String(error)}`);
  }
}
