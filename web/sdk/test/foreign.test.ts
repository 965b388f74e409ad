import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { AetherBrowser } from "../src/gen/aether/v1/browser_pb.js";
import type { Receipt, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

// By default the fake gateway marks no errors, like those of the first two releases.

/** What the transport makes of a proxy's response. */
async function errorOf(status: number, body: string): Promise<ConnectError> {
  const transport = createGrpcWebTransport({ baseUrl: "http://gateway.test", fetch: async (): Promise<Response> => new Response(body, { status }) });
  try {
    await createClient(AetherBrowser, transport).subscribe({})[Symbol.asyncIterator]().next();
  } catch (e) {
    const { rawMessage, code } = ConnectError.from(e);
    return new ConnectError(rawMessage, code);
  }
  return assert.fail("the transport accepted it");
}

for (const status of [200, 400, 401, 403, 404]) {
  test(`a proxy's page with status ${status} ends neither the session nor a send`, async () => {
    const b: Bench = bench();
    const s: Session = await b.connect();
    const error: ConnectError = await errorOf(status, "<html>We will be back soon.</html>");
    b.gateway.refuse = b.gateway.intercept = (): never => {
      throw error;
    };
    const sent: Promise<Receipt> = s.send("ag::a::b::c", "x");
    await b.clock.advance(1000);
    b.gateway.stream.cut();
    await b.clock.advance(10_000);
    assert.equal(s.state, "reconnecting");
    b.gateway.refuse = b.gateway.intercept = undefined;
    await b.clock.advance(10_000);
    await sent;
    assert.equal(b.gateway.stored.length, 1);
    await s.close();
  });
}

test("a stream that is cut inside a frame is resumed, and a long outage leaves time for the identity", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  const refuse = (code: Code): void => {
    b.gateway.refuse = (): never => {
      throw new ConnectError("no", code);
    };
  };
  refuse(Code.Unimplemented);
  const { code, rawMessage } = await errorOf(200, "\0\0\0\0\x09cut");
  b.gateway.stream.fail(code, rawMessage);
  await b.clock.advance(70_000);
  refuse(Code.AlreadyExists);
  await b.clock.advance(10_000);
  b.gateway.refuse = undefined;
  await b.clock.advance(10_000);
  assert.equal(s.state, "connected");
  await s.close();
});

test("a status without the mark of a gateway that marks its errors does not end the session", async () => {
  const b: Bench = bench();
  b.gateway.ack = { ...b.gateway.ack, marksErrors: true };
  const s: Session = await b.connect();
  b.gateway.stream.fail(Code.PermissionDenied, "denied");
  await b.clock.advance(10_000);
  assert.equal(s.state, "connected");
  await s.close();
});
