import { checkKey, warnIfEmpty } from "../base/emptyoptions.js";
import { currentTrace } from "../base/trace.js";
import type { CallOptions } from "../calls.js";
import { rejection } from "../connection/responses.js";
import { CallParent_Link as Link, TaskAssignmentMode, TaskPriority, WhenBusy as WireWhenBusy } from "../gen/aether/v1/task_pb.js";
import { randomId } from "../ids.js";
import { invalid, milliseconds } from "../options.js";
import type { Content } from "./content.js";
import type { Feeds } from "./feeds.js";
import type { FilesOptions, WireContent } from "./files.js";
import { Files } from "./files.js";
import type { Rpc, RpcOptions } from "./rpc.js";

/** What happens to a call while an earlier call of its conversation to the same target is queued or running. */
export type WhenBusy =
  /** It waits for the earlier calls. */
  | "queue"
  /** It waits for the earlier calls, and the later calls wait for it even while it sleeps, asks or is held. */
  | "exclusive"
  /** The earlier calls are cancelled. */
  | "interrupt"
  /** It is rejected with ERR_CONVERSATION_BUSY. */
  | "reject"
  /** It runs beside them. */
  | "parallel";

/** Orders queued calls. A user's priority orders only that user's calls. */
export type Priority = "xlow" | "low" | "normal" | "high" | "preempt";

/** The option of a service that acts for the people behind it. */
export interface EndUserOptions extends CallOptions {
  /** Separates that person's conversations, keys and questions from those of others. It gives no rights. Only for services. */
  endUser?: string;
}

/** The options of a call to an agent. */
export interface AskOptions extends EndUserOptions, FilesOptions {
  /** Adds the call to this conversation, whose history the handler can read. */
  contextId?: string;
  /** An idempotency key. A repeated call returns the first call's answer; a different one is ERR_KEY_REUSED. */
  key?: string;
  /** The maximum number of attempts, 1 to 100. The default is that of the agent, usually 1. */
  attempts?: number;
  metadata?: Readonly<Record<string, string>>;
  /** Fails the call after this time, whether it is queued, running or waiting. */
  deadlineMs?: number;
  /** Overrides the target's default, but cannot loosen it to "parallel". */
  whenBusy?: WhenBusy;
  /** The id of a call of the same conversation. That call and all later ones are cancelled, and leave the conversation. */
  replaces?: string;
  /** With `replaces`: the last call that the user has seen. If the conversation has a later one that is no reminder, the error is ERR_CONVERSATION_CHANGED. */
  lastSeen?: string;
  priority?: Priority;
  /** Yields text before it is stored, with `seq` 0. If it is never stored, a "reset" and the stored output follow. */
  live?: boolean;
  /** The W3C trace context. A call that a handler makes inherits that of its parent. */
  traceparent?: string;
}

/** The turn whose handler makes a call. */
export interface Parent {
  taskId: string;
  turn: bigint;
  link: Link;
  /** Counts the earlier children with the same content. */
  ordinal?: number;
  afterEnd?: boolean;
}

const whenBusy: Record<WhenBusy, WireWhenBusy> = { queue: WireWhenBusy.QUEUE, exclusive: WireWhenBusy.EXCLUSIVE, interrupt: WireWhenBusy.INTERRUPT, reject: WireWhenBusy.REJECT, parallel: WireWhenBusy.PARALLEL };
const priorities: Record<Priority, TaskPriority> = { xlow: TaskPriority.XLOW, low: TaskPriority.LOW, normal: TaskPriority.NORMAL, high: TaskPriority.HIGH, preempt: TaskPriority.PREEMPT };

/** Returns the wire value of an option, or 0 if it is not set. */
function lookUp<K extends string, V>(option: string, table: Record<K, V>, name: K | undefined): V | 0 {
  if (name === undefined) return 0;
  if (!Object.hasOwn(table, name)) throw invalid(`${option} is ${String(name)}, not one of ${Object.keys(table).join(", ")}`);
  return table[name];
}

/** Validates the option `whenBusy`. */
export function wireWhenBusy(name: WhenBusy | undefined): WireWhenBusy {
  return lookUp("whenBusy", whenBusy, name);
}

/**
 * Validates the option `endUser`. An empty one is an error, because all such visitors would share the service's own calls.
 * For the same reason, a service's `endUser: visitor?.id` must not pass for an omitted option.
 */
export function endUserOf({ isService }: Rpc, o: EndUserOptions): string {
  const given: boolean = o.endUser !== undefined || (isService && "endUser" in o);
  if (given && (typeof o.endUser !== "string" || o.endUser === "")) throw invalid("endUser must be a string that is not empty; omit the option to act as the service itself");
  return o.endUser ?? "";
}

/** The ids of a stored call and of the subscription that began with it. */
interface Created {
  id: string;
  early: string;
}

/** Stores a call. */
export async function createCall(rpc: Rpc, feeds: Feeds, to: string, content: Content, o: AskOptions & Pick<RpcOptions, "patient">, parent?: Parent): Promise<Created> {
  const [prefix, workspace = "", implementation = "", ...rest] = to.split("::");
  const pool: boolean = prefix === "tb" && implementation !== "" && rest.length === 0;
  if (!pool && !((prefix === "ag" || prefix === "tu") && rest.length === 1)) {
    throw invalid("a call goes to an address such as ag::workspace::implementation::specifier or tb::workspace::implementation");
  }
  if (o.attempts !== undefined && !(Number.isInteger(o.attempts) && o.attempts >= 1 && o.attempts <= 100)) throw invalid("attempts must be 1 to 100");
  checkKey("a call", o.key);
  warnIfEmpty(rpc, "a call", "contextId", o.contextId);
  const child: boolean = parent !== undefined && parent.link !== Link.UNSPECIFIED;
  const extras = {
    deadlineMs: o.deadlineMs === undefined ? 0n : milliseconds("deadlineMs", o.deadlineMs),
    whenBusy: wireWhenBusy(o.whenBusy),
    replaces: o.replaces ?? "",
    lastSeen: o.lastSeen ?? "",
    endUser: endUserOf(rpc, o),
    traceparent: o.traceparent ?? "",
  };
  const value = {
    workspace,
    ...(pool ? { assignmentMode: TaskAssignmentMode.POOL, targetImplementation: implementation } : { assignmentMode: TaskAssignmentMode.TARGETED, targetAgentId: to }),
    ...(o.attempts !== undefined && { retryPolicy: { maxAttempts: o.attempts } }),
    contextId: o.contextId ?? "",
    priority: lookUp("priority", priorities, o.priority),
    idempotencyKey: o.key || (child ? "" : randomId()), // the ordinal identifies a child
    metadata: { ...o.metadata },
    traceparent: currentTrace(),
  };
  const destination = { ...o, workspace, taskId: parent && child ? parent.taskId : "" };
  return new Files(rpc, extras.endUser).attach(content, destination, async (wire: WireContent): Promise<Created> => {
    const call = { mediaType: wire.mediaType, files: wire.files, ...extras, ...(parent && { parent }) };
    const [answer, early] = await feeds.create({ case: "createTask", value: { ...value, payload: wire.data, call } }, Boolean(o.live), o);
    if (!answer.success) throw rejection(`${answer.errorCode}: ${answer.errorMessage}`);
    return { id: answer.taskId, early };
  });
}
