import assert from "node:assert/strict";
import { test } from "node:test";
import { create, toBinary } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { encodeEnvelope } from "@connectrpc/connect/protocol";
import { sleep } from "../src/clock.js";
import { extensions, recoveryExtension } from "../src/connection/extensions.js";
import { BrowserReplySchema } from "../src/gen/aether/v1/browser_pb.js";
import { DownstreamMessageSchema } from "../src/gen/aether/v1/gateway_pb.js";
import { connectIn } from "../src/session.js";
import { bench } from "./gateway.js";

const to = "ag::demo::agent::1";

test("a send that has given up leaves the queue", async () => {
  const { clock, gateway, connect } = bench();
  const session = await connect();
  gateway.intercept = ({ frame }) => (frame?.payload.case === "send" && frame.payload.value.messageId === "large" ? new Promise(() => undefined) : undefined);
  const large = assert.rejects(session.send(to, "x".repeat(700_000), { messageId: "large", timeoutMs: 5000 }), { code: "CLIENT_UNKNOWN_OUTCOME" });
  void session.send(to, "x", { messageId: "small" });
  await clock.advance(5000);
  await large;
  assert.deepEqual(gateway.stored.map((send) => send.messageId), ["small"]);
});

test("uploads that are too slow together take turns", async () => {
  const { clock, gateway, connect } = bench();
  const session = await connect();
  let uploads = 0;
  gateway.intercept = async () => {
    uploads++;
    await sleep(clock, 100);
    const shared = uploads > 1;
    await sleep(clock, 100);
    uploads--;
    if (shared) throw new ConnectError("HTTP 408", Code.Unknown);
  };
  for (let i = 0; i < 4; i++) void session.send(to, "x".repeat(100_000));
  await clock.advance(5000);
  assert.equal(gateway.stored.length, 4);
});

test("a large reply may take a minute, while the stream waits behind it", async (t) => {
  const { clock, env } = bench();
  const negotiatedExtensions = [...extensions, recoveryExtension].map((uri) => ({ uri, supported: true }));
  const ack = toBinary(DownstreamMessageSchema, create(DownstreamMessageSchema, { payload: { case: "connectionAck", value: { negotiatedExtensions } } }));
  const task = { taskId: "x".repeat(600_000) };
  const reply = toBinary(BrowserReplySchema, create(BrowserReplySchema, { replies: [{ payload: { case: "taskQuery", value: { success: true, task } } }] }));
  const fetch = t.mock.method(globalThis, "fetch", async (url: string, { signal }: { signal: AbortSignal }) => {
    const start = async (body: ReadableStreamDefaultController) => {
      if (url.endsWith("/Subscribe")) return body.enqueue(encodeEnvelope(0, ack));
      const bytes = encodeEnvelope(0, reply);
      for (let at = 0; at < bytes.length; at += 50_000) {
        await sleep(clock, 5000);
        signal.throwIfAborted();
        body.enqueue(bytes.subarray(at, at + 50_000));
      }
      body.enqueue(encodeEnvelope(0x80, new TextEncoder().encode("grpc-status: 0\r\n")));
      body.close();
    };
    return new Response(new ReadableStream({ start }), { headers: { "content-type": "application/grpc-web+proto" } });
  });
  const session = await connectIn(env, { url: "https://gateway.test", user: "alice", token: "token" });
  const replies = session.call({ case: "taskQuery", value: {} }, { timeoutMs: 68_000 }).catch(() => []);
  await clock.advance(70_000);
  assert.deepEqual([(await replies).length, fetch.mock.callCount()], [1, 2]);
});

for (const wakes of [false, true]) {
  test(`a suspended page reads before it judges its link (with an event: ${wakes})`, async () => {
    const { clock, gateway, env, connect } = bench();
    await connect();
    clock.freeze(40_000);
    if (wakes) env.wake();
    await clock.advance(100);
    gateway.stream.push({ case: "heartbeat", value: {} });
    await clock.advance(10_000);
    assert.equal(gateway.streams.length, 1);
  });
}

test("a tracked send is not sent again in the workspace of a later switch", async () => {
  const { clock, gateway, connect } = bench();
  const session = await connect({ workspace: "first" });
  const sentIn: string[] = [];
  gateway.answer = (frame, stream) => {
    if (frame.case === "send") sentIn.push(stream.init.workspace);
    return [];
  };
  const outcome = session.send(to, "x", { wait: "first" }).catch((error: { code: string }): string => error.code);
  await clock.advance(1);
  gateway.stream.cut();
  await clock.advance(6000);
  await session.switchWorkspace("second");
  gateway.stream.cut();
  await clock.advance(6000);
  assert.deepEqual(sentIn, ["first", "first"]);
  assert.equal(await outcome, "CLIENT_UNKNOWN_OUTCOME");
});

test("a switch follows a tracked send at once, and a late confirmation does not undo the next switch", async () => {
  const { clock, gateway, connect } = bench();
  const session = await connect();
  gateway.answer = () => [];
  void assert.rejects(session.send(to, "x", { wait: "first" }), { code: "CLIENT_UNKNOWN_OUTCOME" });
  await Promise.all([session.switchWorkspace("second"), session.switchWorkspace("third")]);
  gateway.stream.push({ case: "workspaceSwitched", value: { workspace: "second" } });
  gateway.stream.cut();
  await clock.advance(1000);
  assert.equal(gateway.stream.init.workspace, "third");
});
