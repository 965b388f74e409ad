import type { ChatTransport, UIMessage, UIMessageChunk } from "ai";
import type { Answer } from "../answer.js";
import type { CallOptions } from "../calls.js";
import type { Content } from "../content.js";
import type { AskOptions, EndUserOptions } from "../create.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { CallRecord } from "../history.js";
import { invalid } from "../options.js";
import type { Session } from "../session.js";
import type { Turn } from "./chunks.js";
import { streamOf } from "./chunks.js";
import { filesOf, linked } from "./fileparts.js";
import { Fold } from "./fold.js";
import type { CallMessage, CallMetadata } from "./parts.js";
import { repliesOf, requestedCall, statusOf } from "./parts.js";

/** The options of {@link AetherChatTransport}. Those of `session.call` apply to each call. */
export interface ChatTransportOptions<M extends UIMessage = CallMessage> extends Pick<AskOptions, "attempts" | "metadata" | "deadlineMs" | "whenBusy" | "priority" | "endUser"> {
  /** The user's session. The transport never closes it. */
  session: Session;
  /** The address of the agent, unique task or pool. */
  to: string;
  /** Converts a user message into the content of a call. The default joins its text parts, sends its file parts as files, and rejects other parts. */
  content?: (message: M) => Content;
  /** A regenerated or edited request replaces its call, so that call and the later ones leave the stored conversation. */
  replace?: boolean;
  /** Shows text before the gateway has stored it; default true. */
  live?: boolean;
}

/** How many of its requests a transport can replace, beside those from `history`. It forgets the oldest. */
const maxRemembered: number = 1000;

/** The calls that `history` returns by default. */
const usualHistory: number = 20;

/** The statuses of a call after which a message begins a new one, although it follows a question. */
const stopped: readonly TaskStatus[] = [TaskStatus.CANCELLED, TaskStatus.FAILED, TaskStatus.REJECTED];

function plainText({ parts }: UIMessage): string {
  const texts: string[] = parts.filter((part) => part.type !== "file").map((part: UIMessage["parts"][number]): string => {
    if (part.type !== "text") throw invalid(`a call cannot carry a ${part.type} part; set the transport's content option`);
    return part.text;
  });
  return texts.join("\n\n");
}

async function messagesOf(call: CallRecord): Promise<CallMessage[]> {
  const [request, ...events] = call.events ?? [];
  const fold: Fold = new Fold(call.task.taskId, request && (await linked(request)));
  for (const e of events) fold.add(await linked(e));
  return fold.messages(statusOf(call));
}

/**
 * A transport for `useChat` and the other chat classes of the Vercel AI SDK. A chat is a conversation, and the chat's id
 * is its context id. The transport sends only the last user message; the handler reads the rest with `call.history()`.
 */
export class AetherChatTransport<M extends UIMessage = CallMessage> implements ChatTransport<M> {
  readonly resumeStreamIsReplay: boolean = true;
  readonly #sending = new Set<Promise<unknown>>(); // calls and replies that the gateway has not confirmed
  readonly #requests = new Map<string, string>(); // the call of each user message, by the ids of chat and message

  constructor(private readonly options: ChatTransportOptions<M>) {}

  /**
   * Makes a call, sends the response to an approval, or replies if the previous message is a question. A reply fails as in `Answer.reply` if another
   * window has answered that question. The chat's `stop()` ends only the reading.
   */
  async sendMessages({ chatId, messages, abortSignal }: Parameters<ChatTransport<M>["sendMessages"]>[0]): Promise<ReadableStream<UIMessageChunk>> {
    const last: M | undefined = messages.at(-1);
    const turn: Promise<Turn> = last?.role === "user"
      ? this.send(chatId, last, (this.options.content ?? plainText)(last), messages.at(-2)?.metadata as CallMetadata | undefined)
      : this.approve(chatId, last);
    const forget = (): boolean => this.#sending.delete(turn);
    this.#sending.add(turn);
    turn.then(forget, forget); // the stream reports its error
    return streamOf(turn, abortSignal);
  }

  /** Replays the chat's last answer from its start, also if it has ended, and follows it. Returns null for a chat without calls. */
  async reconnectToStream({ chatId, abortSignal }: Parameters<ChatTransport<M>["reconnectToStream"]>[0]): Promise<ReadableStream<UIMessageChunk> | null> {
    const options: CallOptions = abortSignal ? { signal: abortSignal } : {};
    await Promise.allSettled(this.#sending);
    const [call] = await this.calls(chatId, 1, options);
    if (!call) return null;
    return streamOf(Promise.resolve({ answer: await this.attach(call, options), index: repliesOf(call) }), abortSignal);
  }

  /** Cancels the chat's last call, from any window. Its handler's signal aborts, and its streams end with the status "cancelled". */
  async cancel(chatId: string): Promise<void> {
    await Promise.allSettled(this.#sending);
    const [call] = await this.calls(chatId, 1, {});
    if (call) await (await this.attach(call, {})).cancel();
  }

  /** The stored messages of the chat's last `limit` calls, oldest first, for the chat's `messages` option. */
  async history(chatId: string, { limit = usualHistory, ...options }: CallOptions & { limit?: number } = {}): Promise<CallMessage[]> {
    if (!(Number.isInteger(limit) && limit >= 1)) throw invalid(`the limit is ${limit}`);
    const messages: CallMessage[] = [];
    for (const call of await this.calls(chatId, limit, options)) messages.unshift(...(await messagesOf(call)));
    return messages;
  }

  private async approve(chatId: string, message: M | undefined): Promise<Turn> {
    const [approval] = message?.parts.flatMap((part) => ("toolCallId" in part && part.state === "approval-responded" ? [part.approval] : [])) ?? [];
    if (!approval) throw invalid("the last message is not a user message, and has no response to an approval");
    const { callId, questionToken }: Partial<CallMetadata> = message?.metadata ?? {};
    const call: CallRecord | undefined = (await this.calls(chatId, usualHistory, {})).find((c: CallRecord): boolean => c.task.taskId === callId);
    if (!call) throw invalid(`the call of this approval is not among the chat's last ${usualHistory}`);
    const answer: Answer = await this.attach(call, {});
    await answer.reply(approval.approved ? "approve" : "deny", { question: Number(approval.id), questionToken });
    return { answer, index: repliesOf(call) + 1 };
  }

  private async send(chatId: string, message: M, content: Content, previous: CallMetadata | undefined): Promise<Turn> {
    const { session, to, content: convert, replace, ...options } = this.options;
    const files = convert ? [] : await filesOf(session, message);
    const [call] = previous?.status === "waiting_input" ? await this.calls(chatId, 1, {}) : [];
    if (call && call.task.taskId === previous?.callId && !stopped.includes(call.task.status)) {
      const answer = await this.attach(call, {});
      // A pause has no id. Its reply must not answer a question that the call has asked since.
      const paused: boolean = previous.questionId === 0 && !call.messages.at(-1)?.question;
      await answer.reply(content, { question: paused ? undefined : previous.questionId, questionToken: previous.questionToken, files });
      return { answer, index: repliesOf(call) + 1 };
    }
    const request: string = JSON.stringify([chatId, message.id]);
    const replaces: string | undefined = replace ? (this.#requests.get(request) ?? requestedCall(message.id)) : undefined;
    const answer: Answer = await session.call(to, content, { ...options, live: options.live ?? true, contextId: chatId, files, ...(replaces && { replaces }) });
    if (replace && this.#requests.set(request, answer.id).size > maxRemembered) this.#requests.delete(this.#requests.keys().next().value as string);
    return { answer, index: 0 };
  }

  private attach(call: CallRecord, options: CallOptions): Promise<Answer> {
    return this.options.session.attach(call.task.taskId, { ...this.withEndUser(options), live: this.options.live ?? true });
  }

  private withEndUser(options: CallOptions): EndUserOptions {
    const { endUser } = this.options;
    return endUser === undefined ? options : { ...options, endUser };
  }

  /** The chat's last calls, newest first. */
  private async calls(chatId: string, limit: number, options: CallOptions): Promise<CallRecord[]> {
    const [, workspace = ""] = this.options.to.split("::");
    const calls: CallRecord[] = [];
    let pageToken: string = "";
    do {
      const page = await this.options.session.conversation(chatId, { ...this.withEndUser(options), workspace, pageToken, limit: Math.min(limit - calls.length, 100) });
      calls.push(...page.calls);
      pageToken = page.nextPageToken;
    } while (pageToken !== "" && calls.length < limit);
    return calls;
  }
}
