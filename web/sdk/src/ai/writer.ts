import type { ReasoningUIPart, TextUIPart, ToolUIPart, UIMessageChunk } from "ai";
import type { Part } from "./parts.js";
import { isTool } from "./parts.js";

const isText = (part: Part | undefined): part is TextUIPart | ReasoningUIPart => part?.type === "text" || part?.type === "reasoning";

function* toolChunks(part: ToolUIPart): Generator<UIMessageChunk> {
  const { toolCallId, approval } = part;
  yield { type: "tool-input-available", toolCallId, toolName: part.type.slice("tool-".length), input: part.input, providerExecuted: true };
  if (approval) yield { type: "tool-approval-request", toolCallId, approvalId: approval.id, reason: approval.requestReason ?? "" };
  if (approval?.approved !== undefined) yield { type: "tool-approval-response", approvalId: approval.id, approved: approval.approved };
  if (part.state === "output-available") yield { type: "tool-output-available", toolCallId, output: part.output };
  else if (part.state === "output-error") yield { type: "tool-output-error", toolCallId, errorText: part.errorText };
  else if (part.state === "output-denied") yield { type: "tool-output-denied", toolCallId };
}

/** Yields the chunks that give a chat's message the wanted parts. */
export class PartWriter {
  /** Undefined at first, because the chat may continue a message that has parts. */
  #sent: readonly Part[] | undefined;
  #open: { type: "text" | "reasoning"; id: string; index: number } | undefined;

  *write(parts: readonly Part[]): Generator<UIMessageChunk> {
    if (!this.#sent?.every((old: Part, i: number): boolean => this.#canUpdate(old, parts[i], i))) {
      this.#sent = [];
      this.#open = undefined;
      yield { type: "reset-step" };
    }
    for (const [index, part] of parts.entries()) {
      const old: Part | undefined = this.#sent[index];
      if (part === old) continue;
      if (!old) yield* this.close();
      if (isText(part)) {
        if (!this.#open) {
          this.#open = { type: part.type, id: (part.type === "reasoning" && part.id) || String(index), index };
          yield { type: `${part.type}-start`, id: this.#open.id };
        }
        yield { type: `${part.type}-delta`, id: this.#open.id, delta: part.text.slice(isText(old) ? old.text.length : 0) };
      } else if (isTool(part)) {
        yield* toolChunks(part);
      } else {
        yield { ...part } as UIMessageChunk; // a copy, because the chat keeps and changes it
      }
    }
    this.#sent = parts;
  }

  /** Ends the last text part. */
  *close(): Generator<UIMessageChunk> {
    if (this.#open) yield { type: `${this.#open.type}-end`, id: this.#open.id };
    this.#open = undefined;
  }

  #canUpdate(old: Part, part: Part | undefined, index: number): boolean {
    if (part === old) return true;
    if (part?.type !== old.type) return false;
    if (isText(old) && isText(part)) return index === this.#open?.index && part.text.startsWith(old.text);
    if (isTool(old) && isTool(part)) return old.toolCallId === part.toolCallId && old.state === "input-available";
    return "id" in old && "id" in part;
  }
}
