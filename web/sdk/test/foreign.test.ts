import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { AetherBrowser } from "../src/gen/aether/v1/browser_pb.js";
import type { Receipt, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench, proxyError } from "./gateway.js";

/** What the transport makes of a proxy's response. */
async function errorOf(status: number, body: string): Promise<ConnectError> {
  const transport = createGrpcWebTransport({ baseUrl: "http://gateway.test", fetch: async (): Promise<Response> => new Response(body, { status }) });
  try {
    await createClient(AetherBrowser, transport).subscribe({})[Symbol.asyncIterator]().next();
  } catch (e) {
    const { rawMessage, code } = ConnectError.from(e);
    return proxyError(rawMessage, code);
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
  const refuse = (error: ConnectError): void => {
    b.gateway.refuse = (): never => {
      throw error;
    };
  };
  refuse(proxyError("no", Code.Unimplemented));
  b.gateway.stream.end(await errorOf(200, "\0\0\0\0\x09cut"));
  await b.clock.advance(70_000);
  refuse(new ConnectError("no", Code.AlreadyExists));
  await b.clock.advance(10_000);
  b.gateway.refuse = undefined;
  await b.clock.advance(10_000);
  assert.equal(s.state, "connected");
  await s.close();
});

test("a status without the gateway's mark does not end the session", async () => {
  const b: Bench = bench();
  const s: Session = await b.connect();
  b.gateway.stream.end(proxyError("denied", Code.PermissionDenied));
  await b.clock.advance(10_000);
  assert.equal(s.state, "connected");
  await s.close();
});
