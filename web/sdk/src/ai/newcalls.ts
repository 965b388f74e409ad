import type { UIMessage } from "ai";
import type { CallRecord } from "../calls/history.js";
import type { TaskInfo } from "../gen/aether/v1/task_pb.js";
import type { PageCalls } from "./pagecalls.js";
import type { CallMessage, CallMetadata } from "./parts.js";
import { isPending, metadataOf, scheduleOf } from "./parts.js";
import type { StoredChats } from "./stored.js";

/** How far back the search for a known call goes, first and at most. */
const depths: readonly number[] = [5, 100];

/** An edit waits for a running reminder in at most this many pauses. */
const [maxPauses, pauseMs] = [60, 500];

/** A chat's messages with the calls that began elsewhere, and without those that were removed elsewhere. */
export interface Merged {
  messages: UIMessage[];
  /** Records that the chat shows these messages, so that a call which she then edits away does not return. */
  accept(): void;
}

/** The position of a call's first message, or -1. */
function startOf(messages: readonly UIMessage[], { taskId }: TaskInfo): number {
  const answer: number = messages.findIndex((m: UIMessage): boolean => metadataOf(m).callId === taskId);
  return answer > 0 && messages[answer - 1]?.role === "user" ? answer - 1 : answer;
}

/** The last calls of a conversation, newest first. */
interface Recent {
  tasks: TaskInfo[];
  /** The conversation has no earlier call. */
  isComplete: boolean;
}

/** Finds the calls of one conversation that a schedule or another window has made, and those that another window has removed. */
export class NewCalls {
  /** The calls that earlier merges have dealt with. It is undefined before the first. */
  #known: Set<string> | undefined;
  /** The newest call at the last merge, unless a reminder had yet to start then. */
  #settledAt: string | undefined;
  /** The reminders that an edit may have removed from the conversation before the chat has shown them, by their calls. */
  readonly #unseen = new Map<string, CallMessage[]>();
  /** Those reminders, which the chat goes on showing. It is bounded by her edits. */
  readonly #rescued = new Set<string>();
  /** The calls that the chat has dropped for an edit that was then rejected, or has not replaced them. */
  readonly #dropped = new Set<string>();
  /** When the oldest call of the first merge was created. */
  #beganAt: bigint = 0n;

  constructor(private readonly chatId: string, private readonly stored: StoredChats, private readonly page: PageCalls) {}

  /** Returns undefined if the conversation has not changed. That costs one small request. */
  async merge(shown: readonly UIMessage[]): Promise<Merged | undefined> {
    // An own call can have come and gone since the last merge.
    const isSettled: boolean = this.#unseen.size === 0 && shown.every((m: UIMessage): boolean => m.role !== "assistant" || this.#known?.has(metadataOf(m).callId ?? "") === true);
    if (isSettled && this.#settledAt !== undefined && this.#settledAt === ((await this.stored.tasks(this.chatId, 1))[0]?.taskId ?? "")) return undefined;
    const isOld = (task: TaskInfo): boolean => startOf(shown, task) >= 0 || this.#known?.has(task.taskId) === true;
    const dropped: string[] = [...this.#dropped];
    const recent: Recent = await this.#recent(isOld);
    const { tasks } = recent;
    for (const { taskId } of tasks) this.page.addStored(taskId);
    await this.page.confirmed(); // an own call can be listed before its id is known
    const started: TaskInfo[] = tasks.filter((task: TaskInfo): boolean => !isPending(task));
    const messages: UIMessage[] = await this.#insert(this.#inView(started, isOld), this.#withoutRemoved(shown, recent));
    const unseen: string[] = [...this.#unseen.keys()];
    const removed: string[] = unseen.filter((id: string): boolean => !messages.some((m: UIMessage): boolean => metadataOf(m).callId === id));
    const edit: number = messages.findLastIndex((m: UIMessage): boolean => m.role === "user");
    messages.splice(Math.max(edit, 0), 0, ...removed.flatMap((id: string): CallMessage[] => this.#unseen.get(id) ?? []));
    const accept = (): void => {
      for (const id of unseen) this.#unseen.delete(id);
      for (const id of dropped) this.#dropped.delete(id);
      if (!this.#known) this.#beganAt = tasks.at(-1)?.createdAt ?? 0n;
      const ids: string[] = [...started.map((task: TaskInfo): string => task.taskId), ...shown.map((m: UIMessage): string => metadataOf(m).callId ?? "")];
      this.#known = new Set([...(this.#known ?? []), ...ids]);
      this.#settledAt = started.length === tasks.length ? (tasks[0]?.taskId ?? "") : undefined;
    };
    return { messages, accept };
  }

  /** Makes the next merge add these calls, even if the chat has shown or made them. */
  showAgain(callIds: readonly string[]): void {
    for (const id of callIds) this.#dropped.add(id);
    this.#settledAt = undefined;
  }

  /** Reads the reminders that no merge has seen, for the next merge. An edit removes all later calls, and they would not come again. */
  async saveUnseenReminders(): Promise<void> {
    const known: Set<string> | undefined = this.#known;
    if (!known) return;
    const isUnseen = (task: TaskInfo): boolean => scheduleOf(task) !== undefined && !isPending(task) && !known.has(task.taskId);
    const findUnseen = async (): Promise<TaskInfo[]> => {
      const { tasks } = await this.#recent((): boolean => false);
      const oldest: number = tasks.findLastIndex((task: TaskInfo): boolean => known.has(task.taskId));
      return (oldest < 0 ? tasks : tasks.slice(0, oldest)).filter(isUnseen);
    };
    let unseen: TaskInfo[] = await findUnseen();
    for (let pauses: number = 0; pauses < maxPauses && unseen.some((task: TaskInfo): boolean => !task.completedAt); pauses++) {
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      unseen = await findUnseen();
    }
    for (const { taskId, completedAt } of unseen.toReversed()) {
      const call: CallRecord | undefined = await this.stored.find(this.chatId, taskId);
      const messages: CallMessage[] = call ? await this.stored.messagesOf(call) : [];
      const last: CallMetadata | undefined = messages.at(-1)?.metadata;
      if (last && !completedAt) last.status = "cancelled"; // by the edit
      this.#unseen.set(taskId, messages);
      this.#rescued.add(taskId);
    }
  }

  /** Returns the last calls, newest first, back to one that an earlier merge or the history has dealt with. */
  async #recent(isOld: (task: TaskInfo) => boolean): Promise<Recent> {
    let tasks: TaskInfo[] = [];
    for (const depth of depths) {
      tasks = await this.stored.tasks(this.chatId, depth);
      const last: TaskInfo | undefined = tasks[depth - 1];
      if (!last) return { tasks, isComplete: true };
      if (this.#dropped.size === 0 && (this.#known ? this.#known.has(last.taskId) : isOld(last))) break;
    }
    return { tasks, isComplete: false };
  }

  /** Omits the turns that another window has edited away, or has deleted with their conversation. The ids of calls ascend. */
  #withoutRemoved(shown: readonly UIMessage[], { tasks, isComplete }: Recent): UIMessage[] {
    const listed = new Set(tasks.map((task: TaskInfo): string => task.taskId));
    const oldest: string = isComplete ? "" : (tasks.at(-1)?.taskId ?? "");
    const isRemoved = (m: UIMessage | undefined): boolean => {
      const { callId = "" } = metadataOf(m);
      const isRescued: boolean = this.#rescued.has(callId) && tasks.length > 0;
      return this.page.wasStored(callId) && callId > oldest && !listed.has(callId) && !isRescued;
    };
    // A user message belongs to the answer after it, unless that is a reminder.
    return shown.filter((m: UIMessage, i: number): boolean => (m.role === "user" ? !isRemoved(shown[i + 1]) || metadataOf(shown[i + 1]).schedule !== undefined : !isRemoved(m)));
  }

  /** Omits the calls that precede the chat's messages, because a page may have loaded little history or none. */
  #inView(tasks: readonly TaskInfo[], isOld: (task: TaskInfo) => boolean): TaskInfo[] {
    const known: Set<string> | undefined = this.#known;
    const oldest: number = tasks.findLastIndex((task: TaskInfo): boolean => this.#dropped.has(task.taskId) || (known ? known.has(task.taskId) : isOld(task)));
    // The chat was empty, or an edit has removed all that it knew.
    if (oldest < 0 && known) return tasks.filter(({ createdAt }: TaskInfo): boolean => createdAt >= this.#beganAt);
    return tasks.slice(0, oldest + 1);
  }

  /** A call that the chat has shown or made, and lacks now, is one that she has edited away. */
  #isNew({ taskId }: TaskInfo): boolean {
    return this.#dropped.has(taskId) || !(this.#known?.has(taskId) || this.page.isOwn(taskId));
  }

  /** Adds the missing ones of some calls, which come newest first. */
  async #insert(tasks: readonly TaskInfo[], shown: readonly UIMessage[]): Promise<UIMessage[]> {
    // A last message of her own has failed, or she has stopped reading its call. It stays the last one, so that she can retry it.
    const unanswered: boolean = shown.at(-1)?.role === "user";
    const end: number = shown.length - (unanswered ? 1 : 0);
    const missing: { taskId: string; position: number; depth: number }[] = [];
    let position: number = end;
    for (const [depth, task] of tasks.entries()) {
      const start: number = startOf(shown, task);
      if (start >= 0) position = start;
      else if (this.#isNew(task)) missing.push({ taskId: task.taskId, position, depth });
    }
    const messages: UIMessage[] = [...shown];
    const calls: CallRecord[] = missing.length > 0 ? (await this.stored.page(this.chatId, (missing.at(-1)?.depth ?? 0) + 1)).calls : [];
    for (const { taskId, position } of missing) {
      const call: CallRecord | undefined = calls.find(({ task }: CallRecord): boolean => task.taskId === taskId);
      if (!call) throw new Error("the conversation has changed meanwhile");
      messages.splice(position, 0, ...(await this.stored.messagesOf(call)));
    }
    return messages;
  }
}
