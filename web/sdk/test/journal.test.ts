// What the conformance scenarios and the generated handlers do not cover.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { after, before, describe, mock, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { z } from "zod";
import { platform } from "../src/environment.js";
import { deferred } from "../src/events.js";
import type { AetherError, Answer, Call, CallHandler, ConnectOptions, ServeOptions, Session, Step } from "../src/index.js";
import { drop, InputRequired } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { collect, intercepted, Log, Meter, Site } from "./sessions.js";
import { versionZero } from "./versionzero.js";

const day: number = 86_400_000;
const codeOf = (e: AetherError): string => e.code;

/** Gives the same reply to each question. */
async function finish(answer: Answer, reply: string = "yes"): Promise<{ text: string; questions: number }> {
  for (let questions: number = 0; ; questions++) {
    const text: string | undefined = await answer.text().catch((e: unknown) => (e instanceof InputRequired ? undefined : Promise.reject(e)));
    if (text !== undefined) return { text, questions };
    await answer.reply(reply);
  }
}

describe("the journal", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  let user: Session;
  before(async () => {
    mock.method(console, "warn", (): void => undefined); // some handlers diverge
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => site.close());

  async function serve(name: string, handler: CallHandler, options: ServeOptions = {}, connection: Partial<ConnectOptions> = {}): Promise<Session> {
    const replica: Session = await site.replica(name, connection);
    await replica.serve(handler, { resumable: true, ...options });
    return replica;
  }

  async function start(name: string, handler: CallHandler, options: ServeOptions = {}): Promise<Answer> {
    await serve(name, handler, options);
    return user.call(`tb::demo::${name}`, "");
  }

  test("retries a step with one key, and keeps only the output and the state of its last try", async () => {
    const keys: string[] = [];
    const answer: Answer = await start("tries", async (call) => {
      await call.step({ name: "flaky", attempts: 5, backoffMs: 1 }, async (step) => {
        const tries: number = keys.push(step.key);
        await Promise.all([call.write(`try ${tries}, `), call.state.put(`key ${tries}`, "")]);
        if (tries < 3) throw new Error("again");
      });
      await call.step({ name: "hopeless", attempts: 5 }, () => Promise.reject(drop(keys.push("dropped")))).catch(() => undefined);
      await call.write((await collect(call.state.list())).map((entry) => entry.key).join());
    });
    assert.deepEqual([await answer.text(), keys], ["try 3, key 3", [keys[0], keys[0], keys[0], "dropped"]]);
  });

  test("starts no try before the last has returned, and leaves only the final one behind", async () => {
    const log: string[] = [];
    const slow = async (step: Step): Promise<void> => {
      log.push("began");
      await once(step.signal, "abort");
      await new Promise((resolve) => log.length === 1 && setTimeout(resolve, 20));
      log.push("returned");
      await step.write("late");
    };
    const answer: Answer = await start("slow", (call) => call.step({ name: "slow", attempts: 2, timeoutMs: 1, backoffMs: 0 }, slow).catch((e) => call.write(e.details.reason)));
    assert.deepEqual([await answer.text(), log], ["CLIENT_TIMEOUT: the try took more than 1 ms", ["began", "returned", "began"]]);
  });

  test("gives a typed result in each run, and a JSON answer", async () => {
    const seen: Date[] = [];
    const answer: Answer = await start("typed", async (call) => {
      const receipt = await call.step({ name: "charge", parse: z.object({ at: z.coerce.date() }).parse }, () => ({ at: new Date(7) }));
      seen.push(receipt.at);
      await call.sleep(1);
      for (const [json, name] of [["1", ""], ["[2]", ""], ["3", "other"]] as const) await call.writeData("application/json", json, { name });
    });
    assert.deepEqual([await answer.json(), seen], [[2], [new Date(7), new Date(7)]]);
    await assert.rejects((await start("textual", (call) => call.write("1"))).json(), /no JSON part/);
  });

  test("does not store a Map or a Set as an empty object", async () => {
    for (const [name, value] of Object.entries({ set: new Set([7]), map: { prices: new Map([[7, 1]]) } })) {
      await assert.rejects((await start(`lossy-${name}`, (call) => call.step("read", () => value))).text(), /has a Map or a Set/);
    }
    const listed = Object.assign(new Set([7]), { toJSON: (): number[] => [7] });
    assert.equal(await (await start("listed", async (call) => call.write(`${await call.step("read", () => listed)}`))).text(), "7");
  });

  test("keeps a result that the handler changes", async () => {
    const answer: Answer = await start("bytes", async (call) => {
      await call.state.put("key", Uint8Array.of(2));
      for (const bytes of [await call.step("bytes", () => Uint8Array.of(1)), await call.state.get("key")]) {
        await call.write(`${bytes}`);
        bytes?.fill(9);
      }
      await call.sleep(1);
      await call.sleep(1);
    });
    assert.equal(await answer.text(), "12");
  });

  test("withdraws the waits of a timeout that has passed, and those that lose a race", async () => {
    const answer: Answer = await start("limits", async (call) => {
      await call.write(await call.timeout(50, () => call.timeout(day, () => call.sleep(day))).then(String, codeOf));
      const race: AbortController = new AbortController();
      await Promise.race([call.ask("Never?", { signal: race.signal }), call.step("quick", () => 1)]);
      race.abort();
      await call.write(` ${(await call.timeout(day, () => call.ask("Now?"))).text}`);
    });
    assert.deepEqual(await finish(answer), { text: "CLIENT_TIMEOUT yes", questions: 1 });
  });

  test("gives a new attempt the reply that a failure has overtaken", async () => {
    const [wake, checking, replied] = [deferred<void>(), deferred<void>(), deferred<void>()];
    await serve("stock", () => wake.promise);
    const handle: CallHandler = async (call) => {
      const child: Answer = await call.call("tb::demo::stock", "");
      const failed: AbortController = new AbortController();
      const asking = call.ask("Go?", { signal: failed.signal });
      const check = async (): Promise<void> => {
        checking.resolve();
        await replied.promise;
        if (call.attempt === 1) throw new Error("it is down");
      };
      const watching = child.text().then(() => call.step("check", check));
      await Promise.allSettled([asking, watching.catch(() => failed.abort())]);
      await call.write((await asking).text);
    };
    await serve("overtaken", handle);
    const answer: Answer = await user.call("tb::demo::overtaken", "", { attempts: 2 });
    await assert.rejects(answer.text(), InputRequired);
    wake.resolve();
    await checking.promise;
    await answer.reply("yes");
    replied.resolve();
    assert.equal(await answer.text(), "yes");
  });

  for (const timer of ["sleep", "timeout"]) {
    test(`asks once although I/O has swapped the equal ${timer}s of two branches`, async () => {
      let runs: number = 0;
      const answer: Answer = await start(`swapped-${timer}`, async (call) => {
        const [first, fetched] = [runs++ % 2 ? "a" : "b", deferred<void>()];
        const branch = async (name: string): Promise<string> => {
          await (name === first ? delay(20) : fetched.promise);
          fetched.resolve();
          const ask = async (): Promise<string> => (await call.ask(`${name}?`)).text;
          return timer === "sleep" ? call.sleep(1).then(ask) : call.timeout(day, ask);
        };
        await call.write((await Promise.all(["a", "b"].map(branch))).join());
        await call.ask("More?");
      });
      assert.deepEqual(await finish(answer), { text: "yes,yes", questions: 3 });
    });
  }

  test("resets nothing for a step that has written an empty text", async () => {
    const answer: Answer = await start("empty", async (call) => {
      await call.step("silent", (step) => step.write(""));
      await call.write("text");
      await call.sleep(1);
    });
    assert.deepEqual((await collect(answer)).map((event) => event.kind).filter((kind) => kind !== "status"), ["text"]);
  });

  test("asks nothing twice if the I/O of an independent branch is slower in a replay", async () => {
    let runs: number = 0;
    const answer: Answer = await start("slower", async (call) => {
      const fetching = new Promise((resolve) => setTimeout(resolve, ++runs === 2 ? 3000 : 1));
      const noted = fetching.then(() => call.step("note", () => 1));
      await Promise.all([noted, call.step("other", () => noted)]);
      await call.ask("Go?");
    });
    assert.equal((await finish(answer)).questions, 1);
  });

  test("starts no step whose time limit has passed while the call had no worker", async () => {
    const [log, begun] = [[] as string[], deferred<void>()];
    const handler = (worker: string) => async (call: Call) => {
      const pay = (): Promise<never> => new Promise(() => log.push(worker));
      const paying = call.timeout(300, () => call.step("pay", pay)).then(String, codeOf);
      await call.step("begun", () => begun.resolve());
      await call.write(await paying);
    };
    const old: Session = await serve("missed", handler("old"));
    const answer: Answer = await user.call("tb::demo::missed", "");
    await begun.promise;
    await old.close({ timeoutMs: 0 });
    await new Promise((resolve) => setTimeout(resolve, 400));
    await serve("missed", handler("new"));
    assert.deepEqual([await answer.text(), log.includes("new")], ["CLIENT_TIMEOUT", false]);
  });

  test("hands a step over between two tries, and keeps their count", async () => {
    const tries = new Log<string>();
    const handler = (worker: string) => async (call: Call) => {
      const decline = (): Promise<never> => {
        if (worker === "old") void old.close();
        tries.add(worker);
        return Promise.reject(new Error("declined"));
      };
      await call.write(await call.step({ name: "card", attempts: 2, backoffMs: 1000 }, decline).catch(codeOf));
    };
    const old: Session = await serve("handover", handler("old"));
    const answer: Answer = await user.call("tb::demo::handover", "");
    await tries.first(1);
    await serve("handover", handler("new"));
    assert.deepEqual([await answer.text(), tries.items.length], ["CLIENT_STEP_FAILED", 2]);
  });

  test("starts no compensation while a function ignores its time limit", async () => {
    const [log, proceed] = [[] as string[], deferred<void>()];
    const answer: Answer = await start("overrun", async (call) => {
      await call.step({ name: "charge", timeoutMs: 1 }, () => proceed.promise.then(() => log.push("charge"))).catch(codeOf);
      setTimeout(proceed.resolve, 200);
      await call.step("refund", () => log.push("refund"));
    });
    assert.deepEqual([await answer.text(), log], ["", ["charge", "refund"]]);
  });

  for (const early of [false, true]) {
    test(`keeps a step that has ended after Stop for ${early ? "an early" : "a later"} retry`, async () => {
      const [charges, proceed, receipt] = [new Log<number>(), deferred<void>(), "r".repeat(2 << 20)];
      const handler = async (call: Call): Promise<void> => {
        if (call.text) return;
        await call.write("Hello. ");
        const result: string = await call.step("charge", async (step) => {
          await step.write("Charging. ");
          await call.state.put("receipt", receipt);
          charges.add(call.attempt);
          if (call.attempt === 1) await Promise.all([once(step.signal, "abort"), proceed.promise]);
          void step.write("Charged. ");
          return receipt;
        });
        await call.write(`${result.length} ${(await call.state.get("receipt"))?.length}`);
      };
      const answer: Answer = await start(`stopped-${early}`, handler, { concurrency: early ? 3 : 1 });
      await charges.first(1);
      await answer.cancel();
      if (early) await user.retryTask(answer.id);
      else proceed.resolve();
      await (await user.call(`tb::demo::stopped-${early}`, "a slot is free")).text();
      proceed.resolve();
      if (!early) await user.retryTask(answer.id);
      assert.deepEqual([await answer.text(), charges.items], [`Hello. Charging. Charged. ${2 << 20} ${2 << 20}`, [1]]);
    });
  }

  test("says that a retry has not repeated a final failure", async () => {
    const answer: Answer = await start("final", (call) => call.step("card", () => Promise.reject(new Error("declined"))).finally(() => call.step("notify", () => 1)));
    await assert.rejects(answer.text(), /declined$/);
    await user.retryTask(answer.id);
    await assert.rejects(answer.text(), /declined; the step was not run again/);
  });

  test("stores the steps that a handler does not wait for", async () => {
    const log: string[] = [];
    const answer: Answer = await start("careless", async (call) => {
      await call.sleep(1);
      void call.step("audit", (step) => step.write(`audit ${log.push("")}`));
    });
    assert.equal(await answer.text(), "audit 1");
  });

  test("cleans up after Stop, and tells a release from a cancellation", async () => {
    const [log, running] = [new Log<string>(), deferred<void>()];
    await serve("cleaner", (call) => log.add(`parent ${call.parentStatus}`));
    const answer: Answer = await start("booking", async (call) => {
      call.signal.addEventListener("abort", () => log.add(`released ${call.released}`));
      await assert.rejects((await call.call("tb::demo::cleaner", "", { afterEnd: true })).text(), /afterEnd/);
      await call.sleep(1);
      await call.step("book", (step) => Promise.all([once(step.signal, "abort"), running.resolve()]));
    });
    await running.promise;
    assert.deepEqual(log.items, ["released true"]);
    await answer.cancel();
    assert.deepEqual((await log.first(3)).sort(), ["parent cancelled", "released false", "released true"]);
  });

  test("fails a call of version 0 whose handler varies before its question, unless that has a key", async () => {
    let runs: number = 100;
    const handler = (key: string) => async (call: Call) => {
      await call.write(`run ${runs++} `);
      await call.ask("Pay?", { key });
    };
    assert.deepEqual(await finish(await start("keyed", handler("pay"))), { text: "run 101 ", questions: 1 });
    await assert.rejects(finish(await start("varying", handler(""), versionZero)), /CLIENT_DIVERGED: .* before the question "Pay\?"/);
  });

  test("replays a large read of a child and of the state, and files", async () => {
    let children: number = 0;
    await serve("large", (call) => call.write(String(++children).repeat(100_000)));
    const answer: Answer = await start("reader", async (call) => {
      await call.writeFile(new File(["a"], "a.txt"));
      const text: string = await (await call.call("tb::demo::large", "", { files: [new File(["b"], "b.txt")] })).text();
      await call.state.put("large", text.repeat(22));
      const value: Uint8Array | undefined = await call.state.get("large");
      await call.state.delete("large");
      await call.ask("Go?");
      await call.write(`${text.length} ${value?.length} ${value?.every((byte) => byte === 49)}`);
    });
    assert.deepEqual([await finish(answer), answer.files.length, children], [{ text: "100000 2200000 true", questions: 1 }, 1, 1]);
  });

  test("continues a call without a key seed with the keys that it has stored", async () => {
    const handler = async (call: Call): Promise<void> => {
      await call.write(`${(await call.ask("Pay?", { data: { amount: 5 } })).text} `);
      await call.write(await call.step("pay", (step) => step.key));
    };
    const meter: Meter = new Meter();
    // Like a browser, this worker keeps no order, so the gateway gives the call no seed.
    const old: Session = await site.replica("upgrade", intercepted(meter.interceptor), { ...platform(), asyncStorage: undefined });
    await old.serve(handler, { resumable: true });
    const answer: Answer = await user.call("tb::demo::upgrade", "");
    await assert.rejects(answer.text(), InputRequired);
    const keyOf = (text: string): string => createHash("sha256").update(text).digest("base64url");
    assert.equal(meter.frames.flatMap((frame) => (frame.case === "taskOp" && frame.value.waitSpec?.key) || [])[0], keyOf('["Pay?","application/json","{\\"amount\\":5}",[],[]]'));
    await old.close();
    await serve("upgrade", handler);
    assert.deepEqual(await finish(answer), { text: `yes ${keyOf(`${answer.id}/pay`)}`, questions: 1 });
  });

  // A strict call adds a write if a step takes 10 ms, which depends on the machine.
  test("costs one write for a sequential step", async () => {
    const meter: Meter = new Meter();
    await serve("cheap", async (call) => {
      for (let i: number = 0; i < 5; i++) await call.step(`step ${i}`, (step) => Promise.all([step.write("."), call.state.put("last", `${i}`)]));
    }, versionZero, intercepted(meter.interceptor));
    assert.equal(await (await user.call("tb::demo::cheap", "")).text(), ".....");
    const stores = meter.frames.filter((f) => (f.case === "appendTaskEvents" ? f.value.events.length > 0 : ["writeJournal", "saveStep", "callStateOp"].includes(f.case ?? "")));
    assert.deepEqual(stores.map((frame) => frame.case), Array(5).fill("writeJournal"));
  });

  test("stores steps that end together in one write", async () => {
    const [meter, begun] = [new Meter(), new Log<string>()];
    const work = async (step: Step): Promise<void> => {
      begun.add(step.key);
      await begun.first(3);
      await step.write(".");
    };
    await serve("together", (call) => Promise.all(["a", "b", "c"].map((name) => call.step(name, work))), {}, intercepted(meter.interceptor));
    assert.equal(await (await user.call("tb::demo::together", "")).text(), "...");
    assert.equal(meter.frames.filter((frame) => frame.case === "writeJournal").length, 2); // the first has their begins
  });

  test("reads no result again on the worker that has stored it", async (t) => {
    for (const rounds of process.env["AETHER_TEST_LONG"] ? [10, 100] : [4]) {
      const meter: Meter = new Meter();
      await serve(`rounds${rounds}`, async (call) => {
        for (let i: number = 0; i < rounds; i++) await call.step(`step ${i}`, () => "x".repeat(20_000)).then(() => call.ask("Go on?"));
      }, {}, intercepted(meter.interceptor));
      await finish(await user.call(`tb::demo::rounds${rounds}`, ""));
      t.diagnostic(`${rounds} rounds read ${meter.received} bytes`);
      assert.ok(meter.received < rounds * 3000, `${meter.received} bytes`);
    }
  });
});
