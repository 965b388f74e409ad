// A joined MCP server as a set of tools.
import type { JSONSchema7, ToolSet } from "ai";
import * as ai from "ai";
import * as known from "../base/known.js";
import { AetherError, is } from "../errors.js";
import { digest } from "../journal/digests.js";
import { invalid } from "../options.js";
import type { Call } from "../worker/call.js";
import type { McpTool, McpToolResult } from "../worker/mcptool.js";
import { textForModel } from "../worker/mcptool.js";

type Tool = ToolSet[string];
type Placeholder = { [expand]?: (call: Call) => Promise<[string, Tool][]> };

const expand: unique symbol = Symbol.for("aether.toolServer");
/** Marks a tool that makes a child call, and so cannot run in a step. In the options of `execute`, it names the use. */
export const joined: unique symbol = Symbol.for("aether.joinedTool");
/** The model reads these errors. Any other fails the call. */
const readable: readonly string[] = ["CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED", "ERR_PERMISSION_DENIED"];

/**
 * Stands for all tools of a joined MCP server, as in `tools: { weather, ...tools("ag::shop::crm::1") }`. Each use is a `call.tool`.
 * `prefix` begins each tool's name, to keep the tools of two servers apart. Use the prefixed names in `activeTools` and
 * `toolApproval`. The tools are listed before `prepareCall` runs, so you can filter them there. Such an agent runs only under `serveAgent`.
 *
 * The model reads a result's text and `structuredContent`, but no images.
 */
export function tools(address: string, options: { prefix?: string } = {}): ToolSet {
  known.check(options, { prefix: 0 });
  const { prefix = "" } = options;
  if (!/^(ag|tu|tb)::/.test(address)) throw invalid(`${address} is not an address like ag::shop::crm::1`);
  const inputSchema = (): never => {
    throw invalid(`the tools of ${address} need a call; pass their agent to serveAgent`);
  };
  const nameOf = ({ name }: McpTool): string => (prefix + name).replace(/[^\w-]/gu, "_").slice(0, 64); // Providers accept fewer names than MCP does.
  const placeholder: Placeholder = { [expand]: async (call) => (await list(call, address)).map((tool) => [nameOf(tool), toolOf(call, address, tool)]) };
  return { [`${prefix} ${address}`]: { inputSchema, ...placeholder } as Tool };
}

/** Replaces each result of {@link tools} in an agent's settings with the server's tools. */
export async function withServerTools<T extends { tools?: ToolSet | undefined }>(call: Call, settings: T): Promise<T> {
  const all = new Map<string, Tool>();
  for (const [key, given] of Object.entries(settings.tools ?? {})) {
    for (const [name, tool] of await ((given as Placeholder)[expand]?.(call) ?? [[key, given] as const])) {
      if (all.has(name)) throw invalid(`two tools have the name ${name} for the model; give their server a prefix`);
      all.set(name, tool);
    }
  }
  return settings.tools ? { ...settings, tools: Object.fromEntries(all) } : settings;
}

function list(call: Call, address: string): Promise<McpTool[]> {
  return call.tools(address, { key: digest(call.id, "tools", address) }).catch((error: unknown): McpTool[] => {
    if (!is(error, AetherError) || error.code !== "ERR_PERMISSION_DENIED") throw error;
    console.warn(`aether: the call ${call.id} gets no tools of ${address}: ${error.message}`);
    return []; // The agent can still serve a user without this server.
  });
}

function toolOf(call: Call, address: string, { name, description, inputSchema }: McpTool): Tool {
  const execute = async (input: unknown, { toolCallId, [joined]: use = "" }: { toolCallId: string; [joined]?: string }): Promise<string> => {
    if (typeof input !== "object" || input === null || Array.isArray(input)) throw new Error("The tool needs a JSON object as its arguments.");
    const key: string = digest(call.id, use, toolCallId, address, name);
    const result: McpToolResult = await call.tool(address, name, input as Record<string, unknown>, { key, toolCallId }).catch((error: unknown): never => {
      throw is(error, AetherError) && readable.includes(error.code) ? new Error(error.message) : error;
    });
    if (result.isError) throw new Error(textForModel(result));
    return textForModel(result);
  };
  // Some providers require these members, so the AI SDK's own MCP client adds them too.
  const schema: JSONSchema7 = { type: "object", properties: {}, additionalProperties: false, ...inputSchema };
  return Object.assign(ai.dynamicTool({ ...(description && { description }), inputSchema: ai.jsonSchema(schema), execute }) as Tool, { [joined]: true });
}
