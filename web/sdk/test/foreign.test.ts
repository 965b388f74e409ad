import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import { WebResponse } from "../src/connection/webresponse.js";
import { DownstreamMessageSchema } from "../src/gen/aether/v1/gateway_pb.js";
import type { Receipt, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench, proxyError } from "./gateway.js";

/** What the transport makes of a proxy's response. */
function errorOf(status: number, body: string): ConnectError {
  const response: WebResponse<typeof DownstreamMessageSchema> = new WebResponse(DownstreamMessageSchema, (): void => undefined);
  try {
    response.begin(status, (): Headers => new Headers());
    Array.from(response.read(new TextEncoder().encode(body)));
    response.end();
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
    const error: ConnectError = errorOf(status, "<html>We will be back soon.</html>");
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
  b.gateway.stream.end(errorOf(200, "\0\0\0\0\x09cut"));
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
