// Tells a refused request and an outage from the other failures of a model request.
import * as ai from "ai";
import { clampMs } from "../errors.js";
import { causesOf } from "../messages/retry.js";

/** What the errors of the AI SDK and the error events of a stream have in common. */
interface ModelError {
  name?: string;
  statusCode?: number;
  isRetryable?: boolean;
  responseHeaders?: Record<string, string>;
}

function chainOf(error: unknown): ModelError[] {
  return causesOf(ai.RetryError.isInstance(error) ? error.lastError : error).map(Object);
}

export function statusOf(error: unknown): number {
  return chainOf(error).find(({ statusCode }) => statusCode)?.statusCode ?? 0;
}

/** Whether the provider is likely to reject the same request again. */
export function isRefusal(error: unknown): boolean {
  return [400, 413, 415, 422].includes(statusOf(error));
}

export function isOutage(error: unknown): boolean {
  return chainOf(error).some(({ name, isRetryable }) => isRetryable || name === "TimeoutError");
}

/** Returns the delay that the provider has asked for, up to an hour, or 0. */
export function retryAfterOf(error: unknown): number {
  const headers: Record<string, string> = chainOf(error).find(({ responseHeaders }) => responseHeaders)?.responseHeaders ?? {};
  const value: string = headers["retry-after"] ?? "";
  const delayMs: number = Number.isNaN(Number(value)) ? Date.parse(value) - Date.now() : Number(value) * 1000;
  return clampMs(Number(headers["retry-after-ms"]) || delayMs);
}
