// The messages of a call that may end at any moment.
import type { ModelMessage, ToolApprovalResponse, ToolResultPart } from "ai";
import type { McpToolResult } from "../worker/mcptool.js";
import { textForModel } from "../worker/mcptool.js";

type Output = ToolResultPart["output"];

const shortResult: number = 500;

export const notRun: Output = { type: "text", value: "The tool was not run." };
export const outcomeUnknown = { type: "text", value: "The tool was interrupted, with its outcome unknown. It may have taken effect." } as const;
const denied: Output = { type: "text", value: "The tool was not run: it was denied." };

/** A call can end without its worker, so it stores the keys. Until it ends, they read as these. */
const pendingTexts: ReadonlyMap<unknown, string> = new Map([
  [notRun.value, "The request is pending: the tool waits for its approval or, if it has that, for its call to continue. Do not request it again."],
  [outcomeUnknown.value, "The request is pending: the tool has not finished yet. Do not request it again."],
]);

/** Returns a stored message as it reads while its call has not ended. */
export function whileOpen(message: ModelMessage): ModelMessage {
  if (message.role !== "tool") return message;
  const content = message.content.map((part) => {
    const value = part.type === "tool-result" && part.output.type === "text" && pendingTexts.get(part.output.value);
    return value ? { ...part, output: { type: "text" as const, value } } : part;
  });
  return { ...message, content };
}

export const isUnknown = (output: Output): boolean => output.type === "text" && output.value === outcomeUnknown.value;

/** What the model reads of the result that a joined server's connector has stored. */
export function storedOutput(json: Uint8Array): Output {
  if (json.length === 0) return { type: "text", value: "The tool has run, but its result is too large to show." };
  const result: McpToolResult = JSON.parse(new TextDecoder().decode(json));
  return { type: result.isError ? "error-text" : "text", value: textForModel(result) };
}

/** Returns the parts of all messages. */
export function partsOf(messages: readonly ModelMessage[]): Exclude<ModelMessage["content"], string>[number][] {
  return messages.flatMap(({ content }) => (typeof content === "string" ? [] : [...content]));
}

/** Adds a result for each open tool call, because models reject a history with one. */
export function closeToolCalls(messages: readonly ModelMessage[], outputOf: (toolCallId: string) => Output): ModelMessage[] {
  const open = new Map<string, ToolResultPart>();
  for (const part of partsOf(messages)) {
    if (part.type === "tool-result") open.delete(part.toolCallId);
    if (part.type !== "tool-call" || part.providerExecuted) continue;
    const { toolCallId, toolName } = part;
    open.set(toolCallId, { type: "tool-result", toolCallId, toolName, output: outputOf(toolCallId) });
  }
  return open.size > 0 ? [...messages, { role: "tool", content: [...open.values()] }] : [...messages];
}

/** Cuts long tool results, and omits stopped texts: only those have a string as their content. Other messages stay the same objects. */
export function shortened(messages: readonly ModelMessage[]): ModelMessage[] {
  return messages.flatMap((message): ModelMessage[] => {
    if (message.role === "assistant" && typeof message.content === "string") return [];
    if (message.role !== "tool") return [message];
    const content = message.content.map((part) => (part.type === "tool-result" ? shortenedResult(part) : part));
    return [content.every((part, index) => part === message.content[index]) ? message : { ...message, content }];
  });
}

function shortenedResult(part: ToolResultPart): ToolResultPart {
  const { output } = part;
  if (output.type === "execution-denied") return part;
  const text: string = typeof output.value === "string" ? output.value : JSON.stringify(output.value ?? null);
  if (text.length <= shortResult) return part;
  const start: string = text.slice(0, shortResult).replace(/[\ud800-\udbff]$/, "");
  const value: string = `${start}\n[The rest of this result was left out, because it is too long.]`;
  return { ...part, output: { type: output.type.startsWith("error") ? "error-text" : "text", value } };
}

/** What the model reads if the call ends after a decision. Approved tools start only when all are decided. */
export function outputAfter(decision: ToolApprovalResponse | undefined, allDecided: boolean): Output {
  if (!decision) return notRun;
  if (decision.approved) return allDecided ? outcomeUnknown : notRun;
  return decision.reason ? { type: "execution-denied", reason: decision.reason } : denied;
}
