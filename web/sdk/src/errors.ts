import { BinaryReader } from "@bufbuild/protobuf/wire";
import { Code, ConnectError } from "@connectrpc/connect";
import type { ErrorResponse } from "./gen/aether/v1/connection_pb.js";

/** The client-side error codes. The gateway's codes begin with `ERR_` and are listed in docs/reference/errors.md. */
export type ClientCode =
  /** The connection broke or could not be made. */
  | "CLIENT_CONNECTION"
  /** The session was closed by this program. */
  | "CLIENT_CLOSED"
  /** An operator, or a later session that resumed this one, ended the session permanently. */
  | "CLIENT_DISCONNECTED"
  /** Another session holds the identity. */
  | "CLIENT_DUPLICATE_IDENTITY"
  /** The token provider failed; its error is the cause. */
  | "CLIENT_TOKEN_PROVIDER"
  /** The call timed out before the message was handed to the gateway. */
  | "CLIENT_NOT_SENT"
  /** The call timed out before the gateway responded; retry with the same message id. */
  | "CLIENT_UNKNOWN_OUTCOME"
  /**
   * The program has aborted the operation's `signal`, whose reason is the cause. `details.outcome` is "not_sent", or
   * "unknown" if the gateway may still apply the operation. A signal of `AbortSignal.timeout` counts as a timeout instead.
   */
  | "CLIENT_ABORTED"
  /** A request got no reply; the request itself may have been processed. */
  | "CLIENT_NO_REPLY"
  /** A call to an agent failed; the message is the reason. */
  | "CLIENT_CALL_FAILED"
  /** A call to an agent was cancelled. */
  | "CLIENT_CALL_CANCELLED"
  /** A call to an agent waits for a reply; the message is the question. */
  | "CLIENT_NEEDS_INPUT"
  /** A step of a resumable handler failed; `details` has `step`, `reason` and `type`. */
  | "CLIENT_STEP_FAILED"
  /** The time of `call.timeout`, or of a try of a step, has passed. */
  | "CLIENT_TIMEOUT"
  /** A resumable handler differs from its earlier runs, and cannot safely continue. */
  | "CLIENT_DIVERGED"
  /** A question of `call.ask` got no reply within its timeout. */
  | "CLIENT_QUESTION_EXPIRED"
  /** The reason of a handler's signal when the worker has released the call, which continues in a new run. */
  | "CLIENT_RELEASED"
  /** Too many calls or sends are in flight. */
  | "CLIENT_TOO_MANY_PENDING"
  /** Too many tabs of this browser are connected to this origin over HTTP/1.1. */
  | "CLIENT_TOO_MANY_TABS";

/** The error type of this package. */
export class AetherError extends Error {
  override readonly name = "AetherError";
  /** A machine-readable code: the gateway's `ERR_…`, or a {@link ClientCode}. */
  readonly code: string;
  /** The same call may succeed later. Retry a send with the same message id. */
  readonly retryable: boolean;
  /** The delay before a retry, in milliseconds; 0 if the gateway gave none. */
  readonly retryAfterMs: number;
  /** The session cannot continue. */
  readonly terminal: boolean;
  /** For example `limit`, `size`, `topic`. */
  readonly details: Readonly<Record<string, string>>;
  /** The message id of a failed send; use it for a retry. */
  readonly messageId: string;

  constructor(code: string, message: string, more: AetherErrorInit = {}) {
    super(message, more.cause === undefined ? undefined : { cause: more.cause });
    this.code = code;
    this.retryable = more.retryable ?? false;
    this.retryAfterMs = more.retryAfterMs ?? 0;
    this.terminal = more.terminal ?? false;
    this.details = more.details ?? {};
    this.messageId = more.messageId ?? "";
  }

  /** Returns the same error with a message id. */
  of(messageId: string): AetherError {
    return new AetherError(this.code, this.message, { ...this, cause: this.cause, messageId });
  }
}

/** The optional fields of an {@link AetherError}. */
export interface AetherErrorInit {
  retryable?: boolean;
  retryAfterMs?: number;
  terminal?: boolean;
  details?: Readonly<Record<string, string>>;
  messageId?: string;
  cause?: unknown;
}

/** Returns the error of an operation that the program has aborted, and undefined for a signal that is live or has timed out. */
export function abortError(signal: AbortSignal | undefined, outcome: "not_sent" | "unknown"): AetherError | undefined {
  if (!signal?.aborted || (is(signal.reason, DOMException) && signal.reason.name === "TimeoutError")) return undefined;
  return new AetherError("CLIENT_ABORTED", "aborted by the caller", { cause: signal.reason, details: { outcome } });
}

/** Returns the error of an operation whose signal had aborted before it began. */
export function abortedEarly(signal: AbortSignal): AetherError {
  return abortError(signal, "not_sent") ?? new AetherError("CLIENT_NOT_SENT", "the signal timed out before it was sent");
}

/** An error frame of the gateway. */
export function refusal(e: ErrorResponse): AetherError {
  return new AetherError(e.code, e.message, {
    retryable: e.retryable,
    retryAfterMs: clampMs(e.retryAfterMs),
    details: { ...e.details },
  });
}

/** What is to be thought of a stream or call to a gateway that failed. */
export function statusError(reason: unknown, url = ""): AetherError {
  if (reason instanceof AetherError) return reason;
  const e = ConnectError.from(reason);
  const text = e.rawMessage;
  const more = { cause: reason, retryAfterMs: retryInfo(e) };
  switch (e.code) {
    case Code.Unauthenticated:
      return new AetherError("ERR_UNAUTHENTICATED", text, { ...more, terminal: true });
    case Code.PermissionDenied:
      return new AetherError("ERR_PERMISSION_DENIED", text, { ...more, terminal: true });
    case Code.InvalidArgument:
    case Code.FailedPrecondition:
      return new AetherError("ERR_INVALID_ARGUMENT", text, { ...more, terminal: true });
    case Code.Unimplemented:
      return new AetherError("CLIENT_CONNECTION", `the server at this URL is not a gRPC-Web gateway: ${text}`, { ...more, terminal: true });
    case Code.AlreadyExists:
      return new AetherError("CLIENT_DUPLICATE_IDENTITY", text, { ...more, retryable: true });
    case Code.Aborted:
      return new AetherError("CLIENT_DISCONNECTED", text, { ...more, terminal: true });
    case Code.NotFound:
      return new AetherError("ERR_NOT_FOUND", text, more);
    case Code.ResourceExhausted:
      return new AetherError("ERR_RATE_LIMITED", text, { ...more, retryable: true });
    case Code.Unavailable:
      return new AetherError("CLIENT_CONNECTION", text, { ...more, retryable: true });
    default:
      return new AetherError("CLIENT_CONNECTION", `the connection failed: ${text}${hint(text, url)}`, { ...more, retryable: true });
  }
}

// All that a browser says when nobody listens, and when a page of another origin is turned away.
function hint(text: string, url: string): string {
  const origin = globalThis.location?.origin;
  if (!/fetch|NetworkError|Load failed/i.test(text)) return "";
  return origin && url !== "" && new URL(url).origin !== origin ? ` (is the gateway running, and is ${origin} in its http.cors.origins?)` : " (is the gateway running, and does the URL have its HTTP port, not its gRPC port?)";
}

/** The delay of a google.rpc.RetryInfo in the status, in milliseconds. */
function retryInfo(e: ConnectError): number {
  for (const detail of e.details) {
    if (!("type" in detail) || detail.type !== "google.rpc.RetryInfo") continue;
    try {
      return durationMs(field(detail.value, 1));
    } catch {
      return 0; // a hint that cannot be read is none
    }
  }
  return 0;
}

/** The last length-delimited field of that number. */
function field(bytes: Uint8Array, number: number): Uint8Array {
  const r = new BinaryReader(bytes);
  let found: Uint8Array = new Uint8Array();
  while (r.pos < r.len) {
    const [no, wire] = r.tag();
    if (no === number && wire === 2) found = r.bytes();
    else r.skip(wire, no);
  }
  return found;
}

/** A google.protobuf.Duration. */
function durationMs(bytes: Uint8Array): number {
  const r = new BinaryReader(bytes);
  let ms = 0;
  while (r.pos < r.len) {
    const [no, wire] = r.tag();
    if (no === 1 && wire === 0) ms += Number(r.int64()) * 1000;
    else if (no === 2 && wire === 0) ms += r.int32() / 1e6;
    else r.skip(wire, no);
  }
  return clampMs(ms);
}

/** A delay that somebody else gave: at least 0, at most an hour, never NaN. */
export function clampMs(ms: number | bigint): number {
  const n = Number(ms);
  return n > 0 ? Math.min(n, 3_600_000) : 0;
}

/** An error as the session's own kind, whatever was thrown. */
export function messageOf(reason: unknown): string {
  try {
    return String(reason instanceof Error ? reason.message : reason);
  } catch {
    return "the thrown value has no text";
  }
}

/** Like instanceof, which throws for a revoked proxy. */
export function is<T>(value: unknown, type: new (...args: never[]) => T): value is T {
  try {
    return value instanceof type;
  } catch {
    return false;
  }
}

/** The reason of a failure, as the gateway stores it. */
export function reasonOf(e: unknown): string {
  return is(e, AetherError) ? `${e.code}: ${e.message}` : messageOf(e);
}
