import type { MessageInitShape } from "@bufbuild/protobuf";
import * as known from "./base/known.js";
import type { CredentialChange, State, StateChange, WorkspaceChange } from "./connection.js";
import { closed, Connection, reauthentication } from "./connection.js";
import { Credential } from "./credential.js";
import type { Environment } from "./environment.js";
import { platform } from "./environment.js";
import { sleep } from "./clock.js";
import { AetherError, messageOf } from "./errors.js";
import type { Deferred, Unsubscribe } from "./events.js";
import { deferred, Emitter } from "./events.js";
import type { Filter } from "./filters.js";
import { checkFilters, wireFilters } from "./filters.js";
import type { FileOptions } from "./calls/files.js";
import { Files, StoredFile } from "./calls/files.js";
import type { DownstreamMessage } from "./gen/aether/v1/gateway_pb.js";
import type { MessageStatus } from "./gen/aether/v1/messaging_pb.js";
import type { TaskInfo, TaskQueryResponse, TaskQuerySchema } from "./gen/aether/v1/task_pb.js";
import { TaskFilterSchema, TaskOperation_OpType as Op, TaskQuery_OpType } from "./gen/aether/v1/task_pb.js";
import { randomId } from "./ids.js";
import type { Handler } from "./inbox.js";
import { Inbox } from "./inbox.js";
import { CycleWarning } from "./messages/cycle.js";
import { fitMessageId } from "./messages/id.js";
import { post } from "./messages/post.js";
import { Recovery } from "./messages/recovery.js";
import { TokenRequests } from "./connection/tokens.js";
import { SwitchOrder } from "./connection/switchorder.js";
import { gatewayAt, gatewayOver } from "./connection/transport.js";
import { sendReply } from "./messages/reply.js";
import { processOptions, withEnvironment } from "./connection/launch.js";
import { announceProcess } from "./connection/pidfile.js";
import type { Link } from "./link.js";
import { correlationId, replyTo } from "./message.js";
import type { Message } from "./message.js";
import type { Config } from "./connection/config.js";
import { configOf } from "./connection/config.js";
import type { Metric } from "./messages/metric.js";
import { encodeMetric } from "./messages/metric.js";
import type { DeadLetter, Gap, Progress, SignalNotice } from "./notices.js";
import { deadLetterOf, gapOf, progressOf, signalOf } from "./notices.js";
import type { ConnectOptions, Settings } from "./options.js";
import { fitsHeader, invalid, settle } from "./options.js";
import { Outbox } from "./outbox.js";
import { droppedError, Requests } from "./requests.js";
import type { Outgoing, Receipt, SendOptions } from "./send.js";
import { outgoing } from "./send.js";
import { claimPlace, Tab } from "./tab.js";
import type { Frame } from "./uplink.js";
import type { CallOptions } from "./calls.js";
import { Calls, requestPrefix } from "./calls.js";
import { idempotent, prepare } from "./connection/operations.js";
import { TaskTracker } from "./tasks/tasks.js";
import { Answer } from "./calls/answer.js";
import type { CallHandler } from "./worker/call.js";
import type { Content } from "./calls/content.js";
import type { AsyncStorage } from "./base/context.js";
import { SyncStorage } from "./base/context.js";
import type { Conversation, ConversationOptions, OpenQuestion } from "./calls/conversations.js";
import { deleteConversation, listConversations, listQuestions, renameConversation } from "./calls/conversations.js";
import type { AskOptions, EndUserOptions } from "./calls/create.js";
import { createCall, endUserOf } from "./calls/create.js";
import type { ConversationPage } from "./calls/history.js";
import { readConversation } from "./calls/history.js";
import { Feeds } from "./calls/feeds.js";
import { Rpc } from "./calls/rpc.js";
import type { CallServer, ServeOptions } from "./worker/serve.js";
import { JournalCache } from "./journal/cache.js";
import { Serving } from "./worker/serve.js";
import { keepByteOrderMarks } from "./base/protobuftext.js";
import { currentPosts, PostSet } from "./base/posts.js";
import { onSigterm } from "./base/sigterm.js";
import { mayGoUnawaited } from "./base/unawaited.js";
import { Checkpoints } from "./services/checkpoints.js";
import type { KeySpace } from "./services/keys.js";
import { Keys } from "./services/keys.js";
import type { Report } from "./tasks/progress.js";
import { reportFrame } from "./tasks/progress.js";
import type { Execute } from "./connection/responses.js";
import { rejection, responseOf } from "./connection/responses.js";
import type { AssignedTask, AttemptOptions, CompleteOptions, TaskSpec } from "./tasks/taskops.js";
import { assignedTaskOf, createTask, operateTask } from "./tasks/taskops.js";
import type { FollowOptions, TaskChange } from "./tasks/follows.js";
import { Follows } from "./tasks/follows.js";
import { KeptReports } from "./tasks/keptreports.js";
import type { TaskHandler } from "./tasks/run.js";
import { encodeResult, withoutResult, withResult } from "./tasks/results.js";
import { TaskServer } from "./tasks/server.js";
import type { WaitTaskOptions } from "./tasks/waits.js";
import { Waits } from "./tasks/waits.js";

/** The events of a session, other than messages. */
export interface SessionEvents {
  /** A post has failed. The error has its message id. */
  postFailed: AetherError;
  progress: Progress;
  gap: Gap;
  state: StateChange;
  signal: SignalNotice;
  credential: CredentialChange;
  /**
   * The user has switched her workspace, or has lost it. After a loss, the session is in no workspace until `switchWorkspace`.
   * If her token names only one other workspace, the session moves there instead, but without a listener it ends.
   */
  workspace: WorkspaceChange;
  deadLetter: DeadLetter;
  /** The gateway assigned a task to this worker. Tasks that arrive before the first listener wait for it. There is no such event with `serveTasks`, or after SIGTERM. */
  task: AssignedTask;
  /** A task of `followTask` has changed. */
  taskChanged: TaskChange;
  /** A further or late reply to a request that has ended. It is acknowledged, and no handler gets it. */
  lateReply: Message;
  /** Any other frame from the gateway that no call was waiting for. */
  frame: DownstreamMessage;
}

/** How long `close` waits for the gateway to learn that the end is orderly. */
const announceMs = 2000;
/** The part of `closeTimeoutMs` for which SIGTERM waits for the tasks of `claimTask`. The rest is for pending sends. */
const claimedShare: number = 14 / 15;

/** The options of `close`. */
export interface CloseOptions {
  /** How long to wait for handlers and pending responses; the default is `closeTimeoutMs`. */
  timeoutMs?: number;
}

/**
 * Connects, and resolves when the gateway has accepted the identity. It retries transient failures for
 * `connectTimeoutMs`. A permanent failure, such as an invalid option or token, rejects at once with an {@link
 * AetherError}. Without options, it uses the environment that `gateway run` has set.
 */
export function connect(): Promise<Session>;
export function connect(options: ConnectOptions): Promise<Session>;
export async function connect(options?: ConnectOptions): Promise<Session> {
  known.check(options, known.connectOptions);
  return connectIn(platform(), options ? withEnvironment(options) : processOptions());
}

/** {@link connect} in an environment that tests have made. @internal */
export async function connectIn(env: Environment, options: ConnectOptions): Promise<Session> {
  const s = settle(options);
  await announceProcess(options.token);
  const url = s.urls[0] as string;
  const place = await claimPlace(env, url);
  let tab: Tab | undefined;
  try {
    if ("user" in s.identity) tab = await Tab.claim(env, new URL(url).origin, s.identity.user, s.windowId, s.connectTimeoutMs, options.signal);
    const context = env.asyncStorage && (await env.asyncStorage());
    const session = new Session(s, options, env, tab, place, context ?? new SyncStorage());
    await session.start(options.signal);
    return session;
  } catch (e) {
    tab?.release();
    place();
    throw e;
  }
}

/** One connected principal, which reconnects automatically. Create it with {@link connect}. */
export class Session {
  /** The state that this identity saves for its next session. Users have none. */
  readonly checkpoints: Checkpoints;
  /** The user's window; "" for agents. */
  readonly windowId: string;
  /** Resolves when the session has ended, with the error if it failed permanently. */
  readonly ended: Promise<AetherError | undefined>;
  readonly #connection: Connection;
  readonly #emitter: Emitter<SessionEvents>;
  readonly #inbox: Inbox;
  readonly #outbox: Outbox;
  readonly #cycles: CycleWarning;
  readonly #requests: Requests;
  readonly #calls: Calls;
  readonly #tasks: TaskTracker;
  readonly #served: TaskServer;
  readonly #waits: Waits;
  readonly #follows: Follows;
  readonly #rpc: Rpc;
  readonly #feeds: Feeds;
  readonly #serving: Serving;
  readonly #execute: Execute = (frame, options) => this.execute(frame, options);
  #unheard: AssignedTask[] = []; // assigned before the first listener; only held tasks stay
  readonly #unheardGaps = new Map<string, Gap>(); // with recover, the last gap of each kind of address before the first listener
  readonly #failed: (reason: unknown) => void;
  #closing: Promise<void> | undefined;
  readonly #overdue = new AbortController(); // aborts when close stops waiting
  #terminating: AbortController | undefined; // set by SIGTERM; aborts when it stops waiting for claimed tasks
  #ignoreSigterm: (() => void) | undefined;
  #config: Config | undefined;
  readonly #firstConfig: Deferred<Config> = deferred();
  readonly #loosePosts: PostSet = new PostSet(); // those that no handler has made
  #hasHandler: boolean = false;
  #keepalive = false;
  #warnedOfLateReply = false;

  /** @internal */
  constructor(
    private readonly s: Settings,
    options: ConnectOptions,
    private readonly env: Environment,
    private readonly tab: Tab | undefined,
    place: () => void,
    context: AsyncStorage,
  ) {
    keepByteOrderMarks();
    this.windowId = tab?.windowId ?? "";
    this.checkpoints = new Checkpoints(this.#execute);
    const log = (reason: unknown) => console.error("aether: a handler or a listener failed:", reason);
    const failed = (reason: unknown) => {
      try {
        (options.onListenerError ?? log)(reason);
      } catch (e) {
        log(messageOf(e)); // a rejection without a listener would end the process
      }
    };
    this.#failed = failed;
    this.#emitter = new Emitter(failed);
    const order: SwitchOrder = new SwitchOrder(() => this.#outbox.pump());
    this.#outbox = new Outbox(env.clock, s.maxPending, s.pendingBytes, order, s.buffersPosts, (): string => this.#connection.location);
    this.#cycles = new CycleWarning(env.clock, (): boolean => this.#inbox.running > 0);
    this.#requests = new Requests(env.clock, (reply) => this.lateReply(reply));
    const recovery: Recovery | undefined = s.recover ? new Recovery(s.identity, tab) : undefined;
    if (!recovery) tab?.keepCursor(""); // a later page would get this session's broadcasts again
    this.#inbox = new Inbox({
      clock: env.clock,
      home: { send: (topic, payload, o) => sendReply(env.clock, { ...o, failFast: o.failFast ?? s.failFast }, (next) => this.send(topic, payload, next)) },
      maxUnacked: s.maxUnacked,
      sharedBuffer: s.sharedBuffer,
      fair: (topic) =>
        topic.startsWith("metric::") || this.#connection.filters.some((f) => f.fair && topic.startsWith(`${f.prefix}::`)),
      manual: s.manual,
      concurrency: s.concurrency,
      unordered: s.unordered,
      inOrder: s.inOrder,
      logIsDown: (): boolean => this.#outbox.inOutage,
      pooled: s.pooled,
      recovery,
      loosePosts: this.#loosePosts,
      answered: (correlation, m) => this.#requests.answered(correlation, m),
      self: () => this.address,
      dropped: (topic, dropped) => this.reportGap({ topic, reason: "lagged", dropped, firstMissing: undefined, firstAvailable: undefined }),
      failed,
    });
    // What is said while a page goes has to outlive it. Before the connection listens, which
    // then says it.
    const ends = [env.onLeave(() => (this.#keepalive = true)), env.onWake(() => (this.#keepalive = false))];
    let over!: (why: AetherError | undefined) => void;
    this.ended = new Promise((resolve) => (over = resolve));
    const provider: TokenRequests | undefined = options.tokenProvider && new TokenRequests(env.clock, options.tokenProvider, s.tokenTimeoutMs);
    const { transport } = options;
    const gateway = (url: string) => (transport ? gatewayOver(transport(url)) : gatewayAt(url, () => this.#keepalive));
    this.#connection = new Connection(s, env, new Credential(options.token ?? "", provider), tab, gateway, {
      prefetch: () => this.#inbox.prefetch,
      cursor: () => recovery?.cursor,
      drainTasks: () => this.#served.drainAnnouncement,
      historyChanged: (): void => {
        this.#inbox.forgetHistory();
        this.#tasks.forgetEnded();
      },
      begun: (link) => {
        // The timer runs after connect has resolved, and before the link reads on.
        for (const gap of recovery?.begin(link, this.workspace) ?? []) env.clock.after(0, () => this.reportGap(gap));
        this.#inbox.begin(link);
        this.#requests.begin(link);
        this.#outbox.begin(link);
        this.#served.begin(link);
        this.#tasks.begin(link);
        this.#follows.begin(link);
        this.#rpc.begin(link);
        this.#waits.wakeAll();
        this.#serving.begin();
      },
      ended: (link) => {
        this.#inbox.end();
        this.#outbox.end(link);
        this.#calls.end();
        this.#feeds.end();
      },
      frame: (link, frame) => {
        this.frame(link, frame);
        recovery?.passed(frame);
      },
      state: (change) => this.#emitter.emit("state", change),
      credential: (change) => this.#emitter.emit("credential", change),
      relocating: (why: AetherError): void => {
        // What the page sends is meant for the workspace that it shows.
        if (!this.#emitter.has("workspace")) throw why;
        this.#outbox.fail(why);
        this.#requests.close(why);
        this.#calls.fail(why);
      },
      relocated: (change: WorkspaceChange): void => {
        if (this.#emitter.has("workspace")) this.#emitter.emit("workspace", change);
        else if (change.error) console.warn(`aether: the session has left its workspace (${change.error.message}); listen to "workspace" to handle that`);
      },
      finished: (why) => {
        const e = why ?? closed();
        this.#firstConfig.reject(e);
        this.#outbox.close(e);
        this.#requests.close(e);
        this.#calls.close(e);
        this.#serving.close(e);
        this.#served.close();
        this.#waits.wakeAll();
        this.#terminating?.abort();
        void this.#inbox.close();
        ends.forEach((end) => end());
        this.#ignoreSigterm?.();
        this.#overdue.abort();
        place();
        over(why);
      },
    });
    this.#calls = new Calls(env.clock, this.#connection, s.failFast, order);
    this.#rpc = new Rpc(env.clock, this.#calls, "service" in s.identity, () => this.#connection.credential.token);
    this.#feeds = new Feeds(this.#rpc, this.#calls);
    this.#serving = new Serving({ rpc: this.#rpc, feeds: this.#feeds, context, loosePosts: this.#loosePosts, journals: new JournalCache(), send: this.send.bind(this) }, failed);
    this.#follows = new Follows({
      rpc: this.#rpc,
      execute: (frame, o) => this.#calls.execute(frame, o),
      changed: (change) => this.#emitter.emit("taskChanged", change),
      failed,
    });
    this.#tasks = new TaskTracker({
      clock: env.clock,
      self: () => this.address,
      list: (filter) => this.taskQuery({ op: TaskQuery_OpType.LIST, filter }),
      missed: (progress) => this.#emitter.emit("progress", progress),
    });
    this.#waits = new Waits(this.#rpc, (id, options) => this.getTask(id, options));
    const reports = new KeptReports(env.clock, this.#calls);
    this.#served = new TaskServer({ rpc: this.#rpc, reports, tracker: this.#tasks, context, loosePosts: this.#loosePosts, maxTasks: s.maxTasks, self: () => this.address, failed });
  }

  /** @internal */
  start(signal?: AbortSignal): Promise<void> {
    return this.#connection.start(this.s.connectTimeoutMs, signal);
  }

  /** This principal's address. The gateway assigns that of a pool worker, which keeps it across reconnects. */
  get address(): string {
    return this.#connection.address;
  }

  get state(): State {
    return this.#connection.state;
  }

  /** The id of the current session, or of the last one while reconnecting. */
  get sessionId(): string {
    return this.#connection.sessionId;
  }

  /** The user's workspace; "" if the user has none. */
  get workspace(): string {
    return this.#connection.location;
  }

  /** Whether the gateway checks a call's option `lastSeen`. @internal */
  get checksEdits(): boolean {
    return this.#rpc.checksEdits;
  }

  /** The largest payload that the gateway accepts; 0 while there is no connection. */
  get maxPayloadBytes(): number {
    return Number(this.#connection.link?.ack.maxPayloadBytes ?? 0n);
  }

  /**
   * Adds a listener. "message" handlers get the messages in order, `concurrency` at a time. The SDK acknowledges a
   * message when the handlers return or their promises resolve; if one throws, the gateway retries the message with
   * backoff. Messages stay queued until there is a handler.
   */
  on(name: "message", handler: Handler): Unsubscribe;
  on<K extends keyof SessionEvents>(name: K, listener: (event: SessionEvents[K]) => void): Unsubscribe;
  on(name: string, listener: (event: never) => unknown): Unsubscribe {
    if (name === "message") {
      this.noteHandler();
      return this.#inbox.handle(listener as Handler);
    }
    if (name === "task") queueMicrotask(() => this.offerTasks());
    if (name === "gap") queueMicrotask(() => this.offerGaps());
    return this.#emitter.on(name as keyof SessionEvents, listener as (event: unknown) => void);
  }

  /**
   * Sends a message and resolves with its receipt. The SDK retries it across reconnects, with the same message id,
   * until `timeoutMs`. A rejection or a timeout throws an {@link AetherError}. With CLIENT_UNKNOWN_OUTCOME the message
   * may be stored, so retry with `error.messageId`. Sends to one address are stored in the order of the calls, also
   * when the gateway throttles them. The option `waitForLog` describes what it does while the log is unavailable.
   */
  async send(topic: string, payload: Uint8Array | string, options: SendOptions = {}): Promise<Receipt> {
    known.check(options, known.sendOptions);
    return this.#outbox.send(this.prepare(topic, payload, options), options.signal);
  }

  /**
   * Queues a message, and resolves with its id as soon as the queue has room. While the log is unavailable, the message
   * waits until `timeoutMs`, or else for two minutes. A failure arrives as the event "postFailed".
   *
   * The ack or the result of a handler or a step waits until the gateway has stored its posts, and a post that fails makes it fail.
   * A post outside a handler, and any post in a browser, fails no work, but delays the acks and results of the work that is open.
   */
  async post(topic: string, payload: Uint8Array | string, options: SendOptions = {}): Promise<string> {
    known.check(options, known.sendOptions);
    return post(this.#outbox, { ...this.prepare(topic, payload, options), waitsForLog: true }, options.signal, currentPosts(this.#loosePosts), (error: AetherError): void => {
      if (this.#emitter.has("postFailed")) this.#emitter.emit("postFailed", error);
      else console.warn(`aether: a post to ${topic} has failed (${error.code}: ${error.message}); listen to "postFailed" to handle that`);
    });
  }

  /**
   * Sends a metric of this workspace to the connected metrics bridges. An entry without a `qty` is left out, with one warning
   * per name. If that leaves no entry, nothing is sent, and the receipt has an empty `messageId`.
   */
  async sendMetric(metric: Metric, options: SendOptions = {}): Promise<Receipt> {
    known.check(metric, known.metric);
    known.check(options, known.sendOptions);
    const payload: Uint8Array | undefined = encodeMetric(metric);
    if (!payload) return { messageId: "", status: "stored", reason: "", duplicate: false, acked: 0, eligible: 0 };
    return this.send("metric::*", payload, options);
  }

  /** Returns the configuration that an agent or a worker has received at its last connect. */
  async config(): Promise<Config> {
    if (!("agent" in this.s.identity || "worker" in this.s.identity)) throw new AetherError("ERR_INVALID_PRINCIPAL", `${this.address} gets no configuration`);
    return this.#config ?? this.#firstConfig.promise;
  }

  /** Any worker of the pool may repeat its work, so a message id that names that work belongs to the pool. */
  private namesPoolWork(messageId: string): boolean {
    return this.#inbox.hasJobIn(messageId) || this.#served.hasPoolTaskIn(messageId);
  }

  private prepare(topic: string, payload: Uint8Array | string, options: SendOptions): Outgoing {
    const o = outgoing(topic, payload, { ...options, failFast: options.failFast ?? this.s.failFast }, randomId);
    // A handler that fails repeats its work. A user is waiting for the outcome, and should see the error.
    o.waitsForLog = this.s.waitForLog ?? (this.#hasHandler && !("user" in this.s.identity));
    if (options.messageId && options.agentScopedId === undefined) o.frame.agentScopedId = this.namesPoolWork(options.messageId);
    const limit = this.maxPayloadBytes;
    if (limit > 0 && o.frame.payload.length > limit) {
      throw new AetherError("ERR_PAYLOAD_TOO_LARGE", `the payload has ${o.frame.payload.length} bytes, more than ${limit}`, {
        messageId: o.frame.messageId,
        details: { limit: String(limit), size: String(o.frame.payload.length) },
      });
    }
    return o;
  }

  /**
   * Sends a message and waits for the reply, which the receiver sends with {@link Message.reply}. Check the reply's
   * `source` if it matters who replied. `timeoutMs` covers the send and the reply. A handler may call it, because the
   * reply bypasses the handlers, the acknowledgement window and the backlog. A receiver's `drop` ends the wait at once.
   */
  async request(topic: string, payload: Uint8Array | string, options: SendOptions = {}): Promise<Message> {
    known.check(options, known.sendOptions);
    if (this.#requests.full) throw new AetherError("CLIENT_TOO_MANY_PENDING", "too many requests are in flight", { retryable: true });
    const correlation = this.#requests.newId();
    const metadata = { ...options.metadata, [correlationId]: correlation, [replyTo]: this.address };
    const timeoutMs = options.timeoutMs ?? 60_000;
    const sent = this.#outbox.send({ ...this.prepare(topic, payload, { ...options, metadata }), timeoutMs, hasTimeout: true, awaitReply: true }, options.signal);
    const kept = sent.then((receipt: Receipt): void => {
      if (receipt.dropped) throw droppedError(receipt.reason);
      if (!receipt.noConsumers) return;
      throw new AetherError("CLIENT_NO_REPLY", "the pool has no worker and is not durable", { retryable: true, details: { reason: "no_consumers" } });
    });
    return this.#cycles.watch(topic, this.#requests.ask(correlation, timeoutMs, kept, options.signal));
  }

  /**
   * Moves a user to another workspace. If the gateway rejects the switch, nothing changes. The switch waits for earlier
   * sends, and later sends and calls wait for it, also across a reconnect.
   *
   * The SDK forgets the switch at a reload, so keep the workspace in your page's URL.
   *
   * It throws if the session stays offline for 30 seconds.
   */
  async switchWorkspace(workspace: string): Promise<void> {
    if (!workspace) throw invalid("the workspace is empty");
    await this.#calls.execute({ case: "switchWorkspace", value: { newWorkspaceId: workspace } }, { repeat: true });
  }

  /** Replaces the filters atomically. */
  async setFilters(filters: readonly Filter[]): Promise<void> {
    for (const filter of filters) known.check(filter, known.filter);
    const wrong = checkFilters(filters);
    if (wrong.length > 0) throw invalid(wrong.join("; "));
    await this.#calls.execute({ case: "updateFilters", value: { filters: wireFilters(filters) } }, { repeat: true });
    this.#connection.filters = [...filters];
  }

  /** Renews the credential with a new token for the same identity. Call it before the current token expires. While the session is offline, its next connect uses the new token. */
  async reauthenticate(token: string): Promise<void> {
    if (typeof token !== "string" || token === "") throw invalid("the token is empty");
    const { credential } = this.#connection;
    // Fetch would fail each handshake with a token that a header cannot carry.
    if (fitsHeader(token)) credential.offer(token);
    try {
      this.#connection.renewed(token, await this.#calls.execute(reauthentication(token), { repeat: true }));
      credential.withdraw(token);
    } catch (e) {
      if (!(e as AetherError).retryable) credential.withdraw(token);
      throw e;
    }
  }

  /** Returns the status of a message that this principal sent or received. */
  async whereIs(messageId: string): Promise<MessageStatus> {
    const replies = await this.#calls.execute({ case: "whereIs", value: { messageId: fitMessageId(messageId), requestId: randomId() } }, { repeat: true });
    for (const r of replies) if (r.payload.case === "messageStatus") return r.payload.value;
    throw new AetherError("ERR_INTERNAL", "the gateway returned no status");
  }

  /** Lists the tasks that this principal can see. With `includeViewed`, a user also gets those that name her as their viewer. */
  async tasks(filter: MessageInitShape<typeof TaskFilterSchema> = {}): Promise<TaskInfo[]> {
    known.check(filter as Record<string, unknown>, known.fieldsOf(TaskFilterSchema));
    if (typeof (filter?.includeViewed ?? false) !== "boolean") throw invalid("includeViewed must be true or false");
    return (await this.taskQuery({ op: TaskQuery_OpType.LIST, filter: { ...filter, omitTotalCount: true } })).tasks.map(withoutResult);
  }

  /** Returns a task; ERR_NOT_FOUND if it does not exist or this principal cannot see it. */
  task(taskId: string): Promise<TaskInfo> {
    return this.getTask(taskId, {});
  }

  /**
   * Waits until a task has ended, also across reconnects, and returns it for `taskResult`. A task that has failed or was
   * cancelled throws nothing, so check its `status`.
   */
  async waitTask(id: string, options: WaitTaskOptions = {}): Promise<TaskInfo> {
    return (await this.waitTasks([id], options))[0] as TaskInfo;
  }

  /** Is {@link waitTask} for any number of tasks. It returns them in the order of their ids. */
  async waitTasks(ids: readonly string[], options: WaitTaskOptions = {}): Promise<TaskInfo[]> {
    known.check(options, known.waitTaskOptions);
    return this.#waits.all(ids, options);
  }

  private async getTask(taskId: string, options: CallOptions): Promise<TaskInfo> {
    const { task } = await this.taskQuery({ op: TaskQuery_OpType.GET, taskId }, options);
    if (!task) throw new AetherError("ERR_NOT_FOUND", `there is no task ${taskId}`);
    return withResult(this.#rpc, task);
  }

  private async taskQuery(query: MessageInitShape<typeof TaskQuerySchema>, options: CallOptions = {}): Promise<TaskQueryResponse> {
    const replies = await this.execute({ case: "taskQuery", value: { ...query, requestId: requestPrefix + randomId() } }, options);
    const response = responseOf(replies, "taskQuery");
    if (!response.success) throw rejection(response.error);
    return response;
  }

  /**
   * Creates a task, and returns its id. The creator gets `progress` events about it. The SDK retries this and the other
   * task operations across reconnects, without a second effect.
   */
  async createTask(spec: TaskSpec, options: CallOptions = {}): Promise<string> {
    known.check(spec, known.taskSpec);
    known.check(options, known.callOptions);
    const runOfMessageIn = (key: string) => this.#inbox.runOfMessageIn(key);
    return createTask(this.#execute, spec, { maxPayload: this.#rpc.maxPayload, hasTaskHandler: this.#served.serves, runOfMessageIn }, options);
  }

  /**
   * Registers the handler that runs this session's tasks, including those that it creates for itself. The SDK claims each task,
   * and runs up to `maxTasks` handlers at once. Returning completes the task. An error fails the attempt, and also goes to
   * `onListenerError`; `retryAfter` names the delay before the next attempt, and `drop` prevents it. The SDK keeps a result across reconnects.
   *
   * A resumed task runs again once its former run has returned. A task that was running in an earlier process of this identity
   * fails its attempt. {@link close} claims no further task, and waits for the running handlers.
   */
  serveTasks(handler: TaskHandler): void {
    if (this.#closing || this.state === "closed") throw closed();
    this.#served.serve(handler);
    this.noteHandler();
  }

  /** Reports that this worker has started an assigned task, or takes a task that is queued for it or its pool. */
  async claimTask(id: string, options: CallOptions = {}): Promise<TaskInfo> {
    known.check(options, known.callOptions);
    return operateTask(this.#execute, Op.CLAIM, id, "", options);
  }

  /** Marks a task as completed, after the outcomes of the earlier posts. */
  async completeTask(id: string, options: CompleteOptions = {}): Promise<TaskInfo> {
    known.check(options, known.completeOptions);
    const result: Uint8Array = encodeResult(this.#rpc, options.result);
    const { pending } = currentPosts(this.#loosePosts);
    if (pending) await pending;
    return operateTask(this.#execute, Op.COMPLETE, id, "", options, result);
  }

  /** Reports a failed attempt; a task with attempts left is queued again. Every reason is repaired and truncated to 16 KiB. */
  async failTask(id: string, reason: string, options: AttemptOptions = {}): Promise<TaskInfo> {
    known.check(options, known.attemptOptions);
    return operateTask(this.#execute, Op.FAIL, id, reason, options);
  }

  /** Declines an assigned task. A pool task goes to another worker. */
  async rejectTask(id: string, reason = "", options: CallOptions = {}): Promise<TaskInfo> {
    known.check(options, known.callOptions);
    return operateTask(this.#execute, Op.REJECT, id, reason, options);
  }

  /** Cancels a task. Its worker gets a `progress` event. A task that has already ended stays as it is, and the result shows how it has ended. */
  async cancelTask(id: string, reason = "", options: CallOptions = {}): Promise<TaskInfo> {
    known.check(options, known.callOptions);
    return operateTask(this.#execute, Op.CANCEL, id, reason, options);
  }

  /** Starts a new attempt of an ended task. Only its creator may. */
  async retryTask(id: string, options: CallOptions = {}): Promise<TaskInfo> {
    known.check(options, known.callOptions);
    return operateTask(this.#execute, Op.RETRY, id, "", options);
  }

  /** Pauses a task until {@link resumeTask}. */
  async pauseTask(id: string, reason = "", options: CallOptions = {}): Promise<TaskInfo> {
    known.check(options, known.callOptions);
    return operateTask(this.#execute, Op.PAUSE, id, reason, options);
  }

  /** Resumes a paused or waiting task. */
  async resumeTask(id: string, options: CallOptions = {}): Promise<TaskInfo> {
    known.check(options, known.callOptions);
    return operateTask(this.#execute, Op.RESUME, id, "", options);
  }

  /**
   * Subscribes to the `taskChanged` events of a task, also across reconnects, and returns the subscription. The events begin
   * with the task's last report, so add the listener first. If a later session cannot follow the task, `onListenerError` gets the error.
   *
   * A session may have 64 subscriptions. A subscription outlasts its task's end, because the task may be retried, so call
   * {@link unfollowTask} when the task has ended.
   */
  async followTask(id: string, options: FollowOptions = {}): Promise<string> {
    known.check(options, { ...known.callOptions, descendants: 0 });
    return this.#follows.follow(id, options);
  }

  /** Ends a subscription of {@link followTask}. */
  async unfollowTask(subscription: string, options: CallOptions = {}): Promise<void> {
    known.check(options, known.callOptions);
    return this.#follows.unfollow(subscription, options);
  }

  /**
   * Sends a progress report. The gateway stores a task's last one as its `lastReport`. Users cannot report.
   *
   * The SDK keeps the newest report of each task across a lost connection, and sends it after the reconnect unless its attempt
   * has ended. A receiver may then get it twice. The SDK does not retry a report without a task.
   */
  report(report: Report, options: CallOptions = {}): Promise<void> {
    return mayGoUnawaited(async (): Promise<void> => {
      known.check(report, known.report);
      known.check(options, known.callOptions);
      const { taskId } = report;
      if (taskId && !this.#serving.has(taskId)) return this.#served.report({ ...report, taskId }, options);
      await this.execute(reportFrame(report), options);
    });
  }

  /** Returns a key space of the key-value store. Users have no keys. */
  keys(space: KeySpace = {}): Keys {
    known.check(space, { scope: 0, workspace: 0, user: 0, grant: 0 });
    return new Keys(this.#execute, space);
  }

  /**
   * Answers calls to this agent and to its pool, across reconnects. It resolves when the gateway has accepted that.
   * Errors of the handler also go to `onListenerError`. {@link close} waits for running handlers, but only for the
   * running steps of a resumable one.
   */
  async serve(handler: CallHandler, options: ServeOptions = {}): Promise<CallServer> {
    known.check(options, known.serveOptions);
    if (this.#closing) throw closed();
    this.noteHandler();
    return this.#serving.serve(handler, options);
  }

  /** Stores a file for later calls. It expires after an hour unless a call contains it. `workspace` defaults to the principal's. */
  async upload(file: Blob, options: EndUserOptions & FileOptions & { workspace?: string } = {}): Promise<StoredFile> {
    known.check(options, { ...known.conversationOptions, ...known.fileOptions });
    const files: Files = new Files(this.#rpc, endUserOf(this.#rpc, options));
    return new StoredFile(await files.store(file, options), files);
  }

  /** Returns an own upload, or a file of the call `callId`. Any other is ERR_NOT_FOUND. */
  async file(id: string, options: EndUserOptions & { callId?: string } = {}): Promise<StoredFile> {
    known.check(options, { ...known.endUserOptions, callId: 0 });
    const endUser: string = endUserOf(this.#rpc, options);
    if (options.callId && !endUser && this.#rpc.isService) await this.requireCall(options.callId, endUser, options);
    return new Files(this.#rpc, endUser).find(id, options.callId ?? "", options);
  }

  /** Hides an end user's call unless `endUser` names her. The gateway shows it, so that her service can manage it as a task. */
  private async requireCall(taskId: string, endUser: string, options: CallOptions): Promise<void> {
    const { task } = await this.taskQuery({ op: TaskQuery_OpType.GET, taskId }, options);
    if (endUser && task?.endUser !== endUser) throw new AetherError("ERR_NOT_FOUND", `there is no task ${taskId}`);
    if (!endUser && this.#rpc.isService && task?.endUser && task.creatorActorId.startsWith("sv::")) {
      throw new AetherError("ERR_NOT_FOUND", "the call belongs to an end user; name her with endUser");
    }
  }

  private noteHandler(): void {
    this.#hasHandler = true;
    if (!("user" in this.s.identity) && this.state !== "closed") this.#ignoreSigterm ??= onSigterm(() => this.terminate());
  }

  /** Is `close` for SIGTERM, which also waits for the tasks that were claimed by hand. */
  private terminate(): Promise<void> {
    this.#terminating = new AbortController();
    const cancel = this.env.clock.after(this.s.closeTimeoutMs * claimedShare, () => this.#terminating?.abort());
    return this.close().finally(cancel);
  }

  /**
   * Returns the answer of an earlier call. ERR_NOT_FOUND if it does not exist or belongs to another principal. The answer
   * begins with its first event, or after the event `afterSeq`; reading throws ERR_OUT_OF_RANGE if that is beyond the end.
   * An end user's call needs `endUser`.
   */
  async attach(taskId: string, options: EndUserOptions & Pick<AskOptions, "live"> & { afterSeq?: number } = {}): Promise<Answer> {
    known.check(options, { ...known.endUserOptions, live: 0, afterSeq: 0 });
    const endUser = endUserOf(this.#rpc, options);
    const answer = new Answer(taskId, this.#rpc, this.#feeds, { afterSeq: options.afterSeq, live: options.live, endUser });
    await this.requireCall(taskId, endUser, options);
    return answer;
  }

  /**
   * Lists this principal's calls in a conversation, newest first. All windows of a user share their conversations.
   * `limit` is at most 100; default 20. `workspace` is that of the called agents, and defaults to this principal's.
   * With `omitContent`, only the `task` of each call is valid, which makes a poll cheap.
   */
  async conversation(contextId: string, options: ConversationOptions & { limit?: number; pageToken?: string; omitContent?: boolean } = {}): Promise<ConversationPage> {
    known.check(options, { ...known.conversationOptions, limit: 0, pageToken: 0, omitContent: 0 });
    const { limit = 0, pageToken = "", workspace = "", omitContent = false } = options;
    return readConversation(this.#rpc, { contextId, limit, pageToken, workspace, omitContent, endUser: endUserOf(this.#rpc, options) }, options);
  }

  /** Yields this principal's conversations, last used first. */
  conversations(options: ConversationOptions = {}): AsyncGenerator<Conversation, void> {
    return listConversations(this.#rpc, options);
  }

  /** Sets the title of a conversation, of at most 256 bytes. ERR_NOT_FOUND if the conversation does not exist. */
  renameConversation(contextId: string, title: string, options: ConversationOptions = {}): Promise<void> {
    return renameConversation(this.#rpc, contextId, title, options);
  }

  /** Cancels the open calls of a conversation, and erases its calls and its state. A missing conversation is not an error. */
  deleteConversation(contextId: string, options: ConversationOptions = {}): Promise<void> {
    return deleteConversation(this.#rpc, contextId, options);
  }

  /**
   * Yields the open questions that this principal may answer, newest call first: those of its own calls, and those that name
   * it as an approver. Without `workspace` they come from all its workspaces.
   */
  questions(options: ConversationOptions = {}): AsyncGenerator<OpenQuestion, void> {
    return listQuestions(this.#rpc, options);
  }

  /**
   * Calls an agent (ag), a unique task (tu) or a pool (tb), and resolves when the gateway has stored the call. The call
   * waits for an offline target. `timeoutMs` and `signal` cover only the storing; {@link Answer.cancel} cancels the call.
   *
   * In a handler of this session, the call gets the user and the trace context of that handler's call, and may borrow its
   * slot. That needs AsyncLocalStorage, which browsers lack. `call.call` makes a child in every runtime.
   */
  call(to: string, content: Content, options?: AskOptions): Promise<Answer>;
  /**
   * Executes a frame for which this class has no method, and returns its typed responses; an error frame is thrown.
   * Task operations and reads are retried idempotently across reconnects. Other frames are not retried after a lost
   * connection; the outcome is then unknown. Failure reasons and progress texts are repaired and truncated, never
   * rejected.
   */
  call(frame: Frame, options?: CallOptions): Promise<DownstreamMessage[]>;
  async call(first: string | Frame, second?: Content | CallOptions, options: AskOptions = {}): Promise<Answer | DownstreamMessage[]> {
    if (typeof first !== "string") {
      known.check(second as CallOptions | undefined, known.callOptions);
      return this.execute(first, second as CallOptions | undefined);
    }
    known.check(options, known.askOptions);
    const { id, early } = await createCall(this.#rpc, this.#feeds, first, second as Content, options, this.#serving.parent(options?.contextId));
    return new Answer(id, this.#rpc, this.#feeds, { live: options.live, endUser: endUserOf(this.#rpc, options), early });
  }

  private execute(frame: Frame, options: CallOptions = {}): Promise<DownstreamMessage[]> {
    if (frame?.case === "init" || frame?.case === "ack" || frame?.case === "send" || frame?.case === "awaitReplies") {
      throw invalid(`call does not accept a frame of kind ${frame.case}`);
    }
    if (typeof frame?.value !== "object" || frame.value === null) throw invalid("the frame has no content");
    const repeat: boolean = idempotent(frame);
    const executed = this.#tasks.call(prepare(frame, this.maxPayloadBytes), (f) => this.#calls.execute(f, { ...options, repeat }));
    return executed.then((replies) => {
      this.#served.executed(frame, replies);
      return replies;
    });
  }

  /**
   * Closes the session gracefully within `timeoutMs`: it starts no further handler, returns unstarted pool jobs, waits
   * for the running handlers and pending sends, and sends the acknowledgements, if necessary after a reconnect. Do not await it in a handler. An agent or
   * worker then takes up to 2 s to announce the close, so that its unfinished messages lose no attempt and its launch completes.
   *
   * After the timeout, the attempts of running task handlers fail, as do running calls unless they are resumable. Their signals abort, and `onListenerError` gets the number of abandoned
   * handlers. In Node, SIGTERM closes an agent or worker that has a handler, unless the program listens to that signal.
   * Unlike `close`, SIGTERM also waits for the running tasks of `claimTask`, except the one that launched the process.
   *
   * If your program listens to SIGTERM, its listener must call `close`.
   */
  async close(options: CloseOptions = {}): Promise<void> {
    known.check(options, { timeoutMs: 0 });
    if (this.state === "closed") return;
    const timeoutMs = options.timeoutMs ?? this.s.closeTimeoutMs;
    const cancel = this.env.clock.after(timeoutMs, () => this.#overdue.abort());
    if (this.#closing) this.#terminating?.abort();
    this.tab?.closing();
    this.#closing ??= this.drain();
    await this.#closing.finally(cancel);
  }

  private async drain(): Promise<void> {
    const overdue = new Promise((resolve) => this.#overdue.signal.addEventListener("abort", resolve));
    this.#served.stop();
    const claimed = this.#terminating && this.#tasks.awaitClaimed(this.#config?.task["task_id"], this.#terminating.signal);
    const handled = Promise.all([this.#inbox.close(), this.#serving.stop(), claimed]);
    if (this.#inbox.running + this.#serving.running === 0 && !claimed && !this.#served.serves) this.#outbox.refuse(closed());
    await Promise.race([handled, overdue]); // handlers may still send
    if (this.#served.serves) await Promise.race([this.#served.drain(), overdue]);
    const tasks = this.#served.running;
    this.#served.cutOff();
    this.#outbox.refuse(closed());
    await Promise.race([this.#outbox.drained(), overdue]);
    await Promise.race([Promise.all(this.#inbox.held), overdue]);
    if (this.#inbox.unsentAcks > 0) await this.awaitUnsentAcks();
    await Promise.race([this.#connection.link?.flush(), overdue]);
    const [calls, messages] = [this.#serving.running, this.#inbox.running];
    if (calls + messages + tasks > 0 && this.state !== "closed") {
      const details = { calls: String(calls), messages: String(messages), ...(tasks > 0 && { tasks: String(tasks) }) };
      this.#failed(new AetherError("CLIENT_CLOSED", `close timed out, and abandoned running handlers (calls: ${calls}, messages: ${messages}, tasks: ${tasks})`, { details }));
    }
    if ((!("user" in this.s.identity) || this.#served.serves) && this.#connection.link) {
      // Also when the time is over: an interrupted handler has not crashed. A user's window never counts as crashed.
      const announced = new AbortController();
      const limit = sleep(this.env.clock, announceMs, announced.signal);
      if (calls > 0) await Promise.race([this.#serving.abandon(announced.signal), limit]);
      await Promise.race([this.#served.idle(), limit]);
      if (!this.#served.hasOpenLaunch) await Promise.race([this.#connection.link?.announceClose(this.#inbox.retrying), limit]);
      announced.abort();
    }
    this.#connection.close();
  }

  private async awaitUnsentAcks(): Promise<void> {
    const { signal } = this.#overdue;
    while (this.#inbox.awaitsRedeliveries && this.state !== "closed" && !signal.aborted) await sleep(this.env.clock, 20, signal);
    if (this.#inbox.unsentAcks > 0) this.#failed(new AetherError("CLIENT_CLOSED", "closing with unsent acks; their messages may be redelivered"));
  }

  private frame(link: Link, frame: DownstreamMessage): void {
    const { payload } = frame;
    switch (payload.case) {
      case "msg":
        return this.#inbox.deliver(link, payload.value);
      case "reply":
        return this.#requests.copied(this.#inbox.message(payload.value));
      case "droppedRequest":
        return this.#requests.dropped(payload.value.correlationId, payload.value.reason);
      case "deadLetter":
        return this.#emitter.emit("deadLetter", deadLetterOf(payload.value));
      case "heartbeat":
        return;
      case "progressUpdate":
        this.#served.heard(payload.value);
        this.#waits.heard(payload.value);
        if (this.#tasks.heard(payload.value)) this.#emitter.emit("progress", progressOf(payload.value));
        return;
      case "taskAssignment":
        if (payload.value.call) return this.#serving.assigned(payload.value);
        if (this.#served.serves) return this.#served.assigned(payload.value);
        if (!this.#tasks.assigned(payload.value) || this.#terminating) return;
        this.#served.assigned(payload.value);
        this.offerTasks(assignedTaskOf(payload.value));
        return this.#emitter.emit("frame", frame);
      case "turnEnded":
        return this.#serving.turnEnded(payload.value);
      case "readerJoined":
        return this.#serving.readerJoined(payload.value.taskId);
      case "releaseCall":
        return this.#serving.releaseCall(payload.value);
      case "runningTasks":
        return void this.#serving.failUnknown(payload.value, (id: string): boolean => this.#tasks.mayBeAssigned(id) || this.#served.has(id));
      case "taskEvent":
        if (!this.#follows.deliver(payload.value)) this.#emitter.emit("frame", frame);
        return;
      case "taskEventBatch":
        if (!this.#feeds.deliver(link, payload.value)) this.#emitter.emit("frame", frame);
        return;
      case "config":
        this.#config = configOf(payload.value);
        this.#firstConfig.resolve(this.#config);
        return this.#emitter.emit("frame", frame);
      case "gap":
        return this.reportGap(gapOf(payload.value));
      case "signal":
        this.#connection.signal(payload.value);
        return this.#emitter.emit("signal", signalOf(payload.value));
      case "credentialExpiring":
        return this.#connection.expiring(link, payload.value.expiresAtMs);
      case "workspaceSwitched":
        return this.#emitter.emit("workspace", { workspace: payload.value.workspace });
      default:
        if (!this.#outbox.answer(frame) && !this.#calls.answer(frame)) this.#emitter.emit("frame", frame);
    }
  }

  /** Emits the assignments, or keeps them until there is a listener. */
  private offerTasks(...assigned: AssignedTask[]): void {
    const earlier = this.#unheard.filter((t) => this.#tasks.isAssigned(t.id, t.attempt) && t.id !== assigned[0]?.id);
    this.#unheard = [...earlier, ...assigned];
    if (this.#emitter.has("task")) for (const task of this.#unheard.splice(0)) this.#emitter.emit("task", task);
  }

  private offerGaps(): void {
    if (!this.#emitter.has("gap")) return;
    for (const gap of this.#unheardGaps.values()) this.#emitter.emit("gap", gap);
    this.#unheardGaps.clear();
  }

  private reportGap(gap: Gap): void {
    if (this.s.recover && !this.#emitter.has("gap")) this.#unheardGaps.set(gap.topic.split("::")[0] ?? "", gap);
    // A slow receiver of broadcasts, which are not kept for it, would flood the log.
    if (!this.#emitter.has("gap") && gap.reason !== "lagged") {
      console.warn(`aether: stored messages to ${gap.topic} may have been lost (${gap.reason || "unknown"}); listen to "gap" to handle that`);
    }
    this.#emitter.emit("gap", gap);
  }

  private lateReply(reply: Message): void {
    if (this.#emitter.has("lateReply")) return this.#emitter.emit("lateReply", reply);
    if (this.#warnedOfLateReply) return;
    this.#warnedOfLateReply = true;
    console.warn(
      `aether: dropped a reply from ${reply.source} to a request that has ended; a request takes one reply, so stream with call, or listen to "lateReply"`,
    );
  }
}
