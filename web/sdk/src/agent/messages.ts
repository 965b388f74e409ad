// The messages of a call that may end at any moment.
import type { ModelMessage, ToolApprovalResponse, ToolResultPart } from "ai";
import { Call } from "../call.js";
import type { ChatMessage } from "../history.js";
import type { Exchange } from "./memory.js";

type Output = ToolResultPart["output"];

export const notRun: Output = { type: "text", value: "The tool was not run." };
export const outcomeUnknown: Output = { type: "text", value: "The tool was interrupted, with its outcome unknown. It may have taken effect." };

/** The metadata key of a call that has no conversation, and brings its earlier messages. */
const givenHistory: string = "aether.history";
const searchedCalls: number = 4;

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

/** What the model reads if the call ends after a decision. Approved tools start only when all are decided. */
export function outputAfter(decision: ToolApprovalResponse | undefined, allDecided: boolean): Output {
  if (decision?.approved) return allDecided ? outcomeUnknown : notRun;
  return decision?.reason ? { type: "execution-denied", reason: decision.reason } : notRun;
}

/** Returns what the caller has seen and no call has stored: the history that came with the call, or the text that Stop has cut off. */
export async function unstoredMessages(call: Call, last: Exchange | undefined): Promise<ModelMessage[]> {
  if (call.contextId === "" && givenHistory in call.metadata) {
    const given: ChatMessage[] = (await call.history()).filter(({ text }) => text !== "");
    return given.map(({ role, text }) => ({ role: role === "caller" ? "user" : "assistant", content: text }));
  }
  if (!last || last.messages.at(-1)?.role === "assistant") return [];
  const recent: ChatMessage[] = await Call.recentMessages(call, searchedCalls);
  let rest: string = recent.flatMap((m) => (m.callId === last.callId && m.status === "cancelled" && m.role === "agent" && !m.question ? m.text : [])).join("");
  for (const part of partsOf(last.messages.filter(({ role }) => role === "assistant"))) {
    if (part.type !== "text") continue;
    if (!rest.includes(part.text)) return [];
    rest = rest.slice(rest.indexOf(part.text) + part.text.length);
  }
  return rest.trim() === "" ? [] : [{ role: "assistant", content: rest.trim() }];
}
