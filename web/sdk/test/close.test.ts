import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import type { Message } from "../src/index.js";
import { settled } from "./clock.js";
import { bench } from "./gateway.js";

for (const outcome of ["redelivers", "has lost the message", "returned long ago", "stays down"]) {
  test(`close with an unsent ack, if the gateway ${outcome}`, async () => {
    const b = bench();
    const errors: unknown[] = [];
    const messages: Message[] = [];
    const session = await b.connect({ ack: "manual", onListenerError: (error) => void errors.push(error) });
    session.on("message", (message) => void messages.push(message));
    b.gateway.stream.message("m1");
    await settled();
    b.gateway.refuse = (): void => {
      if (outcome === "stays down") throw new ConnectError("down", Code.Unavailable);
    };
    b.gateway.stream.cut();
    await settled();
    messages[0]?.ack();
    if (outcome === "returned long ago") await b.clock.advance(5000);
    const closing = session.close();
    await b.clock.advance(1000);
    if (outcome === "redelivers") b.gateway.stream.message("m1", { redelivered: true });
    await b.clock.advance(4000);
    await closing;
    assert.equal(b.gateway.stream.acks.upTo, outcome === "redelivers" ? 1n : 0n);
    assert.match(errors.join(), outcome === "redelivers" ? /^$/ : /unsent acks/);
  });
}
