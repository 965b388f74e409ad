import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import { AetherError } from "../src/index.js";
import type { State } from "../src/index.js";
import { CheckpointOperation_OpType } from "../src/gen/aether/v1/kv_pb.js";
import { settled } from "./clock.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

async function failure(p: Promise<unknown>): Promise<AetherError> {
  const e = await p.then(
    () => assert.fail("it did not fail"),
    (reason: unknown) => reason,
  );
  assert.ok(e instanceof AetherError, String(e));
  return e;
}

const away = () => {
  throw new ConnectError("away", Code.Unavailable);
};

test("connects as a user's window, with the token in a header alone", async () => {
  const b = bench();
  const s = await b.connect({ workspace: "demo", filters: [{ prefix: "gu", subjects: ["news.*"] }], name: "shop/1", maxUnacked: 9 });
  const { init, token } = b.gateway.stream;
  assert.equal(token, "token");
  assert.deepEqual(init.identity.case === "user" && [init.identity.value.userId, init.identity.value.windowId], ["alice", "w"]);
  assert.deepEqual(init.credentials, {});
  assert.equal(init.workspace, "demo");
  assert.equal(init.delivery?.ackMode, 2);
  assert.equal(init.delivery?.maxUnacked, 9);
  assert.deepEqual(init.delivery?.filters.map((f) => [f.topicPrefix, f.subjects]), [["gu", ["news.*"]]]);
  assert.match(init.clientVersion, /shop\/1$/);
  assert.equal(s.address, "us::alice::w");
  assert.equal(s.sessionId, "session-1");
  assert.equal(s.maxPayloadBytes, 1_000_000);
  assert.equal(s.state, "connected");
  await s.close();
  assert.equal(s.state, "closed");
  assert.equal(await s.ended, undefined);
  await settled();
  assert.equal(b.gateway.stream.aborted, true);
  assert.equal(b.clock.waiting, 0);
});

test("wrong options are told all at once", async () => {
  const b = bench();
  const e = await failure(b.connect({ url: "ftp://x?token=y", user: "", maxUnacked: 0, minBackoffMs: 20_000 }));
  assert.equal(e.code, "ERR_INVALID_ARGUMENT");
  for (const part of ["neither http", "query", "user is empty", "maxUnacked", "above"]) assert.ok(e.message.includes(part), `${part}: ${e.message}`);
  for (const options of [{ url: [] }, { token: "" }, { url: "http://a:b@gateway" }, { agent: { workspace: "w", implementation: "i", specifier: "s" } }]) {
    assert.equal((await failure(b.connect(options))).code, "ERR_INVALID_ARGUMENT");
  }
  assert.equal(b.gateway.streams.length, 0);
});

test("what may pass is tried again, at the next gateway; what would not fails at once", async () => {
  const b = bench();
  const tried: string[] = [];
  const urls = ["http://a.test", "http://b.test"];
  let fail = 3;
  b.gateway.refuse = () => {
    if (fail-- > 0) away();
  };
  const transport = (url: string) => {
    tried.push(url);
    return b.gateway.transport;
  };
  const connecting = b.connect({ url: urls, transport });
  await b.clock.advance(10_000);
  await (await connecting).close();
  assert.deepEqual(tried, ["http://a.test", "http://b.test", "http://a.test", "http://b.test"]);

  for (const [code, want] of [
    [Code.Unauthenticated, "ERR_UNAUTHENTICATED"],
    [Code.PermissionDenied, "ERR_PERMISSION_DENIED"],
    [Code.InvalidArgument, "ERR_INVALID_ARGUMENT"],
    [Code.FailedPrecondition, "ERR_INVALID_ARGUMENT"],
    [Code.Unimplemented, "CLIENT_CONNECTION"],
    [Code.Aborted, "CLIENT_DISCONNECTED"],
  ] as const) {
    b.gateway.refuse = () => {
      throw new ConnectError("no", code);
    };
    const e = await failure(b.connect());
    assert.equal(e.code, want);
    assert.equal(e.terminal, true);
  }
  assert.equal(b.clock.waiting, 0);
});

test("connect gives up after its time, when it is told to, and says what was wrong", async () => {
  const b = bench();
  b.gateway.refuse = away;
  const late = failure(b.connect({ connectTimeoutMs: 3000 }));
  await b.clock.advance(3000);
  const e = await late;
  assert.equal(e.code, "CLIENT_CONNECTION");
  assert.match(e.message, /away/);

  b.gateway.refuse = () => new Promise(() => undefined); // never answers
  const silent = failure(b.connect({ connectTimeoutMs: 3000 }));
  await b.clock.advance(3000);
  assert.equal((await silent).code, "CLIENT_CONNECTION");

  const given = new AbortController();
  const aborted = failure(b.connect({ signal: given.signal }));
  await settled();
  given.abort();
  assert.deepEqual([(await aborted).code, (await aborted).retryable], ["CLIENT_ABORTED", false]);

  const provider = failure(b.connect({ tokenProvider: () => new Promise(() => undefined), connectTimeoutMs: 3000 }));
  await b.clock.advance(3000);
  assert.equal((await provider).code, "CLIENT_CONNECTION");
  assert.equal(b.clock.waiting, 0);
});

test("an identity that is held is waited for, since a dead gateway may hold it", async () => {
  const b = bench();
  b.gateway.refuse = () => {
    throw new ConnectError("DuplicateIdentityError: identity (…)", Code.AlreadyExists);
  };
  const held = failure(b.connect());
  await b.clock.advance(15_000);
  assert.equal((await held).code, "CLIENT_DUPLICATE_IDENTITY");
});

function states(b: Bench): { tell: (s: { state: State }) => void; told: State[] } {
  const told: State[] = [];
  void b;
  return { told, tell: (s) => void told.push(s.state) };
}

test("a lost connection is resumed, with pauses that grow", async () => {
  const b = bench();
  const s = await b.connect({ workspace: "demo" });
  const pauses: (number | undefined)[] = [];
  const { tell, told } = states(b);
  s.on("state", tell);
  s.on("state", (c) => c.state === "reconnecting" && pauses.push(c.retryInMs));
  b.gateway.refuse = away;
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  b.gateway.refuse = undefined;
  await b.clock.advance(20_000);
  assert.equal(s.state, "connected");
  assert.equal(b.gateway.stream.init.resumeSessionId, "session-1");
  assert.equal(b.gateway.stream.init.workspace, "demo");
  assert.equal(s.sessionId, "session-2");
  assert.deepEqual(pauses.slice(0, 4), [100, 200, 400, 800]);
  assert.equal(told.at(-1), "connected");
  // A clean end is an end as well: the gateway goes.
  b.gateway.stream.fail(Code.Unavailable, "shutting down");
  await b.clock.advance(20_000);
  assert.equal(b.gateway.streams.length, 3);
  await s.close();
});

test("an unanswered handshake is abandoned after ten seconds", async () => {
  const b = bench();
  const s = await b.connect();
  b.gateway.refuse = () => new Promise(() => undefined);
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  b.gateway.refuse = undefined;
  await b.clock.advance(9000);
  assert.equal(s.state, "reconnecting");
  await b.clock.advance(1000);
  assert.equal(s.state, "connected");
  await s.close();
});

test("silence is noticed, and a slept-through time at once", async () => {
  const b = bench();
  const s = await b.connect();
  const first = b.gateway.stream;
  // Asks first: the gateway answers in the reply, but the stream stays silent.
  await b.clock.advance(25_000);
  assert.equal(first.frames.filter((f) => f.case === "heartbeat").length, 1);
  assert.equal(b.gateway.streams.length, 1);
  await b.clock.advance(20_000);
  assert.equal(b.gateway.streams.length, 2);
  assert.equal(b.gateway.stream.init.resumeSessionId, "session-1");
  assert.equal(first.aborted, true);
  // A frozen page: no timer has run when it wakes.
  b.clock.freeze(3_600_000);
  b.env.wake();
  await b.clock.advance(1300); // it reads for a second first
  assert.equal(b.gateway.streams.length, 3);
  // Awake all the time: nothing to do.
  b.env.wake();
  await b.clock.advance(1300);
  assert.equal(b.gateway.streams.length, 3);
  // Heartbeats keep it.
  for (let i = 0; i < 10; i++) {
    b.gateway.stream.push({ case: "heartbeat", value: {} });
    await b.clock.advance(15_000);
  }
  assert.equal(b.gateway.streams.length, 3);
  await s.close();
});

test("coming back to the network ends the pause before the next attempt", async () => {
  const b = bench();
  const s = await b.connect({ minBackoffMs: 60_000, maxBackoffMs: 60_000 });
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  assert.equal(s.state, "reconnecting");
  b.env.wake();
  await settled();
  assert.equal(s.state, "connected");
  await s.close();
});

test("a gateway that goes says when to come back", async () => {
  const b = bench();
  const s = await b.connect();
  const pauses: (number | undefined)[] = [];
  s.on("state", (c) => c.state === "reconnecting" && pauses.push(c.retryInMs));
  b.gateway.stream.push({ case: "signal", value: { type: 1, reconnectAfterMs: 4000n } });
  b.gateway.stream.fail(Code.Unavailable, "draining");
  await settled();
  assert.ok(pauses[0] !== undefined && pauses[0] >= 4000 && pauses[0] <= 4400, String(pauses[0]));
  await b.clock.advance(5000);
  assert.equal(s.state, "connected");
  await s.close();
});

test("what an operator has ended stays ended", async () => {
  for (const code of ["KICKED", "REVOKED", "SUPERSEDED", "WORKSPACE_DELETED"]) {
    const b = bench();
    const s = await b.connect();
    b.gateway.stream.push({ case: "signal", value: { type: 0, reason: "enough", code } });
    b.gateway.stream.cut(); // also if the status gets lost
    const e = await s.ended;
    assert.equal(e?.code, "CLIENT_DISCONNECTED");
    assert.equal(e?.message, "enough");
    assert.deepEqual(e?.details, { code });
    assert.equal(s.state, "closed");
    assert.equal((await failure(s.send("ag::a::b::c", "x"))).code, "CLIENT_DISCONNECTED");
    assert.equal((await failure(s.whereIs("x"))).code, "CLIENT_DISCONNECTED");
    await s.close();
    await b.clock.advance(60_000);
    assert.equal(b.gateway.streams.length, 1);
  }
});

test("a token that expires is renewed in time", async () => {
  const b = bench();
  const asked: string[] = [];
  let tokens = 0;
  const s = await b.connect({
    tokenProvider: ({ reason }) => {
      asked.push(reason);
      if (asked.length === 2) throw new Error("the login server is away");
      return `token-${++tokens}`;
    },
  });
  const told: string[] = [];
  s.on("credential", (c) => told.push(c.state));
  b.gateway.stream.push({ case: "credentialExpiring", value: { expiresAtMs: 1000n } });
  await b.clock.advance(2000);
  assert.deepEqual(asked, ["connect", "expiring", "expiring"]);
  assert.deepEqual(told, ["expiring", "failed", "renewed"]);
  const frame = b.gateway.stream.frames[0];
  assert.deepEqual(frame?.case === "reauthenticate" && frame.value.credentials, { authorization: "Bearer token-2" });
  const headers: string[] = [];
  b.gateway.intercept = (_, token) => void headers.push(token);
  await s.send("ag::a::b::c", "x");
  assert.deepEqual(headers, ["token-2"]);
  assert.equal(b.gateway.streams.length, 1);
  await s.close();
});

test("a warning that arrives during a renewal is not lost", async () => {
  const b = bench();
  const warn = () => b.gateway.stream.push({ case: "credentialExpiring", value: { expiresAtMs: 1000n } });
  let tokens = 0;
  const s = await b.connect({ tokenProvider: () => `token-${++tokens}` });
  b.gateway.intercept = () => {
    b.gateway.intercept = undefined;
    warn();
    return new Promise((resolve) => b.clock.after(100, () => resolve(undefined)));
  };
  warn();
  await b.clock.advance(2000);
  const renewals = b.gateway.stream.frames.map((f) => f?.case === "reauthenticate" && f.value.credentials["authorization"]);
  assert.deepEqual(renewals, ["Bearer token-2", "Bearer token-3"]);
  await s.close();
});

test("a token that has expired meanwhile is replaced: at connect, in a call, at the end of the stream", async () => {
  const b = bench();
  let tokens = 0;
  let good = "token-2";
  const check = (token: string) => {
    if (token !== good) throw new ConnectError("expired", Code.Unauthenticated);
  };
  b.gateway.refuse = (_, token) => check(token);
  b.gateway.intercept = (_, token) => check(token);
  const connecting = b.connect({ tokenProvider: () => `token-${++tokens}` });
  await b.clock.advance(1000);
  const s = await connecting;
  assert.equal(b.gateway.stream.token, "token-2");
  good = "token-3";
  const sends = [s.send("ag::a::b::c", "x"), s.send("ag::a::b::c", "y")];
  await b.clock.advance(3000);
  await Promise.all(sends);
  assert.equal(tokens, 3);
  good = "token-4";
  b.gateway.stream.fail(Code.Unauthenticated, "expired");
  await b.clock.advance(1000);
  assert.equal(s.state, "connected");
  assert.equal(b.gateway.stream.token, "token-4");
  // It does not ask for ever.
  good = "never";
  b.gateway.stream.fail(Code.Unauthenticated, "expired");
  await b.clock.advance(60_000);
  assert.equal((await s.ended)?.code, "ERR_UNAUTHENTICATED");
});

test("without a provider the session ends with its token, unless another one is brought", async () => {
  const b = bench();
  const s = await b.connect();
  await s.reauthenticate("token-2");
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  assert.equal(b.gateway.stream.token, "token-2");
  b.gateway.stream.fail(Code.Unauthenticated, "expired");
  assert.equal((await s.ended)?.code, "ERR_UNAUTHENTICATED");
});

test("switching the workspace lasts over a break; a refused switch changes nothing", async () => {
  const b = bench();
  const s = await b.connect({ workspace: "demo" });
  const switching = s.switchWorkspace("other");
  b.gateway.stream.push({ case: "workspaceSwitched", value: { workspace: "other" } });
  await switching;
  assert.equal(s.workspace, "other");
  b.gateway.answer = (f) =>
    f.case === "switchWorkspace" ? [{ case: "error", value: { code: "ERR_PERMISSION_DENIED", message: "no member" } }] : undefined;
  assert.equal((await failure(s.switchWorkspace("third"))).code, "ERR_PERMISSION_DENIED");
  assert.equal(s.workspace, "other");
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  assert.equal(b.gateway.stream.init.workspace, "other");
  await s.setFilters([{ prefix: "pg", subjects: ["a"] }]);
  b.gateway.stream.cut();
  await b.clock.advance(1000);
  assert.deepEqual(b.gateway.stream.init.delivery?.filters.map((f) => f.topicPrefix), ["pg"]);
  await s.close();
});

test("calls are answered, bounded, and repeated over a break if that is harmless", async () => {
  const b = bench();
  const s = await b.connect({ failFast: true });
  b.gateway.answer = (f) => {
    if (f.case === "whereIs") return [{ case: "messageStatus", value: { requestId: f.value.requestId, state: 3 } }];
    if (f.case === "taskQuery") {
      const { requestId, taskId } = f.value;
      if (taskId === "none") return [{ case: "taskQuery", value: { requestId, success: false, error: "ERR_NOT_FOUND: no such task" } }];
      return [{ case: "taskQuery", value: { requestId, success: true, tasks: [{ taskId: "t" }], ...(taskId ? { task: { taskId } } : {}) } }];
    }
    if (f.case === "createTask") return []; // it takes long
    return undefined;
  };
  assert.equal((await s.whereIs("m")).state, 3);
  assert.deepEqual((await s.tasks({ workspace: "demo" })).map((t) => t.taskId), ["t"]);
  assert.equal((await s.task("x")).taskId, "x");
  assert.equal((await failure(s.task("none"))).code, "ERR_NOT_FOUND");

  const created = s.call({ case: "createTask", value: { requestId: "r1" } });
  await settled();
  b.gateway.stream.push({ case: "createTask", value: { requestId: "r1", success: true, taskId: "t1" } });
  assert.equal((await created)[0]?.payload.case, "createTask");
  const refused = failure(s.call({ case: "createTask", value: { requestId: "r2" } }));
  await settled();
  b.gateway.stream.push({ case: "error", value: { requestId: "r2", code: "ERR_PERMISSION_DENIED" } });
  assert.equal((await refused).code, "ERR_PERMISSION_DENIED");
  const never = failure(s.call({ case: "createTask", value: { requestId: "r3" } }));
  await b.clock.advance(30_000);
  assert.equal((await never).code, "CLIENT_UNKNOWN_OUTCOME");

  b.gateway.intercept = () => {
    throw new ConnectError("Failed to fetch", Code.Unknown);
  };
  const unknown = failure(s.call({ case: "checkpointOp", value: { requestId: "r4", op: CheckpointOperation_OpType.SAVE } }));
  const where = s.whereIs("m");
  await settled();
  b.gateway.intercept = undefined;
  b.gateway.stream.cut();
  await b.clock.advance(2000);
  assert.equal((await unknown).code, "CLIENT_UNKNOWN_OUTCOME");
  assert.equal((await where).state, 3);

  b.gateway.intercept = () => new Promise(() => undefined);
  const many = Array.from({ length: 33 }, () => failure(s.whereIs("m")));
  assert.equal((await many[32])?.code, "CLIENT_TOO_MANY_PENDING");
  const closing = s.close({ timeoutMs: 10 });
  await b.clock.advance(10);
  await closing;
  for (const e of await Promise.all(many.slice(0, 32))) assert.equal(e.terminal || e.retryable, true);
});

test("close waits for the running handler, its acknowledgement and the answers of sends", async () => {
  const b = bench();
  const s = await b.connect();
  const seen: string[] = [];
  let release: () => void = () => undefined;
  s.on("message", (m) => {
    seen.push(m.id);
    return new Promise<void>((resolve) => (release = resolve));
  });
  b.gateway.stream.message("m1");
  b.gateway.stream.message("m2");
  await settled();
  const stream = b.gateway.stream;
  let go: () => void = () => undefined;
  b.gateway.intercept = (call) => (call.frame?.payload.case === "send" ? new Promise<void>((resolve) => (go = resolve)) : undefined);
  const sent = s.send("ag::a::b::c", "x");
  await settled();
  const closing = s.close();
  await settled();
  assert.equal(s.state, "connected");
  go();
  release();
  await closing;
  await sent;
  assert.deepEqual(seen, ["m1"]);
  assert.equal(stream.acks.upTo, 1n);
  assert.equal(stream.aborted, true);
  await s.close();
});

test("an agent connects as what it is", async () => {
  const b = bench();
  const { connectIn } = await import("../src/session.js");
  const s = await connectIn(b.env, {
    url: "http://gateway.test",
    token: "t",
    agent: { workspace: "demo", implementation: "echo", specifier: "1" },
    transport: () => b.gateway.transport,
  });
  assert.equal(s.address, "ag::demo::echo::1");
  assert.equal(b.gateway.stream.init.identity.case, "agent");
  await s.close();
});
