import type { CallOptions } from "../calls.js";
import type { Answer } from "../calls/answer.js";
import type { EndUserOptions } from "../calls/create.js";
import type { CallRecord, ConversationPage } from "../calls/history.js";
import type { TaskInfo } from "../gen/aether/v1/task_pb.js";
import type { Session } from "../session.js";
import { linked } from "./fileparts.js";
import { Fold } from "./fold.js";
import type { CallMessage, CallMetadata } from "./parts.js";
import { failureMetadata, isPending, scheduleOf, statusOf } from "./parts.js";

/** The largest page of a conversation. */
const maxPage: number = 100;

/** The most calls that one call can replace. */
const maxReplaced: number = 1000;

/** Reads the calls of a transport's chats. */
export class StoredChats {
  constructor(private readonly options: { session: Session; to: string; endUser?: string | undefined; live?: boolean }) {}

  /** Whether the gateway rejects a replacement that would remove a call unseen. */
  get checksEdits(): boolean {
    return this.options.session.checksEdits;
  }

  /** Returns the chat's last calls that `wanted` accepts, or those before a cursor, newest first. By default it omits the pending reminders. */
  async page(chatId: string, limit: number, options: CallOptions & { omitContent?: boolean } = {}, cursor: string = "", wanted = (task: TaskInfo): boolean => !isPending(task)): Promise<ConversationPage> {
    const [, workspace = ""] = this.options.to.split("::");
    const calls: CallRecord[] = [];
    let pageToken: string = cursor;
    do {
      const page = await this.options.session.conversation(chatId, { ...this.#withEndUser(options), workspace, pageToken, limit: Math.min(limit - calls.length, maxPage) });
      calls.push(...page.calls.filter((call: CallRecord): boolean => wanted(call.task)));
      pageToken = page.nextPageToken;
    } while (pageToken !== "" && calls.length < limit);
    return { calls, nextPageToken: pageToken };
  }

  /** Returns the chat's last calls without their content, newest first. It includes the pending reminders. */
  async tasks(chatId: string, limit: number): Promise<TaskInfo[]> {
    const { calls } = await this.page(chatId, limit, { omitContent: true }, "", (): boolean => true);
    return calls.map((call: CallRecord): TaskInfo => call.task);
  }

  /** Returns a call and all later ones, newest first, or none if the chat lacks it. It includes the pending reminders. */
  async since(chatId: string, callId: string, options: { omitContent?: boolean } = {}): Promise<CallRecord[]> {
    const later: CallRecord[] = [];
    let cursor: string = "";
    do {
      // The pages double, because an edit usually concerns one of the last calls.
      const { calls, nextPageToken } = await this.page(chatId, later.length + 1, options, cursor, (): boolean => true);
      const end: number = calls.findIndex(({ task }: CallRecord): boolean => task.taskId === callId);
      if (end >= 0) return [...later, ...calls.slice(0, end + 1)];
      later.push(...calls);
      cursor = nextPageToken;
    } while (cursor !== "" && later.length < maxReplaced);
    return [];
  }

  /** Returns the call that Stop means. A reminder may have come and gone while the call before it waits. */
  async stoppable(chatId: string): Promise<CallRecord | undefined> {
    const wanted = (task: TaskInfo): boolean => scheduleOf(task) === undefined || !(isPending(task) || task.completedAt);
    return (await this.page(chatId, 1, { omitContent: true }, "", wanted)).calls[0];
  }

  async last(chatId: string, options: CallOptions = {}): Promise<CallRecord | undefined> {
    return (await this.page(chatId, 1, options)).calls[0];
  }

  /** Returns one of the chat's last 100 calls. */
  async find(chatId: string, callId: string | undefined): Promise<CallRecord | undefined> {
    const last: CallRecord | undefined = await this.last(chatId);
    if (last?.task.taskId === callId) return last;
    return (await this.page(chatId, maxPage)).calls.find((call: CallRecord): boolean => call.task.taskId === callId);
  }

  /** Returns a text that changes whenever a call has new events other than output. */
  async versionOf(taskId: string): Promise<string> {
    const { status, attempt, turn } = await this.options.session.task(taskId);
    return `${status}/${attempt}/${turn}`;
  }

  attach(call: CallRecord, options: CallOptions = {}): Promise<Answer> {
    return this.options.session.attach(call.task.taskId, { ...this.#withEndUser(options), live: this.options.live ?? true });
  }

  async messagesOf(call: CallRecord): Promise<CallMessage[]> {
    const [request, ...events] = call.events ?? [];
    const fold: Fold = new Fold(call.task.taskId, this.options.session.address, request && (await linked(request)));
    for (const e of events) fold.add(await linked(e));
    const messages: CallMessage[] = fold.messages(call.task.held ? "running" : statusOf(call));
    if (call.truncated) messages.at(-1)?.parts.push({ type: "text", text: "[truncated]", state: "done" });
    const metadata = messages.at(-1)?.metadata;
    if (metadata?.status === "queued") metadata.queueReason = call.task.queueReason;
    if (metadata?.status === "failed") Object.assign(metadata, failureMetadata(call.task.error));
    if (metadata && call.task.held) metadata.held = true;
    const schedule: string | undefined = scheduleOf(call.task);
    if (schedule === undefined) return messages;
    const [, answer, ...later] = messages as [CallMessage, CallMessage, ...CallMessage[]]; // the request is the agent's note to itself
    return [{ ...answer, metadata: { ...(answer.metadata as CallMetadata), schedule } }, ...later];
  }

  #withEndUser(options: CallOptions): EndUserOptions {
    const { endUser } = this.options;
    return endUser === undefined ? options : { ...options, endUser };
  }
}
