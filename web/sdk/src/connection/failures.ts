// Finds the failures that the gateway reports in its frames.
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";

/** The error code in a typed answer, or "". */
export function failureCode({ payload }: DownstreamMessage): string {
  if (payload.case === "createTask") return payload.value.errorCode;
  if (payload.case !== "taskOp" && payload.case !== "taskQuery" && payload.case !== "checkpoint") return "";
  return /^ERR_\w+/.exec(payload.value.error)?.[0] ?? "";
}

/** Whether a frame says that the gateway, its store or its log is unavailable. */
export function reportsOutage(frame: DownstreamMessage): boolean {
  const { payload } = frame;
  const code: string = payload.case === "error" ? (payload.value.details["code"] ?? payload.value.code) : failureCode(frame);
  return code === "ERR_UNAVAILABLE" || code === "ERR_PUBLISH_FAILED";
}
