import type { ToolUIPart, UIMessage } from "ai";
import type { AnswerEvent } from "../calls/answer.js";
import { binaryString, bytesType, textOf } from "../calls/content.js";
import type { CallRecord, ChatMessage } from "../calls/history.js";
import type { Question } from "../calls/question.js";
import { codeOfReason } from "../calls/reasons.js";
import { parsed } from "../calls/toolevents.js";
import type { TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";

/** The metadata of an assistant message. */
export interface CallMetadata {
  /** The call's task id. */
  callId: string;
  /**
   * The call's status at the end of this message: "completed", "failed", "cancelled" or "waiting_input". Before that it is
   * "queued" while the call waits for a worker, and else "running", also while it sleeps or waits for its children.
   */
  status: string;
  /** With "queued": why the call waits, for example because the agent is offline. */
  queueReason?: string;
  /** With "failed": the agent's reason. */
  reason?: string;
  /** With "failed", if the reason has a code: one of the gateway, such as "ERR_BUDGET_EXCEEDED", or "MODEL_REFUSED". Decide by this, and not by the reason's text. */
  code?: string;
  /** With "running": the call waits for a fix of the agent, and will then continue. Tell the user, who might otherwise order again. */
  held?: boolean;
  /** With "waiting_input": the id of the question, which the next user message answers. */
  questionId?: number;
  /** The token of that question. Keep it with the id if you store messages. */
  questionToken?: string;
  /** The valid replies to that question, if it limits them and this user may reply. Show a button for each, and send its text as the user message. */
  choices?: string[];
  /** The JSON data of that question, or a data URL of its bytes. */
  questionData?: unknown;
  /** The JSON text of the data of the message's last approval. Show `parseExact(approvalJson).tool_call.arguments`, because a part's `input` has large numbers rounded. */
  approvalJson?: string;
  /** The users who may answer that question, if it names any. */
  approvers?: string[];
  /** The name of the schedule that has caused this message, if the agent has set it. No user message precedes this one. */
  schedule?: string;
  /** The sum of the token counts that the agent has reported for this message. */
  usage?: { inputTokens: number; outputTokens: number };
}

/** Returns the metadata that explains a failure. */
export function failureMetadata(reason: string): Pick<CallMetadata, "reason" | "code"> {
  const code: string | undefined = codeOfReason(reason);
  return code === undefined ? { reason } : { reason, code };
}

/** Returns the metadata of an assistant message; a user's own has other members. */
export function metadataOf(message: UIMessage | undefined): Partial<CallMetadata> {
  return (message?.role === "assistant" && message.metadata) || {};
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

/** The statuses that a chat shows as "running". */
const working: readonly TaskStatus[] = [TaskStatus.HIBERNATED, TaskStatus.WAITING_DEPENDENCY];

function dataUrl(mediaType: string, data: Uint8Array): string {
  return `data:${mediaType};base64,${btoa(binaryString(data))}`;
}

/** A chat message with the metadata that the transport sets. */
export type CallMessage = UIMessage<CallMetadata>;

export type Part = CallMessage["parts"][number];

export const isTool = (part: Part): part is ToolUIPart => part.type.startsWith("tool-");

/** The named output that becomes reasoning parts. */
export const reasoning: string = "reasoning";

/** The id of an assistant message. Each reply to a question, other than an approval, begins a turn with a message of its own. */
export function messageId(callId: string, turn: number): string {
  return `${callId}:${turn}`;
}

/** The call whose request is a stored user message; undefined for any other message. */
export function requestedCall(userMessageId: string): string | undefined {
  return /^(.+):0:user$/.exec(userMessageId)?.[1];
}

/** The number of a call's replies. */
export function repliesOf(call: CallRecord): number {
  const interjections: number = call.events?.filter((e) => e.interjected).length ?? 0;
  return call.messages.filter((m: ChatMessage): boolean => m.role === "caller").length - interjections - 1;
}

/** The part of a data event, or of a request that is not plain text. */
export function dataPart({ name, mediaType, data, seq, originSeq }: AnswerEvent): Part {
  const json: unknown = mediaType === "application/json" ? parsed(data) : undefined;
  if (json !== undefined) return { type: `data-${name || "json"}`, data: json };
  if (mediaType === "text/uri-list") return { type: "source-url", sourceId: String(originSeq ?? seq), url: textOf("", data).trim() };
  return { type: "file", mediaType, url: dataUrl(mediaType, data) };
}

/** The name of the schedule that has made a call, if the agent has set it. Such a call is a reminder. */
export function scheduleOf({ metadata }: TaskInfo): string | undefined {
  return metadata["aether.schedule.name"];
}

/** A reminder is no part of the chat until it starts or fails. Stop and a reply would otherwise go to it, and not to the answer before it. */
export function isPending(task: TaskInfo): boolean {
  return scheduleOf(task) !== undefined && !task.startedAt && task.attempt <= 1 && task.status !== TaskStatus.FAILED;
}

/** The status of a stored call, as in {@link CallMetadata}. */
export function statusOf({ task }: CallRecord): string {
  return working.includes(task.status) ? "running" : (TaskStatus[task.status] ?? "").toLowerCase();
}
