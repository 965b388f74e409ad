import type { CallOptions } from "../calls.js";
import type { Answer } from "../calls/answer.js";
import type { EndUserOptions } from "../calls/create.js";
import type { CallRecord, ConversationPage } from "../calls/history.js";
import type { Session } from "../session.js";
import { linked } from "./fileparts.js";
import { Fold } from "./fold.js";
import type { CallMessage } from "./parts.js";
import { statusOf } from "./parts.js";

/** The largest page of a conversation. */
const maxPage: number = 100;

/** Reads the calls of a transport's chats. */
export class StoredChats {
  constructor(private readonly options: { session: Session; to: string; endUser?: string | undefined; live?: boolean }) {}

  /** Returns the chat's last calls, or those before a cursor, newest first. */
  async page(chatId: string, limit: number, options: CallOptions = {}, cursor: string = ""): Promise<ConversationPage> {
    const [, workspace = ""] = this.options.to.split("::");
    const calls: CallRecord[] = [];
    let pageToken: string = cursor;
    do {
      const page = await this.options.session.conversation(chatId, { ...this.#withEndUser(options), workspace, pageToken, limit: Math.min(limit - calls.length, maxPage) });
      calls.push(...page.calls);
      pageToken = page.nextPageToken;
    } while (pageToken !== "" && calls.length < limit);
    return { calls, nextPageToken: pageToken };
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
    if (metadata?.status === "failed") metadata.reason = call.task.error;
    if (metadata && call.task.held) metadata.held = true;
    return messages;
  }

  #withEndUser(options: CallOptions): EndUserOptions {
    const { endUser } = this.options;
    return endUser === undefined ? options : { ...options, endUser };
  }
}
