import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, describe, test } from "node:test";
import { deferred } from "../src/events.js";
import type { Answer, Call, CallHandler, ServeOptions, Session } from "../src/index.js";
import { InputRequired, retryAfter } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { collect, Log, Site } from "./sessions.js";

const pool = (name: string): string => `tb::demo::${name}`;

describe("a tree of calls", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  let user: Session;
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => site.close());

  async function serve(name: string, handler: CallHandler, options: ServeOptions = {}): Promise<Session> {
    const replica: Session = await site.replica(name);
    await replica.serve(handler, options);
    return replica;
  }

  test("links children and plain calls to their own parents, with the user and the trace", async () => {
    const traceparent: string = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    await serve("leaf", (call) => call.write(`${call.parentId}/${call.user}/${call.traceparent.split("-")[1]}/${call.deadline !== undefined} `));
    const [both, ended] = [new Log<string>(), deferred<void>()];
    const other: Session = await site.replica("other");
    let late: Promise<Answer> | undefined;
    const parent: Session = await serve("linker", async (call) => {
      both.add(call.id);
      await both.first(2);
      late ??= ended.promise.then(() => parent.call(pool("leaf"), ""));
      for (const from of [call, parent, other]) await call.write(await (await from.call(pool("leaf"), "")).text());
    });
    const answers: Answer[] = await Promise.all([1, 2].map(() => user.call(pool("linker"), "", { traceparent, deadlineMs: 600_000 })));
    for (const answer of answers) {
      const linked: string = `${answer.id}/ann/0af7651916cd43dd8448eb211c80319c`;
      assert.equal(await answer.text(), `${linked}/true ${linked}/false //0af7651916cd43dd8448eb211c80319c/false `);
    }
    ended.resolve();
    assert.equal(await (await late)?.text(), "//0af7651916cd43dd8448eb211c80319c/false ");
  });

  test("uses a tool once, and waits for its approval", async () => {
    const requests: unknown[] = [];
    const result: string = '{"content":[{"type":"text","text":"refunded"}]}';
    const connector: CallHandler = async (call) => {
      await call.ask("Run it?");
      requests.push(JSON.parse(new TextDecoder().decode(call.data)));
      await call.writeData("application/json", result);
    };
    await serve("crm", connector, { resumable: true });
    const assistant: CallHandler = async (call) => {
      await assert.rejects(call.tool(pool("crm"), "refund", { cents: 1n }), { code: "ERR_INVALID_ARGUMENT" });
      await call.write((await call.tool(pool("crm"), "refund", { cents: 1 })).content[0]?.text ?? "");
    };
    await serve("assistant", assistant, { resumable: true });
    const answer: Answer = await user.call(pool("assistant"), "");
    await assert.rejects(answer.text(), InputRequired);
    await answer.reply("approve");
    assert.equal(await answer.text(), "refunded");
    assert.deepEqual(requests, [{ name: "refund", arguments: { cents: 1 } }]);
  });

  test("stops with its root, apart from a detached child", async () => {
    const [started, stopped, gate] = [new Log<string>(), new Log<string>(), deferred<void>()];
    await serve("worker", async (call) => {
      started.add(call.text);
      await (call.text === "child" ? once(call.signal, "abort") : gate.promise);
      stopped.add(`${call.text} ${call.signal.aborted}`);
    });
    await serve("stopper", async (call) => {
      await call.call(pool("worker"), "detached", { detached: true });
      await (await call.call(pool("worker"), "child")).text().catch(() => stopped.add("parent"));
    });
    const answer: Answer = await user.call(pool("stopper"), "");
    await started.first(2);
    await answer.cancel();
    assert.deepEqual((await stopped.first(2)).sort(), ["child true", "parent"]);
    gate.resolve();
    assert.equal((await stopped.first(3))[2], "detached false");
  });

  test("keeps equal children apart on a replay, and passes a question up through a relay", async () => {
    let charges: number = 0;
    await serve("charge", (call) => call.write(`#${++charges} `));
    await serve("asker", async (call) => {
      await call.write("before ");
      await call.write(`${(await call.ask("Sure?", { choices: ["yes"] })).text} `);
    }, { resumable: true });
    await serve("planner", async (call) => {
      for (const _ of [1, 2]) await call.write(await (await call.call(pool("charge"), "same")).text());
      await (await call.call(pool("asker"), "", { relay: true })).text().catch(() => call.write("caught "));
      await call.write("after");
    }, { resumable: true });
    const answer: Answer = await user.call(pool("planner"), "");
    await assert.rejects(answer.text(), (e: unknown) => e instanceof InputRequired && e.text === "Sure?" && e.choices[0] === "yes");
    await answer.reply("yes");
    assert.deepEqual([await answer.text(), charges], ["#1 #2 before yes after", 2]);
    assert.ok(!(await collect(await user.attach(answer.id))).some((e) => e.kind === "reset"));
  });

  test("relays a retried child exactly, also if the handler does not read it", async () => {
    const seen = deferred<void>();
    await serve("flaky", async (call) => {
      await call.write(`attempt ${call.attempt}`);
      await seen.promise;
      if (call.attempt === 1) throw retryAfter(new Error("again"), 1);
    }, { attempts: 2 });
    await serve("relayer", async (call) => {
      await call.write("child: ");
      await call.call(pool("flaky"), "", { relay: true });
    });
    const answer: Answer = await user.call(pool("relayer"), "");
    for await (const e of answer) if (e.text.includes("attempt 1")) seen.resolve();
    assert.equal(await answer.text(), "child: attempt 2");
  });

  test("names a failed child, unless the handler has caught its error", async () => {
    await serve("broken", () => assert.fail("no model"));
    await serve("catcher", async (call) => {
      const child: Answer = await call.call(pool("broken"), "", { relay: true });
      if (call.text === "catch") await child.text().catch(() => call.write("fallback"));
    });
    assert.equal(await (await user.call(pool("catcher"), "catch")).text(), "fallback");
    await assert.rejects((await user.call(pool("catcher"), "")).text(), { message: /the call \S+ to tb::demo::broken failed: no model/ });
  });

  test("lends the only slot to its descendants", async () => {
    const handler = async (call: Call): Promise<void> => {
      const depth: number = Number(call.text);
      await call.write(depth === 0 ? "0" : `${depth}${await (await call.call(pool("deep"), `${depth - 1}`)).text()}`);
    };
    await serve("deep", handler, { concurrency: 1 });
    const answers: Answer[] = await Promise.all(["3", "2"].map((depth) => user.call(pool("deep"), depth)));
    assert.deepEqual(await Promise.all(answers.map((a) => a.text())), ["3210", "210"]);
  });

  test("serves its own child while it drains", async () => {
    const [started, gate] = [deferred<void>(), deferred<void>()];
    const replica: Session = await serve("draining", async (call) => {
      if (call.text === "child") return call.write("whole");
      started.resolve();
      await gate.promise;
      await call.call(pool("draining"), "child", { relay: true });
    });
    const answer: Answer = await user.call(pool("draining"), "");
    await started.promise;
    const closed: Promise<void> = replica.close({ timeoutMs: 100_000 });
    gate.resolve();
    await closed;
    assert.equal(await answer.text(), "whole");
  });

  test("releases a worker whose slot another tree needs", async () => {
    const holding = new Log<string>();
    for (const [name, other] of [["left", "right"], ["right", "left"]] as const) {
      const handler = async (call: Call): Promise<void> => {
        await call.write(name);
        if (call.text === "leaf") return;
        await call.step("meet", () => {
          holding.add(name);
          return holding.first(2);
        });
        await call.write(await (await call.call(pool(other), "leaf")).text());
      };
      await serve(name, handler, { concurrency: 1, resumable: true });
    }
    const answers: Answer[] = await Promise.all(["left", "right"].map((name) => user.call(pool(name), "root")));
    assert.deepEqual(await Promise.all(answers.map((a) => a.text())), ["leftright", "rightleft"]);
  });

  test("keeps the timeout of a read while another call waits for the slot", async () => {
    const started = deferred<void>();
    const log: string[] = [];
    const handler = async (call: Call): Promise<void> => {
      if (call.text === "other") return void log.push("other");
      started.resolve();
      const child: Answer = await call.call(pool("nobody"), "");
      await child.text({ signal: AbortSignal.timeout(3000) }).catch(() => log.push("fallback"));
    };
    await serve("timed", handler, { concurrency: 1, resumable: true });
    await user.call(pool("timed"), "parent");
    await started.promise;
    await (await user.call(pool("timed"), "other")).text();
    assert.deepEqual(log, ["fallback", "other"]);
  });

  test("leaves a deadlock although its read has a signal", async () => {
    const holding = new Log<string>();
    const handler = async (call: Call): Promise<void> => {
      if (call.text === "leaf") return call.write("leaf");
      holding.add(call.id);
      await holding.first(2);
      const child: Answer = await call.call(pool(call.text), "leaf");
      await call.write(await child.text({ signal: new AbortController().signal }));
    };
    for (const name of ["east", "west"]) await serve(name, handler, { concurrency: 1, resumable: true });
    const answers: Answer[] = [await user.call(pool("east"), "west"), await user.call(pool("west"), "east")];
    assert.deepEqual(await Promise.all(answers.map((a) => a.text())), ["leaf", "leaf"]);
  });

  test("has a reason while it is queued, and fails at its deadline", async () => {
    assert.match(await (await user.call(pool("absent"), "", { priority: "low" })).queueReason(), /unknown|offline/);
    await assert.rejects((await user.call(pool("absent"), "", { deadlineMs: 1 })).text(), { code: "CLIENT_CALL_FAILED", message: /deadline/ });
  });
});
