import type { DeadLetterNotice, HistoryGap } from "./gen/aether/v1/messaging_pb.js";
import { HistoryGap_Reason } from "./gen/aether/v1/messaging_pb.js";
import type { ProgressUpdate } from "./gen/aether/v1/progress_pb.js";
import { ProgressKind } from "./gen/aether/v1/progress_pb.js";
import type { Signal } from "./gen/aether/v1/connection_pb.js";
import { Signal_SignalType } from "./gen/aether/v1/connection_pb.js";
import { clampMs } from "./errors.js";

/** A progress report. */
export interface Progress {
  /** The reporter's address, verified by the gateway. */
  source: string;
  /** "" for progress that belongs to no task. */
  taskId: string;
  state: string;
  /** 0 to 1. */
  completion: number;
  summary: string;
  step: { name: string; detail: string; sequence: number; total: number; type: string } | undefined;
  kind: "" | "chat" | "app" | "task";
  metadata: Readonly<Record<string, string>>;
  workspace: string;
  timestamp: Date;
}

/** Messages were lost before the next one of this address. */
export interface Gap {
  topic: string;
  /**
   * The cause: retention removed them, the receiver lagged, the log was recreated, or part of the log is damaged.
   * "reconnected" means that broadcasts that the session may have missed cannot be recovered.
   */
  reason: "" | "retention" | "lagged" | "recreated" | "damaged" | "reconnected";
  /** The number of lost messages, if known. */
  dropped: number;
  firstMissing: bigint | undefined;
  firstAvailable: bigint | undefined;
}

/** The gateway's instruction for the connection. The SDK follows it automatically. */
export interface SignalNotice {
  /**
   * "graceful": the gateway is closing the connection, and the SDK reconnects. "force": the session has ended
   * permanently.
   */
  type: "graceful" | "force";
  /** A machine-readable reason, for example KICKED, REVOKED, SUPERSEDED. */
  code: string;
  reason: string;
  reconnectAfterMs: number;
}

/** The gateway dead-lettered a message of this sender. Only a connected sender gets the notice. */
export interface DeadLetter {
  messageId: string;
  /** The address that the message was sent to. */
  topic: string;
  /** "rejected", "unfinished" or "crashed". */
  reason: string;
  attempts: number;
  /** The reason of the last nack. */
  lastError: string;
  /** The consumer that failed last. */
  failedBy: string;
}

const progressKinds: Record<ProgressKind, Progress["kind"]> = {
  [ProgressKind.UNSPECIFIED]: "",
  [ProgressKind.CHAT]: "chat",
  [ProgressKind.APP]: "app",
  [ProgressKind.TASK]: "task",
};

const gapReasons: Record<HistoryGap_Reason, Gap["reason"]> = {
  [HistoryGap_Reason.UNSPECIFIED]: "",
  [HistoryGap_Reason.RETENTION]: "retention",
  [HistoryGap_Reason.LAGGED]: "lagged",
  [HistoryGap_Reason.RECREATED]: "recreated",
  [HistoryGap_Reason.DAMAGED]: "damaged",
  [HistoryGap_Reason.RECONNECTED]: "reconnected",
};

export function progressOf(p: ProgressUpdate): Progress {
  return {
    source: p.source,
    taskId: p.taskId,
    state: p.state,
    completion: p.completion,
    summary: p.summary,
    step: p.step && {
      name: p.step.name,
      detail: p.step.detail,
      sequence: p.step.sequence,
      total: p.step.totalSteps,
      type: p.step.stepType,
    },
    kind: progressKinds[p.kind] ?? "",
    metadata: p.metadata,
    workspace: p.workspace,
    timestamp: new Date(Number(p.timestampMs)),
  };
}

export function gapOf(g: HistoryGap): Gap {
  return {
    topic: g.topic,
    reason: gapReasons[g.reason] ?? "",
    dropped: Number(g.dropped),
    firstMissing: g.firstMissing,
    firstAvailable: g.firstAvailable,
  };
}

export function deadLetterOf(d: DeadLetterNotice): DeadLetter {
  return { messageId: d.messageId, topic: d.topic, reason: d.reason, attempts: d.attempts, lastError: d.error, failedBy: d.failedBy };
}

export function signalOf(s: Signal): SignalNotice {
  return {
    type: s.type === Signal_SignalType.GRACEFUL_DISCONNECT ? "graceful" : "force",
    code: s.code,
    reason: s.reason,
    reconnectAfterMs: clampMs(s.reconnectAfterMs),
  };
}
