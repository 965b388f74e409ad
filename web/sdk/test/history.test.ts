// Which changes of the store's history count. test/conformance shows a real restore.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Message, Session } from "../src/index.js";
import { settled } from "./clock.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

test("only another history repeats a finished message", async (): Promise<void> => {
  const b: Bench = bench();
  const session: Session = await b.connect();
  let runs: number = 0;
  session.on("message", (): void => void runs++);
  const totals: number[] = [];
  for (const historyId of ["", "a", "a", "", "a", "", "b", "b", "a"]) {
    b.gateway.ack = { ...b.gateway.ack, historyId };
    b.gateway.stream.cut();
    await b.clock.advance(20_000);
    b.gateway.stream.message("m");
    await b.clock.advance(100);
    totals.push(runs);
  }
  assert.deepEqual(totals, [1, 1, 1, 1, 1, 1, 2, 2, 3]);
  await session.close();
});

test("a close awaits no unsent ack of an earlier history", async (): Promise<void> => {
  const b: Bench = bench();
  const errors: unknown[] = [];
  const messages: Message[] = [];
  b.gateway.ack = { ...b.gateway.ack, historyId: "a" };
  const session: Session = await b.connect({ ack: "manual", onListenerError: (error: unknown): void => void errors.push(error) });
  session.on("message", (message: Message): void => void messages.push(message));
  b.gateway.stream.message("sent after the backup");
  await settled();
  b.gateway.ack = { ...b.gateway.ack, historyId: "b" };
  b.gateway.stream.cut();
  await settled();
  (messages[0] ?? assert.fail("no message has arrived")).ack();
  const closing: Promise<void> = session.close();
  await b.clock.advance(5000);
  await closing;
  assert.deepEqual(errors, []);
});
