import type { ToolUIPart } from "ai";
import { mayReply } from "../calls/approvals.js";
import { textOf } from "../calls/content.js";
import type { Question } from "../calls/question.js";
import { sortedJson } from "../calls/question.js";
import type { CallReport, StandardEvent, ToolInvocation } from "../calls/toolevents.js";
import { reportOf, standardEventOf, toolApprovalOf } from "../calls/toolevents.js";
import type { LinkedEvent } from "./fileparts.js";
import type { CallMessage, CallMetadata, Part } from "./parts.js";
import { dataPart, isTool, messageId, questionMetadata, reasoning } from "./parts.js";

/** A user message and the assistant message that answers it. */
interface Exchange {
  request: Part[];
  /** A part is replaced and never changed, so a reader can compare parts by identity. */
  parts: Part[];
  /** Its last question. */
  asked?: Question;
  /** The text of that question. The output after an expired question does not continue it. */
  questionPart?: Part;
  usage?: CallMetadata["usage"];
}

/** A tool call that has no result yet. */
interface OpenTool extends ToolInvocation {
  asked?: boolean;
  approval?: { id: string; requestReason: string; approved: boolean };
}

const toolPart = ({ id, name, arguments: input }: ToolInvocation, state: object): ToolUIPart =>
  ({ type: `tool-${name}`, toolCallId: id, input, providerExecuted: true, ...state }) as ToolUIPart;

/** The AI SDK gives a response to the chat's first open approval with that id, so the id names the call as well as the question. */
const approvalOf = (callId: string, { id, text }: Question): { id: string; requestReason: string } => ({ id: `${callId}:${id}`, requestReason: text });

/**
 * Folds the valid events of a call, in their order, into chat messages. The stream and the history both use it. A reply begins
 * a new pair of messages, except that an approval continues its assistant message, as in the AI SDK. The note of a
 * denial is a user message. `address` is that of the reader, who gets buttons only for questions that they may answer.
 */
export class Fold {
  #last: Exchange = { request: [], parts: [] };
  readonly #exchanges: Exchange[] = [this.#last];
  readonly #tools = new Map<string, OpenTool>();
  /** The approval that the last event asked for. */
  #pending: { asked: Question; tool: OpenTool } | undefined;

  constructor(private readonly callId: string, private readonly address: string, request?: LinkedEvent) {
    if (request) this.#last.request = inputParts(request);
  }

  add(e: LinkedEvent): void {
    // A message to the running call begins no new pair, because a stream does not have it. One that the agent has read joins the request.
    if (e.interjected) {
      if (!e.unread) this.#last.request.push(...inputParts(e));
      return;
    }
    const pending = this.#pending;
    this.#pending = undefined;
    if (e.asked) {
      this.#ask(e.asked);
    } else if (e.kind === "input" && pending) {
      const approval = { ...approvalOf(this.callId, pending.asked), approved: textOf(e.mediaType, e.data) === "approve" };
      pending.tool.approval = approval;
      if (!approval.approved) this.#show(pending.tool, { state: "output-denied", approval });
      if (!approval.approved && e.note) this.#beginAfterDenial(e.note);
    } else if (e.kind === "input") {
      this.#begin(inputParts(e), []);
    } else if (e.kind === "text") {
      this.#text(e.name, textOf("", e.data));
    } else if (e.fileParts.length > 0) {
      this.#last.parts.push(...e.fileParts);
    } else if (!this.#standard(standardEventOf(e)) && !this.#report(reportOf(e))) {
      this.#last.parts.push(dataPart(e));
    }
  }

  /** Returns all messages of a call that has this status. */
  messages(status: string): CallMessage[] {
    return this.#exchanges.flatMap((x: Exchange, i: number): CallMessage[] => [
      { id: `${messageId(this.callId, i)}:user`, role: "user", parts: x.request },
      x === this.#last ? this.answer(status) : { id: messageId(this.callId, i), role: "assistant", parts: x.parts, metadata: this.#metadata(x, "waiting_input") },
    ]);
  }

  /** Returns the last assistant message of a call that has this status. */
  answer(status: string): CallMessage {
    const pending = status === "waiting_input" && this.#pending && mayReply(this.#pending.asked, this.address) ? this.#pending : undefined;
    const parts: Part[] = this.#last.parts.flatMap((part: Part): Part[] => {
      if (!isTool(part) || part.state !== "input-available") return [part];
      // The AI SDK sends an approval only when no other tool call of the message is unfinished.
      if (pending) return part.toolCallId === pending.tool.id ? [toolPart(pending.tool, { state: "approval-requested", approval: approvalOf(this.callId, pending.asked) })] : [];
      if (status === "completed") return [this.#withoutResult(part)];
      return status === "failed" || status === "cancelled" ? [{ ...part, state: "output-error", errorText: `the call ended as ${status}` } as Part] : [part];
    });
    return { id: messageId(this.callId, this.#exchanges.length - 1), role: "assistant", parts, metadata: this.#metadata(this.#last, status) };
  }

  /** Ends the part of an approval whose tool has reported no result, as that of a child that is not relayed. */
  #withoutResult(part: ToolUIPart): Part {
    const tool: OpenTool | undefined = this.#tools.get(part.toolCallId);
    if (tool?.approval) return toolPart(tool, { state: "output-available", output: null, approval: tool.approval });
    return tool?.asked ? toolPart(tool, { state: "output-error", errorText: "the approval got no reply" }) : part;
  }

  #metadata({ asked, usage }: Exchange, status: string): CallMetadata {
    // A stream cannot remove metadata, so a message that continues after its approval keeps that of the question.
    const approval: boolean = asked !== undefined && toolApprovalOf(asked) !== undefined;
    const choices: readonly string[] = asked && !approval && mayReply(asked, this.address) ? asked.choices : [];
    const question = asked && (approval || status === "waiting_input" ? questionMetadata({ ...asked, data: approval ? undefined : asked.data, choices }) : { questionId: asked.id });
    return { callId: this.callId, status, ...question, ...(approval && asked?.json && { approvalJson: asked.json }), ...(asked?.token && { questionToken: asked.token }), ...(usage && { usage }) };
  }

  #begin(request: Part[], parts: Part[]): void {
    this.#last = { request, parts };
    this.#exchanges.push(this.#last);
  }

  /** The unfinished tool calls move to the new message, which gets their results. */
  #beginAfterDenial(note: string): void {
    const { parts } = this.#last;
    const unfinished: Part[] = parts.filter((part: Part): boolean => isTool(part) && part.state === "input-available");
    this.#last.parts = parts.filter((part: Part): boolean => !unfinished.includes(part));
    this.#begin([{ type: "text", text: note }], unfinished);
  }

  #ask(asked: Question): void {
    this.#last.asked = asked;
    const tool: OpenTool | undefined = toolApprovalOf(asked);
    if (!tool) {
      this.#last.questionPart = { type: "text", text: asked.text, state: "done" };
      this.#last.parts.push(this.#last.questionPart);
      return;
    }
    // A connector knows a tool by its server's name, and sorts the arguments. The part stays as the agent has reported it.
    const reported: OpenTool | undefined = this.#tools.get(tool.id);
    if (reported && sortedJson(reported.arguments) === sortedJson(tool.arguments)) Object.assign(tool, { name: reported.name, arguments: reported.arguments });
    tool.asked = true;
    this.#pending = { asked, tool };
    this.#tools.set(tool.id, tool);
    this.#show(tool, { state: "input-available" });
  }

  #text(name: string, text: string): void {
    const { parts } = this.#last;
    if (name !== "" && name !== reasoning) {
      const at: number = parts.findIndex((p: Part): boolean => p.type === `data-${name}` && "id" in p);
      const before: string = (parts[at] as { data: string } | undefined)?.data ?? "";
      parts[at < 0 ? parts.length : at] = { type: `data-${name}`, id: name, data: before + text };
      return;
    }
    const last: Part | undefined = parts.at(-1);
    const continues: boolean = last?.type === (name || "text") && last !== this.#last.questionPart;
    if (continues && last && "text" in last) parts[parts.length - 1] = { ...last, text: last.text + text };
    else parts.push(name === "" ? { type: "text", text, state: "done" } : { type: "reasoning", id: String(parts.length), text, state: "done" });
  }

  /** Keeps only the last report of a message, and returns whether there is one to apply. */
  #report(data: CallReport | undefined): boolean {
    if (!data) return false;
    const { parts } = this.#last;
    const at: number = parts.findIndex((p: Part): boolean => p.type === "data-aether-report");
    parts[at < 0 ? parts.length : at] = { type: "data-aether-report", id: "report", data };
    return true;
  }

  /** Applies a standard event, and reports whether it had a place. */
  #standard(event: StandardEvent | undefined): boolean {
    if (!event) return false;
    if (event.type === "usage") {
      const { inputTokens = 0, outputTokens = 0 } = this.#last.usage ?? {};
      this.#last.usage = { inputTokens: inputTokens + event.inputTokens, outputTokens: outputTokens + event.outputTokens };
      return true;
    }
    const tool: OpenTool | undefined = this.#tools.get(event.id);
    const approval = tool?.approval && { approval: tool.approval };
    const denied: boolean = tool?.approval?.approved === false;
    if (event.type === "tool-call") {
      this.#tools.set(event.id, { ...event, ...approval });
      if (!denied) this.#show(event, { state: "input-available" });
      return true;
    }
    const outcome = event.error === undefined ? { state: "output-available", output: event.result } : { state: "output-error", errorText: event.error };
    if (tool && !denied) this.#show(tool, { ...outcome, ...approval });
    return this.#tools.delete(event.id);
  }

  /** Adds or replaces the part of a tool call. */
  #show(tool: ToolInvocation, state: object): void {
    const { parts } = this.#last;
    const at: number = parts.findIndex((p: Part): boolean => isTool(p) && p.toolCallId === tool.id);
    parts[at < 0 ? parts.length : at] = toolPart(tool, state);
  }
}

function inputParts(e: LinkedEvent): Part[] {
  const text: string = textOf(e.mediaType, e.data);
  return [...e.fileParts, ...(e.mediaType === "" ? [] : [dataPart(e)]), ...(text === "" ? [] : [{ type: "text" as const, text }])];
}

/** Folds the events of a stream, in which a reset voids output and the output that remains valid follows again. */
export class StreamFold {
  #events: LinkedEvent[] = [];
  #fold: Fold | undefined;

  constructor(private readonly callId: string, private readonly address: string) {}

  add(e: LinkedEvent): void {
    const events: LinkedEvent[] = this.#events;
    if (e.kind === "reset") {
      this.#events = events.filter((x: LinkedEvent): boolean => x.kind === "input" || x.asked !== undefined);
      this.#fold = undefined;
    } else if (e.asked || ["input", "text", "data"].includes(e.kind)) {
      const { originSeq } = e;
      const last: LinkedEvent | undefined = events.at(-1);
      // A retry asks the open question again, with a new id. So does the reset after lost commits.
      const sameToken: boolean = e.asked?.token !== undefined && e.asked.token === last?.asked?.token;
      const repeats: boolean = e.asked !== undefined && last?.asked?.text === e.asked.text && (last.attempt < e.attempt || sameToken);
      if (repeats) events.pop();
      const at: number = originSeq === undefined ? events.length : events.findLastIndex((x: LinkedEvent): boolean => (x.originSeq ?? x.seq) <= originSeq) + 1;
      if (repeats || at < events.length) this.#fold = undefined;
      events.splice(at, 0, e);
      this.#fold?.add(e);
    }
  }

  /** See {@link Fold.answer}. */
  answer(status: string): CallMessage {
    if (!this.#fold) {
      this.#fold = new Fold(this.callId, this.address);
      for (const e of this.#events) this.#fold.add(e);
    }
    return this.#fold.answer(status);
  }
}
