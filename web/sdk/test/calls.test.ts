import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, describe, test } from "node:test";
import { connect, TaskStatus } from "../src/index.js";
import type { Answer, Call, ChatMessage, ConnectOptions, Session } from "../src/index.js";
import { Condition, Gateway, hangGuardMs, Network } from "./server.js";

// Against the gateway's own program, over gRPC-Web.

let gateway: Gateway;
const sessions: Session[] = [];

before(async () => {
  gateway = await Gateway.start();
});
after(async () => {
  await Promise.all(sessions.map((s) => s.close({ timeoutMs: 1 })));
  await gateway.close();
});

async function open(options: ConnectOptions): Promise<Session> {
  const s = await connect({ connectTimeoutMs: 50_000, maxBackoffMs: 500, onListenerError: () => undefined, ...options });
  sessions.push(s);
  return s;
}

function user(name: string, g: Gateway = gateway, url: string = g.url): Promise<Session> {
  return open({ url, token: g.user(name), user: name, workspace: "demo" });
}

function agent(implementation: string, g: Gateway = gateway, url: string = g.url): Promise<Session> {
  return open({ url, token: g.agent(implementation), agent: { workspace: "demo", implementation, specifier: "1" } });
}

async function firstText(answer: Answer): Promise<string> {
  for await (const event of answer) if (event.text) return event.text;
  return assert.fail("the answer has no text");
}

const transcript = (messages: ChatMessage[]): string => messages.map((m) => `${m.role}:${m.text}`).join("|");

describe("calls", { concurrency: 8, timeout: hangGuardMs }, () => {
  test("a client that awaits many calls reads another answer", async () => {
    const caller = await user("gatherer");
    await (await agent("prompt")).serve((call) => call.write(call.text));
    // A session has 1,024 subscriptions.
    const answers: Answer[] = [];
    while (answers.length < 1100) {
      answers.push(...(await Promise.all(Array.from({ length: 100 }, () => caller.call("ag::demo::belated::1", "late")))));
    }
    let gathered: Promise<string[]> | undefined;
    await new Promise((onQueued) => {
      gathered = Promise.all(answers.map((answer) => answer.text({ onQueued })));
    });
    assert.equal(await (await caller.call("ag::demo::prompt::1", "now")).text(), "now");
    await (await agent("belated")).serve((call) => call.write(call.text), { concurrency: 256 });
    assert.deepEqual(await gathered, Array(1100).fill("late"));
  });

  test("an answer is exact across reconnects, a killed gateway and a second reading", async (t) => {
    const own = await Gateway.start();
    const [near, far] = [await Network.to(own), await Network.to(own)];
    t.after(async () => {
      near.close();
      far.close();
      await own.close();
    });
    const tokens = Array.from({ length: 2000 }, (_, i) => `\uFEFFtök${i}𝄞 `);
    const read = new Condition();
    let got = "";
    let runs = 0;
    const writer = await agent("writer", own, far.url);
    await writer.serve(async (call) => {
      runs++;
      for (const [i, token] of tokens.entries()) {
        // The handler stays ahead of the reader, so each fault meets output in flight.
        if (i % 100 === 0) await read.until(() => got.length >= tokens.slice(0, Math.max(i - 100, 0)).join("").length);
        await call.write(token);
      }
    });
    const faults = [() => near.cut(), () => far.cut(), () => own.stop("SIGKILL").then(() => own.start()), () => far.cut()];
    const answer = await (await user("alice", own, near.url)).call(writer.address, "count");
    let seq = 0;
    for await (const event of answer) {
      assert.equal(event.seq, ++seq);
      got += event.text;
      read.poke();
      if (got.length > 4000 * (5 - faults.length)) await faults.shift()?.();
    }
    assert.deepEqual([got, runs, faults.length, answer.status], [tokens.join(""), 1, 0, "completed"]);
    assert.equal(await (await (await user("alice", own)).attach(answer.id)).text(), got);
  });

  test("cancel from another window aborts the handler, also one that was offline", async (t) => {
    const network = await Network.to(gateway);
    t.after(() => network.close());
    const slow = await agent("slow", gateway, network.url);
    let aborted: Promise<unknown> = Promise.resolve();
    await slow.serve(async (call) => {
      aborted = once(call.signal, "abort").then(() => call.signal.reason.code);
      await call.write("so far");
      await aborted;
    });
    const [first, second] = [await user("bob"), await user("bob")];
    for (const offline of [false, true]) {
      const answer = await first.call(slow.address, "");
      assert.equal(await firstText(answer), "so far");
      if (offline) network.down();
      await (await second.attach(answer.id)).cancel();
      network.up();
      assert.equal(await aborted, "ERR_TURN_ENDED");
      await assert.rejects(answer.text(), { code: "CLIENT_CALL_CANCELLED" });
      await answer.cancel();
    }
  });

  test("a question is continued by a new process, with the conversation's history", async () => {
    const handler = async (call: Call): Promise<void> => {
      if (call.text === "ask") throw call.needsInput("Which?");
      await call.write(`${call.text} after [${transcript(await call.history())}]`);
    };
    const [carol, dave, old] = [await user("carol"), await user("dave"), await agent("asker")];
    await old.serve(handler);
    assert.equal(await (await dave.call(old.address, "x", { contextId: "chat" })).text(), "x after []");
    assert.equal(await (await carol.call(old.address, "a", { contextId: "chat", key: "k" })).text(), "a after []");
    const answer = await carol.call(old.address, "ask", { contextId: "chat" });
    await assert.rejects(answer.text(), { code: "CLIENT_NEEDS_INPUT", message: "Which?" });
    await old.close();
    for (const question of [0, -1, 1.5, Number.NaN]) await assert.rejects(answer.reply("yes", { question }), { code: "ERR_INVALID_ARGUMENT" });
    await answer.reply("this");
    await (await agent("asker")).serve(handler);
    assert.equal(await answer.text(), "this after [caller:a|agent:a after []|caller:ask|agent:Which?]");

    const page = await carol.conversation("chat", { limit: 1 });
    assert.deepEqual(page.calls.map((c) => c.task.taskId), [answer.id]);
    const next = await carol.conversation("chat", { pageToken: page.nextPageToken });
    assert.deepEqual([next.calls.map((c) => transcript(c.messages)), next.nextPageToken], [["caller:a|agent:a after []"], ""]);
    await assert.rejects(dave.attach(answer.id), { code: "ERR_NOT_FOUND" });
    await assert.rejects(carol.call(old.address, "b", { contextId: "chat", key: "k" }), { code: "ERR_KEY_REUSED" });
  });

  test("a retry voids earlier output, and a signal stops only the reading", async () => {
    const [erin, flaky] = [await user("erin"), await agent("flaky")];
    const answer = await erin.call("tb::demo::flaky", "");
    await assert.rejects(answer.text({ signal: AbortSignal.timeout(50) }), { name: "TimeoutError" });
    await flaky.serve(
      async (call) => {
        await call.write(`attempt ${call.attempt}`);
        if (call.attempt === 1) throw new Error("the model is down");
      },
      { attempts: 2 },
    );
    assert.equal(await answer.text(), "attempt 2");
    await assert.rejects((await erin.call(flaky.address, "", { attempts: 1 })).text(), { code: "CLIENT_CALL_FAILED", message: "the model is down" });
  });

  test("a reader continues after a cursor, and one beyond the end is an error", async () => {
    const [gina, worker] = [await user("gina"), await agent("cursor")];
    await worker.serve((call) => Promise.all([call.write("a"), call.write("x", { name: "log" }), call.write("b")]));
    const answer = await gina.call(worker.address, "");
    const events = [];
    for await (const event of answer) events.push(event);
    const after = (afterSeq: number): Promise<Answer> => gina.attach(answer.id, { afterSeq });
    assert.equal(await (await after(events.find((e) => e.text === "a")?.seq ?? 0)).text(), "b");
    const atEnd = await after(events.length);
    assert.deepEqual([await atEnd.text(), atEnd.status], ["", "completed"]);
    await assert.rejects((await after(events.length + 1)).text(), { code: "ERR_OUT_OF_RANGE" });
    for (const bad of [-1, 0.5, Number.NaN]) await assert.rejects(after(bad), { code: "ERR_INVALID_ARGUMENT" });
  });

  test("a cancelled handler keeps its slot until it returns, and its late output is rejected", async () => {
    const [hugo, worker] = [await user("hugo"), await agent("stubborn")];
    const gate = new AbortController();
    const log: string[] = [];
    await worker.serve(
      async (call) => {
        log.push(call.text);
        await call.write("started");
        if (call.text !== "first") return;
        await once(gate.signal, "abort");
        await call.write("late").catch((e) => log.push(e.code));
      },
      { concurrency: 1 },
    );
    const first = await hugo.call(worker.address, "first");
    await firstText(first);
    await first.cancel();
    const second = await hugo.call(worker.address, "second");
    // This message follows any assignment on the worker's stream, and the query follows a claim.
    const heard = new Promise((resolve) => worker.on("message", resolve));
    await hugo.send(worker.address, "");
    await heard;
    await worker.tasks();
    assert.equal((await hugo.task(second.id)).status, TaskStatus.QUEUED);
    gate.abort();
    assert.equal(await second.text(), "started");
    assert.deepEqual(log, ["first", "ERR_TURN_ENDED", "second"]);
  });

  test("bad output gets an error and breaks no session", async () => {
    const large = "𝄞€".repeat(400_000);
    const handlers: Record<string, (call: Call) => unknown> = {
      split: (call) => Promise.all("a𝄞".split("").map((unit) => call.write(unit))),
      large: (call) => call.write(large),
      lone: (call) => call.write("a\uDC00"),
      incomplete: (call) => call.write("a\uD834"),
      json: (call) => call.writeData("application/json", "{"),
      part: (call) => call.writeData("image/png", new Uint8Array(101 << 20)),
      endless: async (call) => {
        for (;;) await call.write(large, { name: "log" });
      },
    };
    const [frank, worker] = [await user("frank"), await agent("bad")];
    const ids = [frank.sessionId, worker.sessionId];
    await worker.serve((call) => handlers[call.text]?.(call));
    const ask = async (text: string): Promise<string> => (await frank.call(worker.address, text)).text();
    assert.equal(await ask("split"), "a𝄞");
    assert.ok((await ask("large")) === large);
    const failures = { lone: /lone surrogate/, incomplete: /inside a surrogate pair/, json: /not valid JSON/, part: /ERR_PAYLOAD_TOO_LARGE/, endless: /ERR_OUTPUT_TOO_LARGE/ };
    for (const [text, message] of Object.entries(failures)) await assert.rejects(ask(text), { code: "CLIENT_CALL_FAILED", message });
    await assert.rejects(ask("\uD834"), { code: "ERR_INVALID_ARGUMENT" });
    await assert.rejects(frank.call(frank.address, ""), { code: "ERR_INVALID_ARGUMENT" });
    await assert.rejects(frank.serve(() => undefined), { code: "ERR_INVALID_PRINCIPAL" });
    assert.deepEqual([frank.sessionId, worker.sessionId], ids);
  });
});

test("a reader learns that its target is unknown, and the session logs that once", { timeout: 120_000 }, async (t) => {
  const warn = t.mock.method(console, "warn", () => undefined);
  const session: Session = await user("typist");
  const read = async (): Promise<void> => {
    const answer: Answer = await session.call("tb::demo::lba", "hello");
    const reading = new AbortController();
    await assert.rejects(answer.text({ signal: reading.signal, onQueued: (reason) => reading.abort(new Error(reason)) }), /tb::demo::lba is unknown/);
  };
  await Promise.all([read(), read()]);
  assert.equal(warn.mock.calls.filter((c) => String(c.arguments).includes("tb::demo::lba")).length, 1);
});
