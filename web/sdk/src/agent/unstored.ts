// The messages that the caller has seen, and that no call has stored.
import type { ModelMessage, UserContent } from "ai";
import type { CallRecord, ChatMessage } from "../calls/history.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import { drop } from "../messages/retry.js";
import { Call } from "../worker/call.js";
import type { Exchange, Memory } from "./memory.js";
import { partsOf } from "./messages.js";
import { readRequest } from "./request.js";

/** The metadata key of a call that has no conversation, and brings its earlier messages. */
const givenHistory: string = "aether.history";
/** The metadata key of a call whose request is the agent's note to itself. */
const reminderName: string = "aether.schedule.name";
const pageCalls: number = 4;
const searchedPages: number = 5;
/** The bytes of the files of all stopped requests. The model learns only the names of further ones. */
const maxAttached: number = 4 << 20;

/** What a message passes on its way to the model. */
export interface Intake {
  mapsInput: boolean;
  history: (message: ChatMessage) => unknown;
}

/** Returns the default of the option `history`. It keeps each text, or fails the call if the agent checks its requests. */
export function defaultHistory(checksRequests: boolean): Intake["history"] {
  return ({ text }: ChatMessage): string => {
    if (!checksRequests) return text;
    throw drop("the request has earlier messages, which would bypass the agent's `input` or hooks; serve the agent with the option `history`, or send the header Aether-Conversation");
  };
}

async function suppliedMessages(call: Call, history: Intake["history"]): Promise<ModelMessage[]> {
  const messages: ModelMessage[] = [];
  for (const message of await call.history()) {
    if (message.text === "") continue;
    const content: unknown = (await history(message)) ?? "";
    if (typeof content !== "string") throw drop(`the option history must return a string or null, not a value of type ${typeof content}`);
    if (content !== "") messages.push({ role: message.role === "caller" ? "user" : "assistant", content });
  }
  return messages;
}

/**
 * Returns the history that came with a call, or what Stop has just cut off. The option `input` needs a running call,
 * and Stop must not be a way around it, so an agent that has it forgets a request that never started.
 */
export async function unstoredMessages(call: Call, memory: Memory, { mapsInput, history }: Intake): Promise<ModelMessage[]> {
  if (call.contextId === "" && givenHistory in call.metadata) return suppliedMessages(call, history);
  const last: Exchange | undefined = memory.exchanges.at(-1);
  const unfinished: Exchange | undefined = last?.messages.at(-1)?.role === "assistant" ? undefined : last;
  let collecting: boolean = memory.followsStopped && !mapsInput;
  if (!unfinished && !collecting) return [];
  const stored = new Set(memory.exchanges.map(({ callId }) => callId));
  const messages: ModelMessage[] = [];
  let room: number = maxAttached;
  for await (const record of earlierCalls(call)) {
    const { taskId, status } = record.task;
    collecting &&= !stored.has(taskId) && isUnanswered(record);
    // If the model read the note of a cancelled reminder, it would deliver the reminder after all.
    if (collecting && status === TaskStatus.CANCELLED && reminderName in record.task.metadata) continue;
    if (collecting) {
      const request = record.messages[0] as ChatMessage;
      messages.unshift({ role: "user", content: await contentOf(request, room) });
      for (const file of request.files ?? []) room = Math.max(room - file.size, 0);
    } else if (taskId === unfinished?.callId && status === TaskStatus.CANCELLED) {
      messages.unshift(...cutOff(record, unfinished));
    }
    if (!collecting && (!unfinished || taskId <= unfinished.callId)) break;
  }
  return messages;
}

/** Yields the recent calls of the conversation that have the same target, newest first. */
async function* earlierCalls(call: Call): AsyncGenerator<CallRecord> {
  let target: string = "";
  let pageToken: string = "";
  for (let page: number = 0; page < searchedPages; page++) {
    const { calls, nextPageToken } = await Call.conversationPage(call, { limit: pageCalls, pageToken });
    for (const record of calls) {
      if (record.task.taskId === call.id) target = record.task.targetTopic;
      else if (record.task.targetTopic === target) yield record;
    }
    if (nextPageToken === "") return;
    pageToken = nextPageToken;
  }
}

/** A call that failed after its start has stored its request, unless the agent refused it. */
function isUnanswered({ task, messages }: CallRecord): boolean {
  const stopped: boolean = task.status === TaskStatus.CANCELLED || (task.status === TaskStatus.FAILED && !task.startedAt);
  return stopped && messages.length === 1;
}

async function contentOf({ text, parts: [part], files = [] }: ChatMessage, room: number): Promise<UserContent> {
  if (!part) return text;
  try {
    return await readRequest({ mediaType: part.mediaType, data: part.data, text, files: [...files] }, room);
  } catch {
    // An unreadable request must not fail the next call.
    return [text, ...files.map(({ name }) => `The file '${name}' was attached to a request that was stopped, and you cannot read it.`)].join("\n\n");
  }
}

/** Returns the text that follows a call's stored texts, or nothing if the agent has changed one. */
function cutOff(record: CallRecord, { messages }: Exchange): ModelMessage[] {
  let rest: string = record.messages.flatMap((m) => (m.role === "agent" && !m.question ? m.text : [])).join("");
  // What precedes its request belongs to earlier calls.
  const own: ModelMessage[] = messages.slice(messages.findLastIndex(({ role }) => role === "user"));
  for (const part of partsOf(own.filter(({ role }) => role === "assistant"))) {
    if (part.type !== "text") continue;
    if (!rest.includes(part.text)) return [];
    rest = rest.slice(rest.indexOf(part.text) + part.text.length);
  }
  return rest.trim() === "" ? [] : [{ role: "assistant", content: rest.trim() }];
}
