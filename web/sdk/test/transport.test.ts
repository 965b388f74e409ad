// The default transport, against a server that the tests script.
import assert from "node:assert/strict";
import { once } from "node:events";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { TestContext } from "node:test";
import { describe, test } from "node:test";
import { create, toBinary } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { encodeEnvelope } from "@connectrpc/connect/protocol";
import type { Head, Http, Post } from "../src/connection/http.js";
import type { CallContext, Gateway } from "../src/connection/transport.js";
import { gatewayAt } from "../src/connection/transport.js";
import { WebResponse } from "../src/connection/webresponse.js";
import type { BrowserReply } from "../src/gen/aether/v1/browser_pb.js";
import { BrowserReplySchema } from "../src/gen/aether/v1/browser_pb.js";

const reply: BrowserReply = create(BrowserReplySchema, { replies: [{ payload: { case: "heartbeat", value: { sentAtMs: 7n } } }] });
const message: Uint8Array = encodeEnvelope(0, toBinary(BrowserReplySchema, reply));
const trailer = (text: string): Uint8Array => encodeEnvelope(0x80, Buffer.from(text));
const ok: Uint8Array = trailer("grpc-status: 0\r\n");

type Respond = (response: ServerResponse) => void;

function sending(...parts: Uint8Array[]): Respond {
  return (response: ServerResponse): void => void response.end(Buffer.concat(parts));
}

/** Starts a server that ends each stream at once. It returns its URL and the other requests. */
async function serve(t: TestContext, respond: Respond): Promise<{ url: string; sends: IncomingMessage[] }> {
  const sends: IncomingMessage[] = [];
  const server: Server = createServer((request: IncomingMessage, response: ServerResponse): void => {
    request.resume();
    if (request.url?.endsWith("/Subscribe")) {
      response.end(ok);
      return;
    }
    sends.push(request);
    respond(response);
  });
  t.after(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, sends };
}

function context(more: Partial<CallContext> = {}): CallContext {
  return { token: "token\n", signal: new AbortController().signal, received: (): void => undefined, ...more };
}

async function subscribed(url: string): Promise<Gateway> {
  const gateway: Gateway = gatewayAt(url, (): boolean => false);
  for await (const frame of gateway.subscribe({}, context())) assert.fail(`the stream has the frame ${frame.payload.case}`);
  return gateway;
}

/** Only fetch adds this header. */
function cameByFetch(request: IncomingMessage | undefined): boolean {
  return request?.headers["sec-fetch-mode"] !== undefined;
}

test("a request skips fetch, and uses the dispatcher that the program has given to fetch", async (t) => {
  const { url, sends } = await serve(t, sending(message, ok));
  const gateway: Gateway = await subscribed(`${url}/prefix/`);
  const dispatcher: { dispatch(): unknown } = Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.1"));
  const dispatch = t.mock.method(dispatcher, "dispatch");
  assert.deepEqual(await gateway.send({}, context()), reply);
  assert.deepEqual([dispatch.mock.callCount(), cameByFetch(sends[0])], [1, false]);
  assert.deepEqual([sends[0]?.url, sends[0]?.headers.authorization, sends[0]?.headers["user-agent"]], ["/prefix/aether.v1.AetherBrowser/Send", "Bearer token", "node"]);
});

type Fetch = (url: string, init: RequestInit) => Promise<Response>;

const { fetch: realFetch } = globalThis;
const wrappers: Record<string, Fetch> = {
  "is a stub": async () => new Response(""),
  "changes the options": (url, init) => realFetch(url, { ...init, headers: { ...init.headers, "x-team": "a" } }),
  "adds a header in place": (url, init) => realFetch(url, Object.assign(init, { headers: { ...init.headers, "x-team": "a" } })),
  "changes the URL": (url, init) => realFetch(url.replace("/base/", "/other/"), init),
};
for (const [name, wrapper] of Object.entries(wrappers)) {
  test(`a fetch that ${name} gets each request, even if it is older than the SDK's import`, async (t) => {
    const { url } = await serve(t, sending(message, ok));
    const fetch = t.mock.method(globalThis, "fetch", wrapper);
    const fresh: { Http: typeof Http } = await import(`../src/connection/http.js?${encodeURIComponent(name)}`);
    const http: Http = new fresh.Http(`${url}/base/`);
    const post = (): Post => ({ path: "Send", headers: {}, body: new Uint8Array(1), signal: new AbortController().signal });
    const head: Head = { begin: (): void => undefined };
    for (let i: number = 0; i < 2; i++) await http.post(post(), head, (): void => undefined);
    assert.equal(fetch.mock.callCount(), 2);
  });
}

for (const byFetch of [false, true]) {
  describe(byFetch ? "through a fetch that the program has replaced" : "through the dispatcher", () => {
    async function connect(t: TestContext, respond: Respond): Promise<{ gateway: Gateway; sends: IncomingMessage[] }> {
      const { url, sends } = await serve(t, respond);
      const gateway: Gateway = await subscribed(url);
      if (byFetch) t.mock.method(globalThis, "fetch");
      return { gateway, sends };
    }

    const failures: Record<string, [Respond, Code]> = {
      "a status in the trailer": [sending(trailer("grpc-status: 5\r\ngrpc-message: gone\r\n")), Code.NotFound],
      "a status after the message": [sending(message, trailer("grpc-status: 7\r\n")), Code.PermissionDenied],
      "a status in the headers": [(response) => response.writeHead(200, { "grpc-status": "8" }).end(), Code.ResourceExhausted],
      "a proxy's error": [(response) => response.writeHead(502).end("<html>"), Code.Unavailable],
      "a proxy's page": [(response) => response.end("<html>We will be back soon.</html>"), Code.InvalidArgument],
      "a redirect": [(response) => response.writeHead(307, { location: "/elsewhere" }).end(), Code.Unknown],
      "a missing trailer": [sending(message), Code.Unknown],
      "a trailer without a status": [sending(message, trailer("a: b\r\n")), Code.Internal],
      "a missing message": [sending(ok), Code.Unimplemented],
      "a second message": [sending(message, message, ok), Code.Unimplemented],
      "a message after the trailer": [sending(ok, message), Code.Internal],
      "a compressed message": [sending(encodeEnvelope(1, new Uint8Array(1)), ok), Code.Internal],
      "a cut connection": [(response) => response.write(message, () => response.destroy()), Code.Unknown],
    };
    for (const [name, [respond, code]] of Object.entries(failures)) {
      test(`${name} fails the call`, async (t) => {
        const { gateway, sends } = await connect(t, respond);
        const outcome: unknown = await gateway.send({}, context()).catch((error: unknown): Code => ConnectError.from(error).code);
        assert.deepEqual([outcome, sends.map(cameByFetch)], [code, [byFetch]]);
      });
    }

    test("a piece of the response is reported, and an abort closes the connection", async (t) => {
      let closed: Promise<unknown> | undefined;
      const { gateway } = await connect(t, (response: ServerResponse): void => {
        closed = once(response, "close");
        response.write(message.subarray(0, 3));
      });
      const abort: AbortController = new AbortController();
      const received = (): void => void setImmediate((): void => abort.abort());
      await assert.rejects(gateway.send({}, context({ signal: abort.signal, received })), { name: "AbortError" });
      await closed;
    });
  });
}

test("a response may arrive in pieces of any size", () => {
  const body: Buffer = Buffer.concat([message, encodeEnvelope(0, new Uint8Array()), message, ok]);
  for (let size: number = 1; size <= body.length; size++) {
    const response: WebResponse<typeof BrowserReplySchema> = new WebResponse(BrowserReplySchema, (): void => undefined);
    const replies: BrowserReply[] = [];
    for (let at: number = 0; at < body.length; at += size) replies.push(...response.read(body.subarray(at, at + size)));
    response.end();
    assert.deepEqual(replies, [reply, create(BrowserReplySchema), reply]);
  }
});
