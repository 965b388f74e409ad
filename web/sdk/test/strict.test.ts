// What the conformance scenarios and the generated handlers do not cover of strict handlers.
import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, describe, mock, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import type { Interceptor } from "@connectrpc/connect";
import { readUIMessageStream } from "ai";
import { z } from "zod";
import type { CallMessage } from "../src/ai/index.js";
import { AetherChatTransport } from "../src/ai/index.js";
import { platform } from "../src/environment.js";
import { deferred } from "../src/events.js";
import type { BrowserSend } from "../src/gen/aether/v1/browser_pb.js";
import type { AetherError, Answer, Call, CallHandler, ServeOptions, Session } from "../src/index.js";
import { drop, InputRequired, retryAfter } from "../src/index.js";
import { Accesses } from "../src/journal/accesses.js";
import { Kind, newEntry, Order } from "../src/journal/order.js";
import { hangGuardMs } from "./server.js";
import { collect, intercepted, Log, Meter, Site } from "./sessions.js";
import { versionZero } from "./versionzero.js";

const codeOf = (e: AetherError): string => e.code;
const approve = (call: Call): Promise<unknown> => call.ask("Ship?", { key: "ship" });

async function shop(call: Call): Promise<void> {
  await call.write(await call.step("charge", () => "charged"));
  await approve(call);
  await call.write(` as ${call.version}`);
}

function typo(): never {
  throw new Error("a typo");
}

async function until(condition: () => unknown): Promise<void> {
  while (!(await condition())) await delay(20);
}

/** Waits for the notice of a hold. */
async function held(answer: Answer): Promise<void> {
  for await (const event of answer) if (event.reason.includes("waits for a fix")) return;
  assert.fail("the call has completed");
}

describe("a strict handler", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  let user: Session;
  const replicas = new Map<string, Session>();
  const warnings: string[] = [];
  before(async () => {
    mock.method(console, "warn", (warning: string): number => warnings.push(warning));
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => site.close());

  /** Replaces a pool's only replica. */
  async function deploy(name: string, handler: CallHandler, options: ServeOptions = {}): Promise<Meter> {
    await replicas.get(name)?.close({ timeoutMs: 0 });
    const meter: Meter = new Meter();
    const replica: Session = await site.replica(name, intercepted(meter.interceptor));
    replicas.set(name, replica);
    await replica.serve(handler, { resumable: true, ...options });
    return meter;
  }

  async function start(name: string, handler: CallHandler, options: ServeOptions = {}): Promise<Answer> {
    await deploy(name, handler, options);
    return user.call(`tb::demo::${name}`, "");
  }

  /** Deploys while a call waits at its question, and then replies. */
  async function deployAtQuestion(answer: Answer, name: string, handler: CallHandler, options: ServeOptions = {}): Promise<Meter> {
    await assert.rejects(answer.text(), InputRequired);
    const meter: Meter = await deploy(name, handler, options);
    await answer.reply("yes");
    return meter;
  }

  test("stores and shows nothing of a run that does not fit", async () => {
    const answer: Answer = await start("silent", shop);
    const meter: Meter = await deployAtQuestion(answer, "silent", async (call) => {
      await call.write("x".repeat(2 << 20));
      await call.writeFile(new Blob(["new"]));
      await call.state.put("key", "value");
    });
    await held(answer);
    await deploy("silent", shop);
    assert.deepEqual([await answer.text(), answer.files], ["charged as 1", []]);
    assert.deepEqual(meter.frames.filter((frame) => ["writeJournal", "liveOutput", "repairOutput", "callStateOp"].includes(frame.case ?? "")), []);
  });

  test("asks a reworded question, and then shows its new output", async () => {
    const answer: Answer = await start("reworded", shop);
    await deployAtQuestion(answer, "reworded", async (call) => {
      await call.writeFile(new File(["new"], "terms"));
      await call.write(`We have ${await call.step("charge", typo)}`);
      await call.ask("Send?", { key: "ship" });
    });
    await assert.rejects(answer.text(), { message: "Send?" });
    await answer.reply("yes");
    assert.deepEqual([await answer.text(), answer.files.map(({ name }) => name)], ["We have charged", ["terms"]]);
  });

  for (const old of ["delayed", "prompt"]) {
    test(`fits its own journal when an equal question follows a ${old} one that it has asked again`, async () => {
      const asksTwice = (text: string) => async (call: Call): Promise<void> => {
        await call.write(text);
        if (text !== "prompt") await delay(20);
        await call.ask("Go?");
        await call.step("go", () => null);
        await delay(20);
        await call.ask("Go?");
      };
      const answer: Answer = await start(old, asksTwice(old));
      await deployAtQuestion(answer, old, asksTwice("a longer text"));
      for (const reply of ["again", "second"]) {
        await assert.rejects(answer.text(), InputRequired);
        await answer.reply(reply);
      }
      assert.equal(await answer.text({ onQueued: (reason) => assert.doesNotMatch(reason, /a fix/) }), "a longer text");
    });
  }

  const offer = z.object({ discount: z.number() });
  const renamed = z.object({ rebate: z.number().default(0) });
  const camelCased = offer.transform(({ discount }) => ({ rebate: discount }));
  const schemas: [name: string, old: z.ZodType, next: z.ZodType, text?: string][] = [
    ["renamed", offer, renamed],
    ["extended", offer, offer.extend({ tax: z.number().default(0) }), '[{"discount":5,"tax":0}]'],
    ["migrated", offer, camelCased, '[{"rebate":5}]'],
    ["unchanged", renamed, renamed, '[{"rebate":0}]'],
  ];
  for (const [name, old, next, text] of schemas) {
    test(`holds a call only if its new schema loses a value: ${name}`, async () => {
      const handler = (schema: z.ZodType): CallHandler => async (call: Call): Promise<void> => {
        const offers = await call.step({ name: "offers", parse: z.array(schema).parse }, () => [{ discount: 5, unused: "stripped" }]);
        await approve(call);
        await call.write(JSON.stringify(offers));
      };
      const answer: Answer = await start(`schema-${name}`, handler(old));
      await deployAtQuestion(answer, `schema-${name}`, handler(next));
      if (text === undefined) await held(answer);
      else assert.equal(await answer.text({ onQueued: (reason) => assert.doesNotMatch(reason, /a fix/) }), text);
    });
  }

  test("holds a call at an early return, and fails it at drop", async () => {
    const answer: Answer = await start("early", shop);
    await deployAtQuestion(answer, "early", () => undefined);
    await held(answer);
    await deploy("early", () => Promise.reject(drop("no longer sold")));
    await assert.rejects(answer.text(), { code: "CLIENT_CALL_FAILED", message: "no longer sold" });
  });

  test("leaves a call the rules and the version with which it began", async () => {
    const old: Answer = await start("modes", shop, versionZero);
    await deployAtQuestion(old, "modes", shop, { version: 2 });
    assert.equal(await old.text(), "charged as 0");
    const newer: Answer = await user.call("tb::demo::modes", "");
    await deployAtQuestion(newer, "modes", shop);
    await held(newer);
    await deploy("modes", shop, { version: 3 });
    assert.equal(await newer.text(), "charged as 2");
  });

  test("leaves a call of version 0 its attempts, each with one try, and does not hold its last error", async () => {
    const attempts: number[] = [];
    const mails: CallHandler = async (call) => {
      await shop(call);
      await call.step("mail", () => attempts.push(call.attempt) && typo());
    };
    const answer: Answer = await start("older", mails, { ...versionZero, attempts: 3 });
    await deployAtQuestion(answer, "older", mails, { attempts: 3, onError: "hold" });
    await assert.rejects(answer.text({ onQueued: (reason) => assert.doesNotMatch(reason, /a fix/) }), { code: "CLIENT_CALL_FAILED" });
    assert.deepEqual(attempts, [1, 2, 3]);
  });

  test("takes strict: true as another name for resumable", async () => {
    await (await site.replica("alias")).serve((call) => call.step("write", () => call.write(`version ${call.version}`)), { strict: true });
    assert.equal(await (await user.call("tb::demo::alias", "")).text(), "version 1");
  });

  test("stores the begin of a running step, so that a crash and a rename do not repeat it", async () => {
    await deploy("crash", (call) => call.step("charge", ({ signal }) => once(signal, "abort").then(typo)));
    const answer: Answer = await user.call("tb::demo::crash", "");
    await until(async () => (await site.gateway.command("calls", "list", "--version", "1")).includes(answer.id));
    await deploy("crash", (call) => call.step("pay", typo));
    await held(answer);
    await answer.cancel();
  });

  test("gives its attempts to the steps, and none to the call", async () => {
    const log: string[] = [];
    const flaky = (): Promise<never> => Promise.reject(new Error(String(log.push("try"))));
    const answer: Answer = await start("tries", (call) => call.step({ name: "flaky", backoffMs: 0 }, flaky).finally(() => call.step("free", () => log.push("free"))), { attempts: 3 });
    await assert.rejects(answer.text(), { code: "CLIENT_CALL_FAILED" });
    assert.deepEqual([log, (await user.task(answer.id)).attempt], [["try", "try", "try", "free"], 1]);
    assert.ok(warnings.includes(`aether: try 2 of the step "flaky" of call ${answer.id} failed; retrying: 2`));
  });

  test("repeats a step after retryAfter until a time limit, and frees the worker for a long wait", async () => {
    let tries: number = 0;
    const answer: Answer = await start("limited", async (call) => {
      await call.step("busy", () => ++tries < 14 && Promise.reject(retryAfter("busy", tries === 12 ? 1000 : 1)));
      await call.write(await call.timeout(100, () => call.step("never", () => Promise.reject(retryAfter("busy", 3_600_000)))).catch(codeOf));
    });
    assert.deepEqual([await answer.text(), tries], ["CLIENT_TIMEOUT", 14]);
    const sleeper: Answer = await start("limited", (call) => call.step("never", () => Promise.reject(retryAfter("busy", 3_600_000))));
    for await (const { status } of sleeper) if (status === "hibernated") break;
    await sleeper.cancel();
  });

  test("keeps a changed key for its running step", async () => {
    const [changed, done] = [deferred<void>(), deferred<void>()];
    const seen: unknown[] = [];
    const answer: Answer = await start("owner", async (call) => {
      await call.state.put("key", "stored");
      const owner = call.step("owner", () => call.state.put("key", "new").then(changed.resolve).then(() => done.promise));
      await changed.promise;
      seen.push(await call.state.get("key").catch(codeOf), await call.state.delete("key").catch(codeOf));
      await assert.rejects(call.step({ name: "other", attempts: 3 }, () => call.state.put("key", String(seen.push("try")))), /belongs to the running step "owner"/);
      for (const { value } of await collect(call.state.list())) seen.push(Buffer.from(value).toString());
      done.resolve();
      await owner;
      await call.write(new TextDecoder().decode(await call.state.get("key")));
    });
    assert.deepEqual([await answer.text(), seen], ["new", ["ERR_INVALID_ARGUMENT", "ERR_INVALID_ARGUMENT", "try", "stored"]]);
  });

  for (const ending of ["failed", "cancelled"]) {
    test(`restarts a ${ending} child only in a run that fits`, async () => {
      const runs = new Log<string>();
      await (await site.replica(`${ending}-child`)).serve(async (call) => {
        runs.add(call.id);
        await call.write(`run ${runs.items.length}`);
        if (runs.items.length === 1) await (ending === "failed" ? typo() : once(call.signal, "abort"));
      });
      const create = (call: Call): Promise<Answer> => call.call(`tb::demo::${ending}-child`, "", { key: "child", relay: true });
      const parent: CallHandler = async (call) => {
        const child: Answer = await create(call);
        await call.step("old", () => null);
        await child.text();
      };
      const answer: Answer = await start(ending, parent);
      await runs.first(1);
      if (ending === "cancelled") {
        for await (const { text } of answer) if (text) break;
        await answer.cancel();
      }
      await assert.rejects(answer.text());
      const meter: Meter = await deploy(ending, (call) => create(call).then(() => call.step("new", typo)));
      await site.gateway.command("tasks", "retry", answer.id);
      await held(answer);
      await deploy(ending, parent);
      assert.deepEqual([await answer.text(), meter.frames.some((frame) => frame.case === "createTask")], ["run 2", false]);
    });
  }

  test("replays more steps than one request can read", async () => {
    const many: CallHandler = async (call) => {
      const results: number[] = await Promise.all(Array.from({ length: 1100 }, (_, item) => call.step(`item ${item}`, () => item)));
      await approve(call);
      await call.write(String(new Set(results).size));
    };
    const answer: Answer = await start("many", many);
    await deployAtQuestion(answer, "many", many);
    assert.equal(await answer.text(), "1100");
  });

  test("shows a hold to readers and in a chat, until Stop", async () => {
    let runs: number = 0;
    await deploy("chat", (call) => (runs++ === 0 ? call.sleep(1) : typo()));
    const transport = new AetherChatTransport({ session: user, to: "tb::demo::chat" });
    const messages: CallMessage[] = [{ id: "1", role: "user", parts: [{ type: "text", text: "Hi" }] }];
    const stream = await transport.sendMessages({ chatId: "held", trigger: "submit-message", messageId: undefined, messages, abortSignal: undefined });
    let last: CallMessage["metadata"];
    for await (const { metadata } of readUIMessageStream<CallMessage>({ stream })) {
      if (metadata?.held && !last?.held) {
        assert.equal((await transport.history("held")).at(-1)?.metadata?.held, true);
        const reading: AbortController = new AbortController();
        const reader: Answer = await user.attach(metadata.callId);
        await assert.rejects(reader.text({ signal: reading.signal, onQueued: (reason) => reading.abort(new Error(reason)) }), /waits for a fix/);
        await transport.cancel("held");
      }
      last = metadata;
    }
    assert.deepEqual([last?.status, last?.held], ["cancelled", false]);
  });

  test("holds a call below its oldest version, if the gateway has assigned it", async () => {
    const answer: Answer = await start("pinned", shop);
    await assert.rejects(answer.text(), InputRequired);
    await replicas.get("pinned")?.close();
    const withoutVersions: Interceptor = (next) => (request) => {
      const { frame } = request.message as BrowserSend;
      for (const { payload } of frame ? [frame, ...frame.batch] : []) if (payload.case === "serveCalls") delete payload.value.versions;
      return next(request);
    };
    await (await site.replica("pinned", intercepted(withoutVersions))).serve(shop, { resumable: true, version: 2, oldest: 2 });
    await answer.reply("yes");
    await held(answer);
    assert.match(await site.gateway.command("calls", "errors", answer.id), /version 1, and the handler takes 2 to 2/);
    await answer.cancel();
  });

  test("rejects version, oldest and onError in a plain handler", async () => {
    const replica: Session = await site.replica("lenient");
    for (const option of [{ version: 2 }, { oldest: 1 }, { onError: "hold" }] as const) {
      await assert.rejects(replica.serve(shop, option), { code: "ERR_INVALID_ARGUMENT", message: /needs the option resumable/ });
    }
  });

  test("rejects wrong options, and those for deploys in a runtime without AsyncLocalStorage", async () => {
    const replica: Session = await site.replica("page", {}, { ...platform(), asyncStorage: undefined });
    for (const wrong of [{ version: 0 }, { version: 2 ** 31 }, { strict: false }]) {
      await assert.rejects(replica.serve(shop, { resumable: true, ...wrong }), { code: "ERR_INVALID_ARGUMENT" });
    }
    for (const option of [{ strict: true }, { version: 2 }, { oldest: 1 }, { onError: "hold" }] as const) {
      await assert.rejects(replica.serve(shop, { resumable: true, ...option }), { code: "ERR_NOT_IMPLEMENTED", message: /AsyncLocalStorage/ });
    }
  });
});

test("in a call of version 0, a repeated change of the state is compared whole", () => {
  const order: Order = new Order();
  const value = (last: number): Uint8Array => new Uint8Array(5000).fill(last, -1);
  const first: Accesses = new Accesses(order, "step", "key");
  first.noteChange(value(1), 1);
  order.apply(newEntry({ kind: Kind.RESULT, id: "step:other#0", result: { included: first.encode(2) } }));
  assert.deepEqual([1, 2].map((last) => new Accesses(order, "step", "key").noteChange(value(last), 1)), [false, true]);
});

test("a step whose result exceeds the quota runs once", async (t) => {
  const site: Site = await Site.start({ AETHER_LIMITS_STORED_BYTES_PER_WORKSPACE: "100KB" });
  t.after(() => site.close());
  let runs: number = 0;
  const pay = (): string => String(++runs).repeat(200_000);
  await (await site.replica("bank")).serve(async (call) => void (await call.step("pay", pay)), { resumable: true });
  const answer: Answer = await (await site.user("ann")).call("tb::demo::bank", "", { attempts: 2 });
  await assert.rejects(answer.text(), /ERR_QUOTA_EXCEEDED/);
  assert.equal(runs, 1);
});
