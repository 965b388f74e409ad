import { textOf } from "../calls/content.js";
import type { AskOptions } from "../calls/create.js";
import type { CallRecord } from "../calls/history.js";
import type { StandardEvent } from "../calls/toolevents.js";
import { standardEventOf, toolApprovalOf } from "../calls/toolevents.js";
import { AetherError } from "../errors.js";
import type { TaskInfo } from "../gen/aether/v1/task_pb.js";
import type { PageCalls } from "./pagecalls.js";
import { isPending, scheduleOf } from "./parts.js";
import type { StoredChats } from "./stored.js";

/** The options with which a call replaces others. Without them, it joins the end of its conversation. */
export type Replacement = Pick<AskOptions, "replaces" | "lastSeen">;

/** What an edit of a message, or a regeneration of its answer, would do to that turn and the later ones. */
export interface EditPreview {
  /** One of them may have run a tool, which no edit undoes. By default the conversation then keeps them all. */
  hasRunTool: boolean;
  /** The edit would cancel one that is still open, such as a request that waits for an approval. */
  withdrawsRequest: boolean;
}

/** The code with which the transport, like the gateway, rejects an edit that would remove a turn unseen. */
export const changedCode: string = "ERR_CONVERSATION_CHANGED";

/** Reports whether a call may have run a tool. One that awaits its approval or was denied has not run. */
function mayHaveRunTool({ events = [], truncated }: CallRecord): boolean {
  const unasked = new Set<string>(); // the reported tool calls for which no approval has been requested
  let awaitsApproval: boolean = false;
  for (const e of events) {
    const event: StandardEvent | undefined = standardEventOf(e);
    // Some models repeat their ids, so a later approval must not cover an earlier tool call.
    if (event && event.type !== "usage" && unasked.has(event.id)) return true;
    if (event?.type === "tool-call") unasked.add(event.id);
    if (e.asked) {
      const id: string | undefined = toolApprovalOf(e.asked)?.id;
      awaitsApproval = id !== undefined;
      if (id !== undefined) unasked.delete(id);
    } else if (awaitsApproval && e.kind === "input" && textOf(e.mediaType, e.data) === "approve") {
      return true;
    }
  }
  return truncated || unasked.size > 0;
}

/** Decides whether an edited or regenerated message replaces its call and the later ones. */
export class Edit {
  /** That call and the later ones, newest first and without content. It is empty if the call has left the conversation. */
  #calls: CallRecord[] = [];

  constructor(private readonly chatId: string, private readonly callId: string, private readonly stored: StoredChats, private readonly page: PageCalls) {}

  /** The ids of the calls that the chat has dropped for this edit, or has yet to show. */
  get affected(): string[] {
    return this.#calls.map(({ task }: CallRecord): string => task.taskId);
  }

  /** Changes nothing. `replace` is the transport's option. */
  async preview(replace: boolean | undefined): Promise<EditPreview> {
    await this.#list();
    const hasRunTool: boolean = await this.#hasRunTool();
    const replaces: boolean = replace ?? (this.stored.checksEdits && !hasRunTool);
    return { hasRunTool, withdrawsRequest: replaces && this.#calls.some(({ task }: CallRecord): boolean => !task.completedAt && !isPending(task)) };
  }

  /** Replaces the calls, whatever they have done. */
  async replaceAlways(): Promise<Replacement> {
    await this.#list();
    return this.#replacement();
  }

  /** Replaces the calls unless one has run a tool, because an agent that forgot a paid refund would pay it again. */
  async replaceIfSafe(): Promise<Replacement> {
    await this.#list();
    if (!this.stored.checksEdits || (await this.#hasRunTool())) return {};
    const replacement: Replacement = this.#replacement();
    // An open call could start a tool, or get its approval, until the replacement arrives. But its end would start a reminder
    // that is queued behind it, and the replacement spares only a reminder that has not started.
    const open: CallRecord[] = this.#calls.filter(({ task }: CallRecord): boolean => !task.completedAt);
    if (open.length === 0 || open.some(({ task }: CallRecord): boolean => isPending(task))) return replacement;
    for (const call of open) await (await this.stored.attach(call)).cancel();
    return (await this.#hasRunTool()) ? {} : replacement;
  }

  async #list(): Promise<void> {
    this.#calls = await this.stored.since(this.chatId, this.callId, { omitContent: true });
  }

  async #hasRunTool(): Promise<boolean> {
    return this.#calls.length > 0 && (await this.stored.since(this.chatId, this.callId)).some(mayHaveRunTool);
  }

  /** The gateway checks only what follows `lastSeen`. A turn of another window can also lie between two that the page has shown. */
  #replacement(): Replacement {
    const isSeen = ({ taskId }: TaskInfo): boolean => taskId === this.callId || this.page.isSeen(taskId);
    const tasks: TaskInfo[] = this.#calls.map(({ task }: CallRecord): TaskInfo => task);
    const last: TaskInfo | undefined = tasks.find(isSeen);
    if (!last || tasks.some((task: TaskInfo): boolean => !isSeen(task) && scheduleOf(task) === undefined)) {
      throw new AetherError(changedCode, "the conversation has changed in another window, so nothing was sent; read its latest messages, and try again");
    }
    return { replaces: this.callId, lastSeen: last.taskId };
  }
}
