import type { Content } from "../calls/content.js";
import { jsonType } from "../calls/content.js";
import { sortedJson } from "../calls/question.js";
import { parsed } from "../calls/toolevents.js";
import { invalid } from "../options.js";
import type { ChildOptions } from "./children.js";

/** The options of `call.tool`. All but one are those of its child call. */
export interface McpToolOptions extends Pick<ChildOptions, "key" | "deadlineMs" | "signal"> {
  /** The id that `call.toolCall` has reported. A chat then shows the approval as part of that tool call. */
  toolCallId?: string;
}

/** A tool as its MCP server describes it. */
export interface McpTool {
  name: string;
  description?: string;
  inputSchema: Record<string, unknown>;
  [member: string]: unknown;
}

/** The result of an MCP server's tool. If the connector has made it, `_meta["aether/outcome"]` says why. */
export interface McpToolResult {
  content: { type: string; text?: string; [member: string]: unknown }[];
  structuredContent?: unknown;
  isError?: boolean;
  _meta?: Record<string, unknown>;
}

/** Returns what a model reads of a result: its text, and its data unless the text has that. */
export function textForModel({ content, structuredContent: data }: McpToolResult): string {
  const texts: string[] = (content ?? []).map(textOfPart);
  return (data === undefined || data === null || hasData(texts, data) ? texts : [...texts, JSON.stringify(data)]).join("\n");
}

function textOfPart(part: McpToolResult["content"][number]): string {
  const text: unknown = part.text ?? Object(part["resource"]).text;
  if (typeof text === "string") return text;
  return part.type === "resource_link" ? JSON.stringify(part) : `[The result also has binary content of the type ${part.type}.]`;
}

/** Servers wrap a value that is no object in one member, and write a list as one text for each item. */
function hasData(texts: string[], data: unknown): boolean {
  const values: unknown[] = texts.map((text) => parsed(new TextEncoder().encode(text)) ?? text);
  const members: unknown[] = Object.values(Object(data));
  const wanted: string[] = (members.length === 1 ? [data, ...members] : [data]).map((value) => sortedJson(value));
  return texts.length > 0 && [...values, ...texts, values, texts].some((result) => wanted.includes(sortedJson(result)));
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
