import type { CallOptions } from "../calls.js";
import type { ConversationEntry } from "../gen/aether/v1/call_pb.js";
import type { StoredEvent, TaskInfo } from "../gen/aether/v1/task_pb.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import { isActivity } from "./activity.js";
import type { AnswerEvent } from "./answer.js";
import { eventOf } from "./answer.js";
import { textOf } from "./content.js";
import type { StoredFile } from "./files.js";
import { Files, isGone } from "./files.js";
import type { Question } from "./question.js";
import type { Rpc } from "./rpc.js";

/** How many calls of a conversation a history has. */
const maxHistory: number = 100;
/** The bytes of large content in a page. Older content stays a placeholder with its file. */
const maxFetched: number = 128 << 20;

/** A request or reply of the caller, or the output or a question of the agent. */
export interface ChatMessage {
  callId: string;
  role: "caller" | "agent";
  text: string;
  /** The status of its call, such as "completed" or "failed". */
  status: string;
  /** The text is a question from `ask` or `needsInput`. */
  question: boolean;
  /** The id of a question, for `Answer.reply`. */
  questionId?: number;
  /** The question, with its data and choices. */
  asked?: Question;
  /** The caller sent it to the running call, and the handler has not read it. */
  unread?: boolean;
  /** The data events and named outputs, or the caller's data. */
  parts: AnswerEvent[];
  /** The files of the parts, if they have any. */
  files?: readonly StoredFile[];
}

/** One call of a conversation. */
export interface CallRecord {
  task: TaskInfo;
  /** They begin with the request, and omit the output of a turn that ran again. */
  messages: ChatMessage[];
  /** The call's content as events in their order, beginning with the request. The SDK always sets it. */
  events?: readonly AnswerEvent[];
  /** The call exceeds about 2 MiB; `attach` reads all of it. */
  truncated: boolean;
}

/** A page of a conversation, newest call first. */
export interface ConversationPage {
  calls: CallRecord[];
  /** "" on the last page. */
  nextPageToken: string;
}

/** Reads a page of a conversation. */
export async function readConversation(
  rpc: Rpc,
  query: { contextId?: string; workspace?: string; taskId?: string; limit?: number; pageToken?: string; endUser?: string; omitContent?: boolean },
  options: CallOptions,
): Promise<ConversationPage> {
  const { entries, nextPageToken } = await rpc.request({ case: "conversationQuery", value: query }, "conversation", options);
  const files: Files = new Files(rpc, query.endUser);
  let room: number = maxFetched;
  for (const e of entries.flatMap((entry: ConversationEntry): StoredEvent[] => [entry.request as StoredEvent, ...entry.events])) {
    const [first] = e.files;
    if (!first?.content || first.size > room) continue;
    room -= Number(first.size);
    try {
      Object.assign(e, await files.fetch(e, options));
    } catch (error) {
      if (!isGone(error)) throw error; // lost content stays a placeholder
    }
  }
  return { calls: entries.map((entry: ConversationEntry): CallRecord => recordOf(entry, files)), nextPageToken };
}

function withFiles(m: ChatMessage): ChatMessage {
  const files: StoredFile[] = m.parts.flatMap((e: AnswerEvent): readonly StoredFile[] => e.files ?? []);
  return files.length > 0 ? { ...m, files } : m;
}

function recordOf(entry: ConversationEntry, files: Files): CallRecord {
  const task = entry.task as TaskInfo;
  const messages: ChatMessage[] = [];
  const status: string = (TaskStatus[task.status] ?? "").toLowerCase();
  const add = (role: ChatMessage["role"], text: string, question: boolean): ChatMessage => {
    const m: ChatMessage = { callId: task.taskId, role, text, status, question, parts: [] };
    messages.push(m);
    return m;
  };
  const events: AnswerEvent[] = [entry.request as StoredEvent, ...entry.events].map((e: StoredEvent): AnswerEvent => eventOf(e, files));
  for (const e of events) {
    if (e.kind === "input") {
      const m: ChatMessage = add("caller", textOf(e.mediaType, e.data), false);
      if (e.mediaType !== "" || e.files) m.parts.push(e);
      if (e.unread) m.unread = true;
    } else if (e.kind === "status") {
      Object.assign(add("agent", e.reason, true), { questionId: e.seq, asked: e.asked });
    } else {
      const last: ChatMessage | undefined = messages.at(-1);
      const m: ChatMessage = last?.role === "agent" && !last.question ? last : add("agent", "", false);
      m.text += e.text;
      if (e.kind !== "text" || e.name !== "") m.parts.push(e);
    }
  }
  return { task, messages: messages.map(withFiles), events, truncated: entry.truncated };
}

/** Returns the messages before the one that the handler of a call is answering, oldest first. */
export async function readHistory(rpc: Rpc, taskId: string, finished: boolean, signal: AbortSignal): Promise<ChatMessage[]> {
  const calls: CallRecord[] = [];
  let pageToken: string = "";
  do {
    const page: ConversationPage = await readConversation(rpc, { taskId, limit: maxHistory - calls.length, pageToken }, { signal });
    calls.push(...page.calls);
    pageToken = page.nextPageToken;
  } while (pageToken !== "" && calls.length < maxHistory);
  return historyOf(calls.reverse(), taskId, finished);
}

/** Joins the messages of calls, without the last request or reply of the call `current`. */
export function historyOf(calls: readonly CallRecord[], current: string, finished: boolean): ChatMessage[] {
  const messages: ChatMessage[] = calls.flatMap(({ task, messages: all }: CallRecord): ChatMessage[] => {
    const own: ChatMessage[] = all.filter((m: ChatMessage): boolean => !(finished && m.unread)).flatMap(withoutActivity);
    if (task.taskId === current) return own.slice(0, Math.max(own.findLastIndex((m: ChatMessage): boolean => m.role === "caller" && !m.unread), 0));
    if (!finished) return own;
    const answered: boolean = task.status === TaskStatus.COMPLETED && own.some((m: ChatMessage): boolean => m.role === "agent" && !m.question);
    return answered ? own.slice(0, own.findLastIndex((m: ChatMessage): boolean => m.role === "agent") + 1) : [];
  });
  return finished ? alternating(messages) : messages;
}

/** Removes the agent's tool and usage events, and the message if it had nothing else. */
function withoutActivity(m: ChatMessage): ChatMessage[] {
  if (m.role === "caller" || m.parts.length === 0) return [m];
  const parts: AnswerEvent[] = m.parts.filter((e: AnswerEvent): boolean => !isActivity(e.mediaType));
  return m.text === "" && parts.length === 0 ? [] : [{ ...m, parts }];
}

/** Joins adjacent messages of one role, such as output and the question that follows it. */
function alternating(messages: ChatMessage[]): ChatMessage[] {
  const joined: ChatMessage[] = [];
  for (const m of messages) {
    const last: ChatMessage | undefined = joined.at(-1);
    const interrupted: boolean = m.role === "agent" && !m.question && !last?.question; // by an unread message
    if (last?.role !== m.role) joined.push(m);
    else joined[joined.length - 1] = { ...m, text: [last.text, m.text].filter(Boolean).join(interrupted ? "" : "\n\n"), parts: [...last.parts, ...m.parts] };
  }
  return joined.map(withFiles);
}
