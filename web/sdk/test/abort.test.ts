import assert from "node:assert/strict";
import { test } from "node:test";
import type { Session } from "../src/index.js";
import { bench } from "./gateway.js";

const to: string = "ag::demo::agent::1";

/** Each operation, with the code of its timeout. */
const operations: [string, (session: Session, signal: AbortSignal) => Promise<unknown>, string][] = [
  ["send", (session, signal) => session.send(to, "x", { signal }), "CLIENT_UNKNOWN_OUTCOME"],
  ["request", (session, signal) => session.request(to, "x", { signal }), "CLIENT_NO_REPLY"],
  ["call", (session, signal) => session.call(to, "x", { signal }), "CLIENT_UNKNOWN_OUTCOME"],
  ["query", (session, signal) => session.conversation("chat", { signal }), "CLIENT_UNKNOWN_OUTCOME"],
];

for (const [name, begin, timeoutCode] of operations) {
  /** Aborts the operation while the gateway owes its response. */
  async function abortInFlight(reason: unknown, expected: object): Promise<void> {
    const { clock, gateway, connect } = bench();
    const session: Session = await connect();
    gateway.intercept = () => new Promise(() => undefined);
    const page: AbortController = new AbortController();
    const failed: Promise<void> = assert.rejects(begin(session, page.signal), expected);
    await clock.advance(100);
    page.abort(reason);
    await failed;
  }

  test(`an aborted ${name} is not retryable, and says whether it was sent`, async () => {
    const cause: Error = new Error("she has left the page");
    const abort = { code: "CLIENT_ABORTED", retryable: false, cause };
    await abortInFlight(cause, { ...abort, details: { outcome: "unknown" } });
    await assert.rejects(begin(await bench().connect(), AbortSignal.abort(cause)), { ...abort, details: { outcome: "not_sent" } });
  });

  test(`a ${name} whose signal times out is retryable`, () => abortInFlight(new DOMException("too slow", "TimeoutError"), { code: timeoutCode, retryable: true }));
}
