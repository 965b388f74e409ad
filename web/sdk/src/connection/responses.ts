import type { CallOptions } from "../calls.js";
import { AetherError } from "../errors.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import type { Frame } from "../uplink.js";

type Payload = DownstreamMessage["payload"];

/** The kinds of frames that the gateway sends. */
export type ResponseKind = Payload["case"];
/** The content of a frame of one kind. */
export type ResponseOf<K extends ResponseKind> = Extract<Payload, { case: K }>["value"];
/** Executes a frame with the retries of `Session.call`. */
export type Execute = (frame: Frame, options: CallOptions) => Promise<DownstreamMessage[]>;

const transientCodes: readonly string[] = ["ERR_UNAVAILABLE", "ERR_RATE_LIMITED", "ERR_WORKSPACE_RATE_LIMITED"];

/** Finds the typed response among the replies to a frame. */
export function responseOf<K extends ResponseKind>(replies: DownstreamMessage[], kind: K): ResponseOf<K> {
  const found: DownstreamMessage | undefined = replies.find((r: DownstreamMessage): boolean => r.payload.case === kind);
  if (!found) throw new AetherError("ERR_INTERNAL", "the gateway returned no response");
  return found.payload.value as ResponseOf<K>;
}

/** The error of a typed response, whose text begins with its code. It has the detail `rejected`. */
export function rejection(error: string): AetherError {
  const [, code = "ERR_INTERNAL", text = error] = /^(ERR_\w+): (.*)$/s.exec(error) ?? [];
  return new AetherError(code, text, { retryable: transientCodes.includes(code), details: { rejected: "true" } });
}

/** The reason of a handler's signal when the gateway has ended its turn. */
export function turnEnded(): AetherError {
  return new AetherError("ERR_TURN_ENDED", "the call was cancelled, or this worker no longer holds it");
}

/** Whether an error says that this worker no longer owns the turn. */
export function lostTurn(e: unknown): boolean {
  return e instanceof AetherError && (e.code === "ERR_TURN_ENDED" || e.code === "ERR_NOT_FOUND");
}
