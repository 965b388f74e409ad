import * as known from "../base/known.js";
import { never } from "../base/lifetime.js";
import { withPosts } from "../base/posts.js";
import { inTrace } from "../base/trace.js";
import { inWork } from "../base/work.js";
import { ActivityWriter } from "../calls/activity.js";
import type { Answer } from "../calls/answer.js";
import type { Content } from "../calls/content.js";
import { textOf } from "../calls/content.js";
import type { Attachment, FileOptions, StoredFile, WireContent } from "../calls/files.js";
import type { ChatMessage, ConversationPage } from "../calls/history.js";
import { readConversation, readHistory } from "../calls/history.js";
import type { QuestionOptions, Reply, WaitOptions } from "../calls/question.js";
import type { Trigger } from "../calls/trigger.js";
import { triggerOf } from "../calls/trigger.js";
import { TaskStatus } from "../gen/aether/v1/task_pb.js";
import type { Engine } from "../journal/engine.js";
import { ask, sleep, timeout } from "../journal/pauses.js";
import type { AnyStepOptions, Step, StepOptions, Stored, TypedStepOptions } from "../journal/steps.js";
import { invalid } from "../options.js";
import type { CallSendOptions } from "./callsend.js";
import { sendFromCall } from "./callsend.js";
import { CallState } from "./callstate.js";
import type { ChildOptions } from "./children.js";
import { Children } from "./children.js";
import type { Callback, MessagesOptions } from "./input.js";
import { Inputs } from "./input.js";
import type { McpTool, McpToolOptions, McpToolResult } from "./mcptool.js";
import { toolRequest } from "./mcptool.js";
import type { Run } from "./run.js";
import type { Schedule, ScheduleOptions } from "./schedules.js";
import { Schedules } from "./schedules.js";

/**
 * Answers a call. Returning completes the call, and throwing fails the attempt; the caller sees the error's message.
 * `retryAfter` sets the delay before the next attempt, and `drop` prevents it. To ask a question, use
 * {@link Call.ask}, or throw the result of {@link Call.needsInput}.
 *
 * A returned string is the answer, unless the handler has written to the main output, a step has written any output,
 * or a child was relayed. Any other returned value is ignored.
 */
export type CallHandler = (call: Call) => unknown;

/** The question of a handler that is not resumable. */
export class NeedsInput extends Error {
  override readonly name: string = "NeedsInput";
}

/**
 * A call as its handler sees it.
 *
 * Writes are buffered. The first goes out at once, and later ones within 50 ms. Await them: the promise is pending
 * while 1 MiB is buffered, and rejects once the call is cancelled or the gateway has rejected output.
 */
export class Call extends ActivityWriter {
  /** The task id. */
  readonly id: string;
  /** The identity that made the call. */
  readonly caller: string;
  /** The caller's conversation; may be "". */
  readonly contextId: string;
  /** Counts from 1. */
  readonly attempt: number;
  /** The `version` of the resumable handler that has begun the call. It is 0 if that was a plain handler, one in a browser, or one of an SDK before 1.1.0 without `strict`. */
  readonly version: number;
  readonly metadata: Readonly<Record<string, string>>;
  /** `text` and `data` are the reply to a question, not the request. It is false in a resumable handler. */
  readonly resumed: boolean;
  /** The request or reply, if it is text. */
  readonly text: string;
  readonly data: Uint8Array;
  /** "" for plain text. */
  readonly mediaType: string;
  /** The attachments of the request or reply. */
  readonly files: readonly StoredFile[];
  /** The id of the user at the root of the tree, or "". It gives no rights. */
  readonly user: string;
  /** The roles that `user` had when she made the root call, verified by the gateway. */
  readonly roles: readonly string[];
  /** The person for whom a service has made the root call, or "". It gives no rights. */
  readonly endUser: string;
  /** The call whose handler has made this one, or "". */
  readonly parentId: string;
  /** The event of which a trigger has made this call. */
  readonly trigger: Trigger | undefined;
  /** In a child with `afterEnd`: "completed", "failed" or "cancelled". Otherwise "". */
  readonly parentStatus: string;
  /** The W3C trace context, or "". */
  readonly traceparent: string;
  /** The time at which the gateway fails the call. */
  readonly deadline: Date | undefined;
  /** The private store of this conversation and target. */
  readonly state: CallState;
  /** Aborts when the call is cancelled, when this worker loses or releases it, or when its output is rejected. */
  readonly signal: AbortSignal;
  readonly #run: Run;
  readonly #schedules: Schedules;
  #children: Children | undefined;
  #inputs: Inputs | undefined;

  /** @internal */
  constructor(run: Run, content: WireContent) {
    super();
    const a = run.assignment;
    this.#run = run;
    this.signal = run.life.signal;
    this.id = a.taskId;
    this.caller = a.call?.caller ?? "";
    this.contextId = a.call?.contextId ?? "";
    this.attempt = a.attempt;
    this.version = run.engine ? Math.min(run.engine.state.version, run.engine.state.handlerVersion) : 0;
    this.metadata = a.metadata;
    this.resumed = a.call?.input !== undefined;
    this.data = content.data;
    this.mediaType = content.mediaType;
    this.files = run.output.files.wrap(content.files);
    this.text = textOf(this.mediaType, this.data);
    this.user = a.call?.user ?? "";
    this.roles = [...a.roles];
    this.endUser = a.call?.endUser ?? "";
    this.parentId = a.call?.parentId ?? "";
    this.trigger = triggerOf(a.call?.trigger);
    this.parentStatus = a.call?.parentStatus ? TaskStatus[a.call.parentStatus].toLowerCase() : "";
    this.traceparent = a.call?.traceparent ?? "";
    this.deadline = a.call?.deadlineAtMs ? new Date(Number(a.call.deadlineAtMs)) : undefined;
    this.state = new CallState(run);
    this.#schedules = new Schedules(run);
  }

  /** The turn has ended only to wait, and the call continues in a new run. A listener of `signal` can tell that from a cancellation. */
  get released(): boolean {
    return this.#run.released;
  }

  /** Appends text to the main output, or to a named one such as "reasoning". A surrogate pair may be split across writes. */
  write(text: string, options: { name?: string } = {}): Promise<void> {
    known.check(options, known.outputOptions);
    if (this.#run.released) return never();
    return (this.#run.engine && this.#writer()?.write(text, options)) ?? this.#run.output.text(options.name ?? "", text, "");
  }

  /** Adds a whole part, such as JSON or an image. A URL has the media type text/uri-list. */
  writeData(mediaType: string, data: Uint8Array | string, options: { name?: string } = {}): Promise<void> {
    known.check(options, known.outputOptions);
    if (this.#run.released) return never();
    return this.#writer()?.writeData(mediaType, data, options) ?? this.#run.output.data(options.name ?? "", mediaType, data, "");
  }

  /** Adds a file to the output. A StoredFile is not copied. */
  writeFile(file: Attachment, options: FileOptions = {}): Promise<void> {
    known.check(options, known.fileOptions);
    if (this.#run.released) return never();
    return this.#writer()?.writeFile(file, options) ?? this.#run.output.file(file, options, "");
  }

  /** Returns a file of this call or of an earlier one of its conversation. */
  file(id: string): Promise<StoredFile> {
    return this.#read((signal: AbortSignal) => this.#run.output.files.find(id, this.id, { signal, patient: true }));
  }

  /**
   * Returns what a handler throws to ask the caller a question. After the reply, a handler runs again, possibly in
   * another process, and that costs no attempt. A resumable handler uses {@link ask} instead.
   */
  needsInput(question: string): Error {
    if (this.#run.engine) throw invalid("a resumable handler asks with call.ask, not with needsInput");
    return new NeedsInput(question);
  }

  /**
   * The messages before the one that the handler is answering, oldest first. They come from the conversation's last 100
   * calls. With `finished`, the roles alternate: it omits the calls that did not complete or gave no output, and joins
   * adjacent messages of one role.
   */
  history(options: { finished?: boolean } = {}): Promise<ChatMessage[]> {
    known.check(options, { finished: 0 });
    return this.#read((signal: AbortSignal) => readHistory(this.#run.host.rpc, this.id, options.finished ?? false, signal));
  }

  /**
   * Runs `work` and stores its result, which is a JSON value or a Uint8Array. A later run of the handler gets the stored
   * result instead. The name must be unique in the call. If the worker dies before the result is stored, `work` runs again.
   *
   * An error of `work` is stored too, and thrown as CLIENT_STEP_FAILED. A new attempt runs the step again, unless the handler
   * has continued past that error. An error of `drop` passes through, and one of `retryAfter` repeats `work`.
   * `work` cannot use `step`, `ask`, `sleep`, `timeout` or `call`.
   *
   * A `Date` in the result becomes a string, and a `Map` or a `Set` is an error. If the option `parse` rejects an old
   * result after a deploy, the call is held.
   */
  step<T, R>(options: TypedStepOptions<Stored<Awaited<T>>, R>, work: (step: Step) => T): Promise<Awaited<R>>;
  step<T>(name: string | StepOptions, work: (step: Step) => T): Promise<Stored<Awaited<T>>>;
  async step(name: string | AnyStepOptions, work: (step: Step) => unknown): Promise<unknown> {
    return this.#run.durable("step").steps.step(name, work);
  }

  /**
   * Sends a message once for this call, as the step that `key` names. Inside another step, it sends at once. An object other
   * than a Uint8Array is sent as JSON. If the worker dies just then, a receiver may get a repeat with the same `message.key`.
   *
   * During an outage the call waits without its worker. A refusal throws the code of `session.send`, also in a replay.
   */
  send(to: string, content: string | object, options: CallSendOptions): Promise<void> {
    return sendFromCall(this.#run, to, content, options);
  }

  /**
   * Makes the gateway call this agent later, in this conversation and for the same person. `text` is a note to the agent
   * itself, and must make sense without the history. The later call gets it after a line that names its author, and has the
   * schedule's name in `metadata["aether.schedule.name"]`.
   *
   * It works inside a step or a tool, and a repeat after a crash changes nothing. Outside a step of a resumable handler, it is a step.
   *
   * It throws ERR_INVALID_ARGUMENT for a time that has passed, is too far ahead or has no zone, and the message says what to write.
   * It throws ERR_PERMISSION_DENIED unless a user or an end user has made this call in a conversation, and if a schedule has made it.
   *
   * The gateway looks for due schedules every five seconds. Their names are case-sensitive, and editing a request does
   * not cancel its schedule. The later call queues while the agent answers the person, but does not wait for her open
   * questions.
   */
  schedule(text: string, options: ScheduleOptions): Promise<Schedule> {
    return this.#schedules.put(text, options);
  }

  /** Returns the pending schedules that this agent has set for this person in any conversation, the earliest first. Outside a step of a resumable handler, it is a step. */
  schedules(): Promise<Schedule[]> {
    return this.#schedules.list();
  }

  /**
   * Removes one of {@link schedules}, and cancels a call of that schedule that is due but has not started. It returns whether there was either.
   * If the worker dies just after the removal, the repeat returns false. Outside a step of a resumable handler, it is a step.
   */
  unschedule(name: string): Promise<boolean> {
    return this.#schedules.delete(name);
  }

  /**
   * Asks a question, and resolves with its reply. It throws CLIENT_QUESTION_EXPIRED after the timeout.
   *
   * If the question has no reply yet, the worker releases the call: `signal` aborts and the promise never settles, so
   * neither `catch` nor `finally` runs. The reply arrives in a new run of the handler.
   */
  async ask(text: string, options: QuestionOptions = {}): Promise<Reply> {
    known.check(options, { ...known.waitOptions, data: 0, choices: 0, approvers: 0, timeoutMs: 0 });
    return ask(this.#run.durable("ask").engine, text, options);
  }

  /** Waits for up to 365 days without a worker: `signal` aborts, and a new run of the handler continues. The first run fixes when the sleep ends. A negative time is 0. */
  async sleep(ms: number, options: WaitOptions = {}): Promise<void> {
    known.check(options, known.waitOptions);
    return sleep(this.#run.durable("sleep").engine, ms, options);
  }

  /**
   * Runs `work` with a time limit that survives a release. When the time has passed, it aborts the signal, withdraws the questions
   * and sleeps of `work`, stops waiting for its steps and children, and throws CLIENT_TIMEOUT. It does not cancel a child.
   */
  async timeout<T>(ms: number, work: (signal: AbortSignal) => T, options: WaitOptions = {}): Promise<Awaited<T>> {
    known.check(options, known.waitOptions);
    return await timeout(this.#run.durable("timeout").engine, ms, work, options);
  }

  /**
   * Returns a URL to which another system can POST, and a way to wait for that. The same name gives the same callback, in each
   * run and attempt of this call. It throws ERR_NOT_IMPLEMENTED if the gateway lacks `http.public_url`. `repeats` keeps equal bodies.
   *
   * Use two names for two payments. The provider gets 200 when its body is stored, 404 for a wrong URL, 409 at the
   * callback's limit, and 410 after the call's end. It should retry after 429 and 503. A body must be uncompressed,
   * arrive within ten seconds, and fit the gateway's `max_payload`. A call can wait for 1,000 callbacks at once, whose
   * names have 1 to 256 bytes.
   */
  callback(name: string, options: { repeats?: boolean } = {}): Promise<Callback> {
    known.check(options, { repeats: 0 });
    this.#inputs ??= new Inputs(this.#run);
    return this.#inputs.callback(name, options.repeats ?? false);
  }

  /**
   * Returns what the caller has added with `answer.send` since the last time, oldest first. It waits for a message only
   * with `wait`, and needs the option `messages` of `serve`.
   *
   * A call can read at most 1,000 events, so leave the loop after a fixed number if the events may never pause.
   */
  messages(options: MessagesOptions = {}): Promise<Reply[]> {
    this.#inputs ??= new Inputs(this.#run);
    return this.#inputs.messages(options);
  }

  /**
   * Makes a child call, which the gateway cancels when this call ends. In a later run of the handler, the nth call with
   * the same target and content returns the nth such child. If a resumable handler reads a child that asks a question, the
   * worker releases the call, and the question goes to the root's caller.
   *
   * A waiting parent keeps its slot if you read the child with a `signal` of your own.
   */
  call(to: string, content: Content, options: ChildOptions = {}): Promise<Answer> {
    this.#children ??= new Children(this.#run);
    return this.#children.call(to, content, options);
  }

  /**
   * Uses a tool of a joined MCP server in a child call, and returns MCP's result. The tool runs once, however often the handler
   * does. A denied or expired approval and an unknown outcome are results with `isError`. Only a resumable handler waits for an approval.
   *
   * If the server stays unavailable before the tool has begun, a retry is safe. Each tool call counts in
   * `tasks.max_tree_calls`. A response is limited to 4 MiB, and the arguments of a tool that needs an approval to 256
   * KiB. A connector runs up to 256 tool calls at once.
   *
   * In a result with `isError`, `_meta["aether/outcome"]` says why. At `refused`, the tool is hidden, has no approver
   * for this request, or its user may no longer call it. At `denied` or `expired`, an approver denied it, or none
   * replied in time. The tool did not run in these cases. At `unknown`, it was interrupted or exceeded
   * `--tool-timeout`, or its response was lost or too large, so it may have run. At `error`, the server responded with
   * a JSON-RPC error, for example to invalid arguments.
   */
  async tool(to: string, name: string, args: Readonly<Record<string, unknown>> = {}, options: McpToolOptions = {}): Promise<McpToolResult> {
    known.check(options, { ...known.toolOptions, toolCallId: 0 });
    const { toolCallId, ...others } = options;
    const named = toolCallId && { metadata: { "aether/tool-call-id": toolCallId } };
    const child: Answer = await this.call(to, toolRequest(name, args), { ...others, ...named });
    return (await child.json(options.signal && { signal: options.signal })) as McpToolResult;
  }

  /** Lists the tools of a joined MCP server in a child call. Each run of the handler gets the same list. */
  async tools(to: string, options: Omit<McpToolOptions, "toolCallId"> = {}): Promise<McpTool[]> {
    known.check(options, known.toolOptions);
    const child: Answer = await this.call(to, { mediaType: "application/json", data: new TextEncoder().encode('{"list":true}') }, options);
    return ((await child.json(options.signal && { signal: options.signal })) as { tools: McpTool[] | null }).tools ?? [];
  }

  /** Reads a page of a call and the earlier calls of its conversation. @internal */
  static conversationPage(call: Call, page: { limit: number; pageToken: string }): Promise<ConversationPage> {
    return call.#read((signal: AbortSignal) => readConversation(call.#run.host.rpc, { taskId: call.id, ...page }, { signal }));
  }

  /** @internal */
  static engineOf(call: Call): Engine {
    return call.#run.durable("an agent").engine;
  }

  /** Whether a call without an order has stored a step. @internal */
  static hasFinished(call: Call, step: string): boolean {
    return call.#run.engine?.state.log.steps.has(step) === true;
  }

  /** Runs a handler, and then relays the rest of its children. @internal */
  static async answer(run: Run, handler: CallHandler): Promise<void> {
    const { call: assigned, payload } = run.assignment;
    const content: WireContent = assigned?.input ?? { mediaType: assigned?.mediaType ?? "", data: payload, files: assigned?.files ?? [] };
    const call: Call = new Call(run, content.files.length > 0 ? await run.fetch(content) : content);
    await run.turn.confirm();
    if (run.engine) await run.engine.start();
    const result: unknown = await inTrace(call.traceparent, (): unknown => withPosts(run.host.loosePosts, (): unknown => inWork(run.work, (): unknown => handler(call))));
    if (call.#children) await call.#children.finish();
    if (typeof result === "string" && !run.output.hasAnswer) await call.write(result);
  }

  /** Reads something that is the same in each run. */
  #read<T>(read: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const reading: Promise<T> = this.#run.guard(read);
    this.#run.engineOutsideSteps?.suspend(reading);
    return reading;
  }

  /** Returns the step to which a write belongs, if there is one. */
  #writer(): Step | undefined {
    if (this.#run.ambiguous) throw invalid("the runtime cannot tell whether this write belongs to a running step; in a step, use step.write");
    return this.#run.step;
  }
}
