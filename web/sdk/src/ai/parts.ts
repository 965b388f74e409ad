import type { DataUIPart, FileUIPart, SourceUrlUIPart, UIDataTypes, UIMessage } from "ai";
import type { AnswerEvent } from "../answer.js";
import { binaryString, bytesType, textOf } from "../content.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { CallRecord, ChatMessage } from "../history.js";
import type { Question } from "../question.js";

/** The metadata of an assistant message. */
export interface CallMetadata {
  /** The call's task id. */
  callId: string;
  /**
   * The call's status at the end of this message: "completed", "failed", "cancelled" or "waiting_input". It is
   * "running" before that, also while the call is queued, sleeps or waits for its children.
   */
  status: string;
  /** With "waiting_input": the id of the question, which the next user message answers. */
  questionId?: number;
  /** The valid replies to that question, if it limits them. Show a button for each, and send its text as the user message. */
  choices?: string[];
  /** The JSON data of that question, or a data URL of its bytes. */
  questionData?: unknown;
  /** The users who may answer that question, if it names any. */
  approvers?: string[];
}

/** The metadata of a question. */
export function questionMetadata({ id, choices, data, approvers }: Question): Partial<CallMetadata> {
  return {
    questionId: id,
    ...(choices.length > 0 && { choices: [...choices] }),
    ...(data !== undefined && { questionData: data instanceof Uint8Array ? dataUrl(bytesType, data) : data }),
    ...(approvers.length > 0 && { approvers: [...approvers] }),
  };
}

/** The statuses in which a call continues without the user. */
const working: readonly TaskStatus[] = [TaskStatus.QUEUED, TaskStatus.HIBERNATED, TaskStatus.WAITING_DEPENDENCY];

function dataUrl(mediaType: string, data: Uint8Array): string {
  return `data:${mediaType};base64,${btoa(binaryString(data))}`;
}

/** A chat message with the metadata that the transport sets. */
export type CallMessage = UIMessage<CallMetadata>;

/** The named output that becomes reasoning parts. */
export const reasoning: string = "reasoning";

/** The id of an assistant message. A call has one for each turn, and each reply to a question begins a turn. */
export function messageId(callId: string, turn: number): string {
  return `${callId}:${turn}`;
}

/** The call whose request is a stored user message; undefined for any other message. */
export function requestedCall(userMessageId: string): string | undefined {
  return /^(.+):0:user$/.exec(userMessageId)?.[1];
}

/** The index of a call's last turn. */
export function lastTurn(call: CallRecord): number {
  return call.messages.filter((m: ChatMessage): boolean => m.role === "caller").length - 1;
}

/** The part of a data event, or of a request that is not plain text. */
export function dataPart({ name, mediaType, data, seq }: AnswerEvent): DataUIPart<UIDataTypes> | SourceUrlUIPart | Omit<FileUIPart, "filename"> {
  if (mediaType === "application/json") return { type: `data-${name || "json"}`, data: JSON.parse(textOf("", data)) };
  if (mediaType === "text/uri-list") return { type: "source-url", sourceId: String(seq), url: textOf("", data).trim() };
  return { type: "file", mediaType, url: dataUrl(mediaType, data) };
}

/** Collects the named text outputs of one message, other than reasoning. Each is one data part that grows. */
export class NamedOutputs {
  readonly #texts = new Map<string, string>();

  add({ name, data }: AnswerEvent): DataUIPart<UIDataTypes> {
    const text: string = (this.#texts.get(name) ?? "") + textOf("", data);
    this.#texts.set(name, text);
    return { type: `data-${name}`, id: name, data: text };
  }
}

function partsOf(message: ChatMessage): CallMessage["parts"] {
  const named: NamedOutputs = new NamedOutputs();
  const parts = new Map<string | number, CallMessage["parts"][number]>(); // by output name or seq
  for (const e of message.parts) {
    if (e.kind !== "text") parts.set(e.seq, dataPart(e));
    else if (e.name === reasoning) parts.set(e.seq, { type: "reasoning", text: textOf("", e.data) });
    else parts.set(e.name, named.add(e));
  }
  return message.text === "" ? [...parts.values()] : [...parts.values(), { type: "text", text: message.text }];
}

/** A user message and an assistant message for each turn of a stored call. */
export function messagesOf(call: CallRecord): CallMessage[] {
  const callId: string = call.task.taskId;
  const last: number = lastTurn(call);
  const current: string = working.includes(call.task.status) ? "running" : (TaskStatus[call.task.status] ?? "").toLowerCase();
  const messages: CallMessage[] = [];
  for (const message of call.messages) {
    if (message.role === "agent") {
      const answer: CallMessage | undefined = messages.at(-1);
      answer?.parts.push(...partsOf(message));
      // A question that has expired may precede another one in the same turn.
      if (answer?.metadata?.status === "waiting_input" && message.asked) answer.metadata = { callId, status: "waiting_input", ...questionMetadata(message.asked) };
      else if (answer?.metadata && message.questionId) answer.metadata.questionId = message.questionId;
      continue;
    }
    const turn: number = messages.length / 2;
    messages.push(
      { id: `${messageId(callId, turn)}:user`, role: "user", parts: partsOf(message) },
      { id: messageId(callId, turn), role: "assistant", parts: [], metadata: { callId, status: turn < last ? "waiting_input" : current } },
    );
  }
  return messages;
}
