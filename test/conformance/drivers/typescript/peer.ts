import { AetherError, connect, deadLetter, drop, retryAfter, taskResult, TaskStatus, unhandled } from "@aether-gateway/sdk";
import type { Answer, Call, CallRecord, ChatMessage, ConnectOptions, Keys, Message, Receipt, Report, Session, TaskInfo, TaskRun } from "@aether-gateway/sdk";
import { versionZero } from "../../../../web/sdk/test/versionzero.js";
import type { Command, Result } from "./frame.js";
import { callOptions, complete, decode, emit, given } from "./frame.js";
import { runScript } from "./script.js";

/** Replaces the SDK's limits, which a busy driver can exceed. The scenario bounds the wait. */
const timeoutMs: number = 600_000;

/** A run of a handler or token source. */
interface Run {
  message?: Message;
  call?: Call;
  task?: TaskRun;
  finish?: (command: Command) => void;
}

function identityOf(identity: string): Partial<ConnectOptions> {
  const [kind, first = "", second = "", third = ""] = identity.split("::");
  if (kind === "us") return { user: first, windowId: second };
  if (kind === "ta") return { worker: { workspace: first, implementation: second } };
  if (kind === "sv") return { service: { implementation: first } };
  return { agent: { workspace: first, implementation: second, ...given({ specifier: third }) } };
}

function statusName(status: TaskStatus): string {
  return TaskStatus[status].toLowerCase();
}

function endsOf(tasks: TaskInfo[]): Result {
  const resultOf = (task: TaskInfo): string => {
    try {
      return JSON.stringify(taskResult(task)) ?? "";
    } catch (error) {
      return error instanceof AetherError ? error.code : String(error);
    }
  };
  return { texts: tasks.map((task: TaskInfo): string => `${statusName(task.status)} ${resultOf(task)}`) };
}

function describeTask(info: TaskInfo): Result {
  return { status: statusName(info.status), attempt: info.attempt, reason: info.error, queueReason: info.queueReason, held: info.held, viewer: info.viewer, ...(info.watchers.length > 0 && { watchers: info.watchers }), notify: info.notify, startAtMs: Number(info.startAtMs) };
}

function reportOf(c: Command): Report {
  return given({ state: c.status, summary: c.text, completion: c.completion });
}

function transcript(messages: ChatMessage[]): Result {
  return { texts: messages.map((m: ChatMessage): string => `${m.unread ? "unread" : m.role}:${m.text}`) };
}

/** Ends a handler as its "finish" command says. */
function fail(end: Command): void {
  if (end.delayMs) throw retryAfter(new Error(end.reason), end.delayMs);
  if (end.outcome === "drop") throw drop(new Error(end.reason));
  if (end.outcome === "wrappedDrop") throw new Error(end.reason, { cause: drop("dropped") });
  if (end.outcome === "deadLetter") throw deadLetter(new Error(end.reason));
  if (end.outcome === "unhandled") throw unhandled(new Error(end.reason));
  if (end.outcome === "fail") throw new Error(end.reason);
  if (end.outcome === "panic") throw Object.create(null);
  if (end.outcome === "exit") throw undefined;
}

/** One client with its handlers. */
export class Peer {
  #session!: Session;
  readonly #answers: Map<string, Answer> = new Map();
  readonly #runs: Run[] = [];

  constructor(private readonly name: string) {}

  /** Resolves with a Result, or with undefined if the command has none. */
  async execute(c: Command): Promise<unknown> {
    if (c.handle) return this.executeInRun(this.#runs[c.handle - 1] as Required<Run>, c);
    const session: Session = this.#session;
    const answer = this.#answers.get(c.task) as Answer;
    switch (c.op) {
      case "connect":
        return this.connect(c);
      case "close":
        return session.close({ timeoutMs: c.delayMs ?? 3_600_000 }); // the scenario bounds the wait
      case "abort":
        return session.close({ timeoutMs: 0 });

      case "send": {
        const options = given({ subject: c.subject, metadata: c.metadata, messageId: c.key, wait: c.track ? ("first" as const) : undefined });
        const r: Receipt = await session.send(c.to, c.text, options);
        return { key: r.messageId, outcome: r.status, duplicate: r.duplicate, noConsumers: r.noConsumers };
      }
      case "sendAll":
        await Promise.all((c.texts ?? []).map((text: string): Promise<Receipt> => session.send(c.to, text)));
        return;
      case "request": {
        const key = c.kind === "emptyKey" ? { requestKey: "" } : given({ requestKey: c.key, messageId: c.name });
        const reply: Message = await session.request(c.to, c.text, c.track ? { wait: "first", waitMs: 3_600_000 } : key);
        return { text: reply.text(), source: reply.source };
      }
      case "setFilter":
        return session.setFilters([{ prefix: c.kind as "ga", subjects: c.texts ?? [] }]);

      case "serve": {
        const handler = (call: Call): Promise<void> => (c.scripted ? this.onScript(call, c) : this.onCall(call));
        const options = given({ concurrency: c.concurrency, resumable: c.resumable, version: c.number, oldest: c.oldest, onError: c.onError, messages: c.messages, whenBusy: c.whenBusy });
        await session.serve(handler, { ...options, ...(c.versionZero && versionZero) });
        return;
      }
      case "call":
        return this.keep(await session.call(c.to, c.text, { ...callOptions(c), timeoutMs }));
      case "attach":
        return this.keep(await session.attach(c.task, given({ afterSeq: c.number, endUser: c.endUser })));
      case "read":
        return this.read(answer, c.number);
      case "sendToCall":
        return answer.send(c.text);
      case "answer":
        return answer.reply(c.text, given({ question: c.number, timeoutMs }));
      case "cancelCall":
        return answer.cancel();
      default:
        return this.executeConversation(c);
    }
  }

  private async executeConversation(c: Command): Promise<unknown> {
    const session: Session = this.#session;
    const scope = given({ workspace: c.workspace, endUser: c.endUser });
    const texts: string[] = [];
    switch (c.op) {
      case "conversation":
        return transcript((await session.conversation(c.context, scope)).calls.flatMap((call: CallRecord): ChatMessage[] => call.messages));
      case "conversations":
        for await (const { contextId, title, target, question } of session.conversations(scope)) texts.push([contextId, title, target, question?.text].join("|"));
        return { texts };
      case "renameConversation":
        return session.renameConversation(c.context, c.text, scope);
      case "deleteConversation":
        return session.deleteConversation(c.context, scope);
      case "questions":
        for await (const question of session.questions(given({ endUser: c.endUser }))) {
          if (c.text) await question.reply(c.text);
          texts.push([question.text, JSON.stringify(question.data), question.choices.join()].join("|"));
        }
        return { texts };
      default:
        return this.executeTask(c);
    }
  }

  private async executeTask(c: Command): Promise<unknown> {
    const session: Session = this.#session;
    const attempt = given({ attempt: c.attempt });
    switch (c.op) {
      case "createTask": {
        const { to, pool, metadata, key, reportTimeoutMs, viewer, watchers, notify } = c;
        const startAt: Date | undefined = c.startAtMs ? new Date(c.startAtMs) : undefined;
        return { task: await session.createTask(given({ to, pool, type: c.kind, payload: c.text, metadata, key, attempts: c.attempt, reportTimeoutMs, viewer, watchers, notify, startAt })) };
      }
      case "createTasks":
        return { texts: await Promise.all(Array.from({ length: c.number }, (): Promise<string> => session.createTask({ pool: c.pool ?? "", payload: c.text }, { timeoutMs }))) };
      case "getTask":
        return describeTask(await session.task(c.task));
      case "lastReport":
        return { lastReport: (await session.task(c.task)).lastReport?.message };
      case "listTasks":
        return { texts: (await session.tasks(given({ includeViewed: c.includeViewed, limit: 1000 }))).map((task: TaskInfo): string => task.taskId) };
      case "waitTask":
        return endsOf([await session.waitTask(c.task)]);
      case "waitTasks":
        return endsOf(await session.waitTasks(c.texts ?? []));
      case "listResults":
        return endsOf(await session.tasks());
      case "followTask":
        await session.followTask(c.task);
        return;
      case "claimTask":
        return describeTask(await session.claimTask(c.task));
      case "completeTask":
        return describeTask(await session.completeTask(c.task, { ...attempt, result: c.text ? JSON.parse(c.text) : undefined }));
      case "failTask":
        return describeTask(await session.failTask(c.task, c.reason, attempt));
      case "cancelTask":
        return describeTask(await session.cancelTask(c.task, c.reason));
      case "pauseTask":
        return describeTask(await session.pauseTask(c.task, c.reason));
      case "resumeTask":
        return describeTask(await session.resumeTask(c.task));
      case "report":
        return session.report({ taskId: c.task, ...attempt, ...reportOf(c) });
      default:
        return this.executeState(c);
    }
  }

  private async executeState(c: Command): Promise<unknown> {
    const keys: Keys = this.#session.keys(given({ user: c.user }));
    const { checkpoints } = this.#session;
    switch (c.op) {
      case "get":
        return { text: decode(await keys.get(c.key)) };
      case "put":
        return keys.put(c.key, c.text);
      case "putIfAbsent":
        return { applied: await keys.putIfAbsent(c.key, c.text) };
      case "swap":
        return { applied: (await keys.compareAndSwap(c.key, c.old, c.text)).applied };
      case "add":
        return { number: Number(await keys.increment(c.key, c.number)) };
      case "delete":
        return keys.delete(c.key);
      case "list": {
        const texts: string[] = [];
        for await (const { key, value } of keys.list(c.key)) texts.push(`${key}=${decode(value)}`);
        return { texts };
      }
      case "saveCheckpoint":
        return checkpoints.save(c.key, c.text);
      case "loadCheckpoint": {
        const saved = await checkpoints.load(c.key);
        return { text: decode(saved?.data), applied: saved !== undefined };
      }
      case "deleteCheckpoint":
        return checkpoints.delete(c.key);
      case "listCheckpoints":
        return { texts: await checkpoints.list(c.key) };
      default:
        throw new Error(`unknown command ${c.op}`);
    }
  }

  private async executeInRun({ message, call, task, finish }: Required<Run>, c: Command): Promise<unknown> {
    switch (c.op) {
      case "finish":
        return finish(c);
      case "nack":
        return message.nack({ reason: c.reason });
      case "reply":
        await message.reply(c.text);
        return;
      case "write":
        for (const piece of c.texts ?? (c.units ? c.text.split("", c.units) : [c.text])) await call.write(piece, { name: c.name });
        return;
      case "writeJSON":
        return call.writeData("application/json", c.data, { name: c.name });
      case "report":
        return task.report(reportOf(c));
      case "failTask":
        return task.fail(c.reason);
      case "history":
        return transcript(await call.history(given({ finished: c.finished })));
      default:
        throw new Error(`unknown command ${c.op}`);
    }
  }

  private async connect(c: Command): Promise<Result> {
    const tokenProvider = async (): Promise<string> => (await this.wait({}, "token", {})).text;
    const session: Session = await connect({
      url: c.urls,
      connectTimeoutMs: timeoutMs,
      attemptTimeoutMs: timeoutMs,
      ...identityOf(c.identity),
      ...(c.tokenSource ? { tokenProvider } : given({ token: c.token ?? c.taskToken })),
      ...given({ workspace: c.workspace, durable: c.durable, concurrency: c.concurrency, unordered: c.unordered, maxTasks: c.maxTasks }),
      ...given({ inOrder: c.inOrder, ack: c.explicitAcks ? ("manual" as const) : undefined }),
    });
    this.#session = session;
    let connected: boolean = true;
    session.on("state", ({ state, resumed, error }): void => {
      if (connected && error) this.emit("disconnected", {});
      if (resumed) this.emit("resumed", {});
      connected = state === "connected";
    });
    session.on("message", (m: Message): Promise<void> => this.onMessage(m));
    session.on("deadLetter", (d): void => {
      this.emit("deadLetter", { key: d.messageId, to: d.topic, kind: d.reason, attempt: d.attempts, reason: d.lastError, source: d.failedBy });
    });
    session.on("progress", (p): void => {
      this.emit("progress", { task: p.taskId, status: p.state, text: p.summary, completion: p.completion, source: p.source });
    });
    session.on("task", (t): void => {
      if (t.inherited) this.emit("inherited", { task: t.id, status: statusName(t.status) });
      else this.emit("assigned", { task: t.id, text: decode(t.payload), metadata: t.metadata, attempt: t.attempt });
    });
    session.on("taskChanged", ({ taskId, status, progress }): void => {
      this.emit("changed", { task: taskId, status: status && statusName(status), text: progress?.summary });
    });
    if (c.taskHandler) session.serveTasks((task: TaskRun): Promise<unknown> => this.onTask(task));
    return { source: session.address };
  }

  private emit(event: string, fields: Result): void {
    emit({ ...fields, event, client: this.name });
  }

  /** Announces a run, and returns its "finish" command. */
  private async wait(run: Run, event: string, fields: Result): Promise<Command> {
    const handle: number = this.#runs.push(run);
    const signal: AbortSignal | undefined = (run.call ?? run.task)?.signal;
    const end: Command = await new Promise((resolve: (command: Command) => void, reject: (reason: unknown) => void): void => {
      const cancelled = (): void => {
        this.emit("cancelled", { handle });
        if (fields["text"] !== "stubborn") reject(signal?.reason);
      };
      signal?.addEventListener("abort", cancelled);
      run.finish = (command: Command): void => {
        signal?.removeEventListener("abort", cancelled);
        resolve(command);
      };
      this.emit(event, { ...fields, handle });
    });
    for (const text of end.texts ?? []) await this.#session.post(end.to, text);
    return end;
  }

  /** Performs the next operation of a relayed text. */
  private async relay(text: string): Promise<void> {
    const [op, ...later] = text.split(",");
    const [to, rest]: [string, string] = [this.#session.address, `relay:${later.join(",")}`];
    await new Promise<void>((resolve: () => void): unknown => setTimeout(resolve)); // the trace must outlast an await
    if (op === "relay:send") await this.#session.send(to, rest);
    else if (op === "relay:createTask") await this.#session.createTask({ to, payload: rest });
    else await this.#session.call(to, rest);
  }

  /** Creates the tasks of a text for the work with a key, and waits for "finish". */
  private async createTasks(text: string, work: string): Promise<void> {
    const requests: Partial<Command>[] = JSON.parse(text.slice("tasks:".length).replaceAll("{work}", work).replaceAll("{clock}", crypto.randomUUID()));
    const codeOf = (error: unknown): Result => ({ task: error instanceof AetherError ? error.code : String(error) });
    const texts: unknown[] = [];
    for (const request of requests) texts.push(((await this.executeTask(complete({ ...request, op: "createTask" })).catch(codeOf)) as Result)["task"]);
    fail(await this.wait({}, "created", { texts }));
  }

  /** Creates them in the handler, and then in a step with two tries. */
  private async createTasksOfCall(call: Call): Promise<void> {
    await this.createTasks(call.text, call.id);
    await call.step({ name: "create", attempts: 2, backoffMs: 1 }, (step): Promise<void> => this.createTasks(call.text, step.key));
  }

  private async onMessage(m: Message): Promise<void> {
    if (m.text().startsWith("tasks:")) return this.createTasks(m.text(), m.key);
    if (/^relay:./.test(m.text())) return this.relay(m.text());
    const fields: Result = { source: m.source, roles: m.roles, to: m.topic, key: m.id, text: m.text(), subject: m.subject, metadata: m.metadata, attempt: m.attempt, ...(m.subject === "keyed" && { name: m.key }) };
    if (!m.text().startsWith("hold")) return this.emit("message", fields);
    const end: Command = await this.wait({ message: m }, "message", fields);
    fail(end);
  }

  private async onTask(task: TaskRun): Promise<unknown> {
    if (task.type === "echo") return task.json();
    if (task.type === "noJSON") return { ids: new Set([1, 2]) };
    if (decode(task.payload).startsWith("tasks:")) return this.createTasks(decode(task.payload), task.id);
    if (/^relay:./.test(decode(task.payload))) return this.relay(decode(task.payload));
    const { workspace, metadata, attempt } = task;
    const fields: Result = { task: task.id, kind: task.type, workspace, text: decode(task.payload), metadata, source: task.creator, roles: task.roles, attempt, lastReport: task.lastReport?.summary };
    const end: Command = await this.wait({ task }, "task", fields);
    if (end.outcome === "panic") throw end.reason;
    return fail(end);
  }

  private async onCall(call: Call): Promise<void> {
    if (call.text.startsWith("tasks:")) return this.createTasksOfCall(call);
    if (/^relay:./.test(call.text)) return this.relay(call.text);
    const fields: Result = { task: call.id, source: call.caller, roles: call.roles, text: call.text, context: call.contextId, attempt: call.attempt, resumed: call.resumed };
    const end: Command = await this.wait({ call }, "call", fields);
    if (end.outcome === "ask") throw call.needsInput(end.text);
    fail(end);
  }

  private onScript(call: Call, { text, script }: Command): Promise<void> {
    return runScript(call, {
      version: text,
      code: script,
      session: this.#session,
      emit: (event: string, fields: Result): void => this.emit(event, fields),
      hold: async (text: string): Promise<void> => fail(await this.wait({ call }, "hold", { task: call.id, text })),
    });
  }

  private keep(answer: Answer): Result {
    this.#answers.set(answer.id, answer);
    return { task: answer.id };
  }

  private async read(answer: Answer, until: number): Promise<Result> {
    for await (const e of answer) {
      this.emit("output", { task: answer.id, number: e.seq, kind: e.kind, held: e.held, name: e.name, text: e.text, data: e.text ? "" : decode(e.data) });
      if (e.seq === until) return {};
    }
    return { text: await answer.text() };
  }
}
