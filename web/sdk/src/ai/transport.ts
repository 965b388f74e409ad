import type { ChatRequestOptions, ChatTransport, UIMessage, UIMessageChunk } from "ai";
import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import type { Answer } from "../calls/answer.js";
import { denyForMessage, mayReply, readsNote, tryReply, withNote } from "../calls/approvals.js";
import type { Content } from "../calls/content.js";
import type { AskOptions } from "../calls/create.js";
import type { Attachment } from "../calls/files.js";
import type { CallRecord } from "../calls/history.js";
import type { Question } from "../calls/question.js";
import { toolApprovalOf } from "../calls/toolevents.js";
import { AetherError } from "../errors.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import type { Session } from "../session.js";
import type { Turn } from "./chunks.js";
import { streamOf } from "./chunks.js";
import type { EditPreview, Replacement } from "./edits.js";
import { changedCode, Edit } from "./edits.js";
import { filesOf } from "./fileparts.js";
import type { FollowedChat, FollowOptions } from "./follow.js";
import { Follower } from "./follow.js";
import { PageCalls } from "./pagecalls.js";
import type { CallMessage } from "./parts.js";
import { messageId, metadataOf, repliesOf, requestedCall, scheduleOf } from "./parts.js";
import { keepApprovalLast } from "./reminders.js";
import { untilResponse, whenOnline } from "./sending.js";
import { StoredChats } from "./stored.js";

/** The options of {@link AetherChatTransport}. Those of `session.call` apply to each call. */
export interface ChatTransportOptions<M extends UIMessage = CallMessage> extends Pick<AskOptions, "attempts" | "metadata" | "deadlineMs" | "whenBusy" | "priority" | "endUser"> {
  /** The user's session. The transport never closes it. */
  session: Session;
  /** The address of the agent, unique task or pool. */
  to: string;
  /** Converts a user message into the content of a call. The default joins its text parts, sends its file parts as files, and rejects other parts. */
  content?: (message: M) => Content;
  /**
   * Whether a regenerated or edited request replaces its call, so that this call and the later ones leave the stored conversation.
   * By default it does, unless one of them has reported a tool call that may have run. With true it always does, and with false never.
   */
  replace?: boolean;
  /** Shows text before the gateway has stored it; default true. */
  live?: boolean;
}

/** The messages from `history`. If earlier ones exist, `cursor` is the option that reads them. */
export type History = CallMessage[] & { cursor?: string };

type Request<M extends UIMessage> = Parameters<ChatTransport<M>["sendMessages"]>[0];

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

/** Returns what a request has beside its message, as the metadata of a call. */
function extrasOf({ body, metadata }: ChatRequestOptions, message: UIMessage): Record<string, string> {
  const given = Object.entries({ "ai.body": body, "ai.metadata": metadata, "ai.message_metadata": message.metadata });
  return Object.fromEntries(given.filter(([, value]): boolean => value !== undefined).map(([key, value]) => [key, JSON.stringify(value)]));
}

/** A reminder that asks nothing does not close the question before it. */
function mayAwaitReply(message: UIMessage): boolean {
  const { schedule, status } = metadataOf(message);
  return message.role === "assistant" && (schedule === undefined || status === "waiting_input");
}

function openQuestion({ task, messages }: CallRecord): Question | undefined {
  return task.status === TaskStatus.WAITING_INPUT ? messages.at(-1)?.asked : undefined;
}

/**
 * A transport for `useChat` and the other chat classes of the Vercel AI SDK. A chat is a conversation, and the chat's id
 * is its context id. The transport sends only the last user message; the handler reads the rest with `call.history()`.
 *
 * A file of `sendMessage` must have a `data:` or `blob:` URL. The handler finds the options `body` and `metadata` of
 * `sendMessage` as JSON in the call's metadata, under `ai.body` and `ai.metadata`, and the chat message's own metadata under
 * `ai.message_metadata`. A reply to a question carries none of the three.
 *
 * The agent's output becomes these parts, which are the same in the stream and in the history:
 *
 * | the agent writes | the chat message gets |
 * | --- | --- |
 * | the output `reasoning` | reasoning parts |
 * | other named text, or JSON | a `data-NAME` part |
 * | a tool call | a `tool-NAME` part with its input, and later its output or error |
 * | a URL | a `source-url` part |
 * | a file or other data | a `file` part |
 *
 * A stored file's URL expires after ten minutes. To get a new URL, call `session.file` with the `id` and `callId` from the
 * part's `providerMetadata.aether`.
 *
 * Each assistant message carries the metadata `{ callId, status, usage }`. A call can produce several chat messages, so read
 * its current status from the last one:
 *
 * | the call | what your page sees |
 * | --- | --- |
 * | has been queued for a second | `queued`, with a `queueReason` |
 * | runs, sleeps or waits for other agents | `running` |
 * | is held | `running`, with `held: true`; show that it will continue, and keep the Stop button |
 * | has asked a question | `waiting_input` |
 * | has failed | the agent's `reason`, and its `code` if it has one; the chat's own status is `error` |
 *
 * The answer to a reminder, which the agent has set with `call.schedule`, has the schedule's name as `metadata.schedule`. The
 * chat does not show its request. It stands before the turn of an approval that is still open.
 *
 * If the user types a message at an open approval, an agent with a framework adapter gets the text as the reason for the
 * denial. Any other agent gets the text as a new call, unless its question's data contains `reads_note: true`.
 *
 * After a reload, restore the chat with `history`, and call the chat's `resumeStream()` to continue the last answer.
 */
export class AetherChatTransport<M extends UIMessage = CallMessage> implements ChatTransport<M> {
  readonly resumeStreamIsReplay: boolean = true;
  readonly #page: PageCalls = new PageCalls();
  readonly #requests = new Map<string, string>(); // the call of each user message, by the ids of chat and message
  readonly #stored: StoredChats;
  readonly #followers = new Set<Follower>();
  readonly #warnings = new Set<string>();

  constructor(private readonly options: ChatTransportOptions<M>) {
    known.check(options, { ...known.turnOptions, session: 0, to: 0, content: 0, replace: 0 });
    this.#stored = new StoredChats(options);
  }

  /**
   * Makes a call, sends the response to an approval, or replies if the last assistant message is a question. A reply fails as in `Answer.reply` if another
   * window has answered that question. A message at an open approval denies it. The chat's `stop()` ends only the reading.
   *
   * While the session reconnects, it waits for 30 seconds, and then fails with CLIENT_NOT_SENT. If the connection breaks during
   * a send, the chat stays "submitted" until the gateway responds. So a retry of a failed message never sends it twice.
   *
   * An edit fails with ERR_CONVERSATION_CHANGED if it would remove a call, other than a reminder, that the page has not got from
   * this transport or shown in a followed chat.
   */
  async sendMessages(request: Request<M>): Promise<ReadableStream<UIMessageChunk>> {
    const { chatId, messages } = request;
    const message: M | undefined = messages.find((m: M): boolean => m.id === request.messageId) ?? messages.at(-1);
    const turn: Promise<Turn> = message?.role === "user" ? this.send(request, message, (this.options.content ?? plainText)(message)) : this.approve(chatId, message);
    this.#page.addShown(messages);
    this.#page.track(turn);
    return streamOf(turn, this.options.session.address, request.abortSignal);
  }

  /** Replays the chat's last answer from its start, also if it has ended, and follows it. Returns null for a chat without calls. */
  async reconnectToStream({ chatId, abortSignal }: Parameters<ChatTransport<M>["reconnectToStream"]>[0]): Promise<ReadableStream<UIMessageChunk> | null> {
    const options: CallOptions = abortSignal ? { signal: abortSignal } : {};
    await this.#page.confirmed();
    const call: CallRecord | undefined = await this.#stored.last(chatId, options);
    if (!call) return null;
    this.#page.addSeen(call.task.taskId);
    return streamOf(Promise.resolve({ answer: await this.#stored.attach(call, options), index: repliesOf(call), schedule: scheduleOf(call.task) }), this.options.session.address, abortSignal);
  }

  /**
   * Cancels a call of the chat, from any window. Its handler's signal aborts, and its streams end with the status "cancelled".
   * `callId` comes from a message's metadata. The default is the chat's last call, but no reminder that has yet to start.
   */
  async cancel(chatId: string, callId?: string): Promise<void> {
    if (callId === undefined) await this.#page.confirmed();
    const call: CallRecord | undefined = callId === undefined ? await this.#stored.stoppable(chatId) : (await this.#stored.since(chatId, callId, { omitContent: true })).at(-1);
    if (call) await (await this.#stored.attach(call)).cancel();
  }

  /** Reports what an edit of a user message, or a regeneration of its answer, would do now, so that the page can warn the user first. */
  async previewEdit(chatId: string, userMessageId: string): Promise<EditPreview> {
    const callId: string | undefined = this.callOf(chatId, userMessageId);
    if (callId === undefined) return { hasRunTool: false, withdrawsRequest: false };
    return new Edit(chatId, callId, this.#stored, this.#page).preview(this.options.replace);
  }

  /** The stored messages of the chat's last `limit` calls, oldest first, for the chat's `messages` option. */
  async history(chatId: string, options: CallOptions & { limit?: number; cursor?: string | undefined } = {}): Promise<History> {
    known.check(options, { ...known.callOptions, limit: 0, cursor: 0 });
    const { limit = usualHistory, cursor, ...others } = options;
    if (!(Number.isInteger(limit) && limit >= 1)) throw invalid(`the limit is ${limit}`);
    const { calls, nextPageToken } = await this.#stored.page(chatId, limit, others, cursor);
    const messages: History = [];
    for (const { task } of calls) this.#page.addStored(task.taskId);
    for (const call of calls) messages.unshift(...(await this.#stored.messagesOf(call)));
    keepApprovalLast(messages);
    if (nextPageToken !== "") messages.cursor = nextPageToken;
    this.#page.addShown(messages);
    return messages;
  }

  /**
   * Keeps an idle chat up to date, and returns the function that stops it. `chat` is the result of `new Chat`, not that of `useChat`.
   *
   * It adds the turns that began elsewhere: a reminder, a schedule's call, or a message from another window. It removes the turns
   * that another window has edited away or deleted. It looks for both every ten seconds while the page is visible,
   * and at once when the page becomes visible or the session reconnects.
   *
   * It also continues an answer when an approver, another window, a timeout or a cancellation closes its question. For that, it asks
   * the gateway once a second while a question is open. If two approvals are open, it sends the response to the earlier one, which the AI SDK does not.
   */
  follow(chat: FollowedChat, options: FollowOptions = {}): () => void {
    known.check(options, { intervalMs: 0 });
    const follower: Follower = new Follower(chat, this.#stored, this.#page, this.options.session, options);
    follower.start((message: UIMessage): Promise<Turn> => this.approve(chat.id, message as M));
    this.#followers.add(follower);
    return (): void => {
      this.#followers.delete(follower);
      follower.stop();
    };
  }

  private async approve(chatId: string, message: M | undefined): Promise<Turn> {
    const [approval] = message?.parts.flatMap((part) => ("toolCallId" in part && part.state === "approval-responded" ? [part.approval] : [])) ?? [];
    if (!message || !approval) throw invalid("the last message is not a user message, and has no response to an approval; a reminder cannot be regenerated");
    const { callId, questionToken } = metadataOf(message);
    await whenOnline(this.options.session);
    const call: CallRecord | undefined = await this.#stored.find(chatId, callId);
    if (!call) throw invalid("the call of this approval is not among the chat's last calls");
    const answer: Answer = await this.#stored.attach(call);
    const question: number = Number(approval.id.split(":").at(-1));
    const open: Question | undefined = openQuestion(call);
    let noted: boolean = false;
    if (!approval.approved && approval.reason && open?.id === question && readsNote(open)) {
      noted = await tryReply(answer, { ...open, token: questionToken }, withNote("deny", approval.reason), untilResponse);
    }
    if (noted) await this.refresh(chatId, message);
    else await answer.reply(approval.approved ? "approve" : "deny", { ...untilResponse, question, questionToken });
    return { answer, index: repliesOf(call) + 1 };
  }

  private async send(request: Request<M>, message: M, content: Content): Promise<Turn> {
    const { chatId, messages } = request;
    const { session, to, content: convert, replace, ...options } = this.options;
    await whenOnline(session);
    const files: Attachment[] = convert ? [] : await filesOf(session, message, options.endUser);
    const extras: Record<string, string> = extrasOf(request, message);
    const edited: string | undefined = this.callOf(chatId, message.id);
    const previous: M | undefined = messages.findLast(mayAwaitReply);
    if (previous && !edited && metadataOf(previous).status === "waiting_input") {
      const followsFailure: boolean = messages.slice(messages.indexOf(previous), -1).some((m: M): boolean => m.role === "user");
      const replied: Turn | undefined = await this.reply(chatId, previous, content, files, followsFailure);
      if (replied && Object.keys(extras).length > 0) this.warn("a reply carries no body or metadata; the handler keeps those of its call");
      if (replied) return replied;
    }
    const metadata: Record<string, string> = { ...options.metadata, ...extras };
    const call = (replacement: Replacement): Promise<Answer> => session.call(to, content, { ...options, ...untilResponse, metadata, live: options.live ?? true, contextId: chatId, files, ...replacement });
    const { answer, requestId } = edited && replace !== false ? await this.edit(request, message, edited, call) : { answer: await call({}), requestId: message.id };
    this.#page.addOwn(answer.id);
    if (this.#requests.set(JSON.stringify([chatId, requestId]), answer.id).size > maxRemembered) this.#requests.delete(this.#requests.keys().next().value as string);
    return { answer, index: 0 };
  }

  /** Returns the call whose request a user message is; undefined for a reply or an unsent message. */
  private callOf(chatId: string, userMessageId: string): string | undefined {
    return this.#requests.get(JSON.stringify([chatId, userMessageId])) ?? requestedCall(userMessageId);
  }

  /** Makes the call of an edited or regenerated message, whose earlier version is the request of `callId`. It also returns the id that the message has afterwards. */
  private async edit({ chatId, trigger }: Request<M>, message: M, callId: string, call: (replacement: Replacement) => Promise<Answer>): Promise<{ answer: Answer; requestId: string }> {
    for (const follower of this.#followers) await follower.prepareEdit(chatId);
    const edit: Edit = new Edit(chatId, callId, this.#stored, this.#page);
    try {
      const replacement: Replacement = await (this.options.replace ? edit.replaceAlways() : edit.replaceIfSafe());
      const answer: Answer = await call(replacement);
      const newId: string = `${messageId(answer.id, 0)}:user`;
      let requestId: string = message.id;
      for (const follower of replacement.replaces ? [] : this.#followers) {
        const isShown: boolean = follower.showKept(chatId, message.id, newId, edit.affected);
        if (isShown) requestId = newId;
      }
      return { answer, requestId };
    } catch (e) {
      if (!(e instanceof AetherError && e.code === changedCode)) throw e;
      for (const follower of this.#followers) follower.undoEdit(chatId, message.id, trigger === "submit-message", edit.affected);
      throw e;
    }
  }

  /**
   * Gives a message to the call whose question the chat shows. Returns undefined if the message needs a new call.
   * A closed question makes only the first reply fail. A message that follows a failed one is then a new call.
   */
  private async reply(chatId: string, shown: M, content: Content, files: Attachment[], followsFailure: boolean): Promise<Turn | undefined> {
    const { address } = this.options.session;
    const { callId, questionId, questionToken } = metadataOf(shown);
    const call: CallRecord | undefined = await this.#stored.find(chatId, callId);
    const asked: Question | undefined = call?.messages.find((m) => m.questionId === questionId)?.asked;
    if (!call || (asked && !mayReply(asked, address))) return undefined;
    const turn: Turn = { answer: await this.#stored.attach(call), index: repliesOf(call) + 1 };
    const isOpen: boolean = call.task.status === TaskStatus.WAITING_INPUT && (openQuestion(call)?.id ?? 0) === questionId;
    if (asked && toolApprovalOf(asked) && !asked.choices.includes(content as string)) {
      const text: string | undefined = typeof content === "string" && files.length === 0 ? content : undefined;
      const delivered: boolean = isOpen && (await denyForMessage(turn.answer, asked, address, text, untilResponse));
      await this.refresh(chatId, shown);
      return delivered ? turn : undefined;
    }
    const expired: boolean = call.task.status === TaskStatus.COMPLETED && !call.events?.some((e) => e.kind === "input" && !e.interjected && e.seq > (questionId ?? 0));
    const superseded: boolean = !openQuestion(call) && (await this.#stored.last(chatId))?.task.taskId !== callId;
    if (expired || superseded || (followsFailure && !isOpen) || stopped.includes(call.task.status)) return undefined;
    // A pause has no id. Its reply must not answer a question that the call has asked since.
    const paused: boolean = questionId === 0 && !call.messages.at(-1)?.question;
    await turn.answer.reply(content, { ...untilResponse, question: paused ? undefined : questionId, questionToken, files });
    return turn;
  }

  /**
   * Updates an earlier message of the chat in place, because a stream can change only its own message. A closed approval
   * would otherwise keep its buttons. It ignores errors, because a reply that the gateway has taken must not fail.
   */
  private async refresh(chatId: string, shown: M): Promise<void> {
    const read = async (): Promise<CallMessage | undefined> => {
      const call: CallRecord | undefined = await this.#stored.find(chatId, metadataOf(shown).callId);
      return call && (await this.#stored.messagesOf(call)).find((m: CallMessage): boolean => m.id === shown.id);
    };
    const current: CallMessage | undefined = await read().catch((): undefined => undefined);
    if (!Object.isFrozen(shown)) Object.assign(shown, current);
  }

  private warn(text: string): void {
    if (!this.#warnings.has(text)) console.warn(`AetherChatTransport: ${text}`);
    this.#warnings.add(text);
  }
}
