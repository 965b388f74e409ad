import assert from "node:assert/strict";
import { once } from "node:events";
import { after, before, describe, test } from "node:test";
import { platform } from "../src/environment.js";
import { deferred } from "../src/events.js";
import type { AetherError, Answer, Call, CallHandler, ServeOptions, Session } from "../src/index.js";
import { InputRequired, retryAfter } from "../src/index.js";
import { hangGuardMs } from "./server.js";
import { collect, Log, Site } from "./sessions.js";

const codeOf = (e: AetherError): string => e.code;

function asked(answer: Answer): Promise<InputRequired> {
  return answer.text().then(
    (text: string): never => assert.fail(`the call completed with "${text}"`),
    (e: unknown): InputRequired => (e instanceof InputRequired ? e : assert.fail(e as Error)),
  );
}

describe("a resumable handler", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  async function serve(name: string, handler: CallHandler, options: ServeOptions = {}): Promise<Session> {
    const replica: Session = await site.replica(name);
    await replica.serve(handler, { resumable: true, ...options });
    return replica;
  }

  const ask = async (name: string, text: string = ""): Promise<Answer> => (await site.user(name)).call(`tb::demo::${name}`, text);

  test("continues on another replica after a question and a sleep, without a reset or a repeated step", async () => {
    const log: string[] = [];
    const handler = async (call: Call): Promise<void> => {
      await call.write(`${call.text}: `);
      const draft = await call.step("draft", async () => {
        log.push("draft");
        await call.write("drafted, ");
        return { at: new Date(0), gone: undefined };
      });
      assert.deepEqual(draft, { at: "1970-01-01T00:00:00.000Z" });
      assert.deepEqual(await call.step("bytes", () => Buffer.of(0, 255)), Uint8Array.of(0, 255));
      await call.writeData("application/json", "1");
      const reply = await call.ask("Mail?", { data: { b: 1, a: [2] }, choices: ["yes", "no"] });
      await call.sleep(1);
      assert.equal(await call.step("mail", () => void log.push("mail")), null);
      await call.write(`${reply.text} by ${reply.by}`);
    };
    const old: Session = await serve("plan", handler);
    const answer: Answer = await ask("plan", "news");
    const { id, text, data, choices } = await asked(answer);
    assert.deepEqual([id, text, data, choices], [answer.question, "Mail?", { a: [2], b: 1 }, ["yes", "no"]]);
    await old.close();
    await assert.rejects(answer.reply("maybe"), { code: "ERR_INVALID_ARGUMENT" });
    await answer.reply("yes");
    await serve("plan", handler);
    assert.deepEqual([await answer.text(), log], ["news: drafted, yes by plan", ["draft", "mail"]]);
    const kinds: string[] = (await collect(await (await site.user("plan")).attach(answer.id))).map((e) => e.kind);
    assert.deepEqual(kinds.filter((kind) => kind === "reset" || kind === "data"), ["data"]);
  });

  test("answers with the string that it returns, unless it has written an answer", async () => {
    const stream = async (call: Call): Promise<string> => call.write("streamed").then((): string => "streamed");
    const handler = async (call: Call): Promise<string> => {
      if (call.text === "own") await stream(call);
      if (call.text === "step") await call.step("model", () => stream(call));
      if (call.text === "named") await call.write("thinking", { name: "reasoning" });
      await call.sleep(1);
      return "returned";
    };
    await serve("returns", handler);
    const texts: Promise<string>[] = ["nothing", "named", "own", "step"].map(async (text: string) => (await ask("returns", text)).text());
    assert.deepEqual(await Promise.all(texts), ["returned", "returned", "streamed", "streamed"]);
    await serve("plain-return", (call: Call): string => `Refunded ${call.text}.`, { resumable: false });
    assert.equal(await (await ask("plain-return", "7")).text(), "Refunded 7.");
  });

  test("cannot pass an open question through a catch or a race, and frees its slot", async () => {
    const log: string[] = [];
    const aborted = new Log<string>();
    const handler = async (call: Call): Promise<void> => {
      call.signal.addEventListener("abort", () => aborted.add(call.signal.reason.code));
      const slow = call.step("slow", () => new Promise((resolve) => setTimeout(resolve, 20)).then(() => log.push(`slow ${call.signal.aborted}`)));
      const reply = call.ask("Pay?").catch(() => log.push("caught"));
      await (call.text === "race" ? Promise.race([reply, once(call.signal, "abort")]) : Promise.all([reply, slow]));
      await call.step("pay", () => log.push("paid")).catch(() => log.push("caught"));
      log.push("ended");
    };
    await serve("catch", handler, { concurrency: 1 });
    for (const text of ["catch", "race"]) await asked(await ask("catch", text));
    assert.deepEqual([log, await aborted.first(2)], [["slow false", "slow false"], ["CLIENT_RELEASED", "CLIENT_RELEASED"]]);
  });

  test("opens concurrent questions one at a time, and after a change asks those again that it cannot tell apart", async () => {
    let amount: number = 10;
    await serve("many", async (call) => {
      const replies = await Promise.all([call.ask("Again?"), call.ask("Again?"), call.ask("Pay?", { data: { amount } })]);
      await call.write(replies.map((r) => r.text).join());
    });
    const answer: Answer = await ask("many");
    const seen: unknown[] = [];
    for (const reply of ["a", "b", "ten", "c", "d", "twenty"]) {
      const question: InputRequired = await asked(answer);
      seen.push(question.data ?? question.text);
      if (reply === "ten") amount = 20;
      await answer.reply(reply);
    }
    assert.deepEqual([await answer.text(), seen], ["c,d,twenty", ["Again?", "Again?", { amount: 10 }, "Again?", "Again?", { amount: 20 }]]);
  });

  test("gets the reply of an approver, and an error for a question that expires", async () => {
    const boss: Session = await site.user("boss");
    await serve("approve", async (call) => {
      await call.write(await call.ask("Quick?", { timeoutMs: 1 }).then(() => "answered", codeOf));
      const reply = await call.ask("Pay?", { approvers: ["boss"], data: Uint8Array.of(7) });
      await call.write(` ${reply.by} ${JSON.stringify(reply.json())}`);
    });
    const answer: Answer = await ask("approve");
    while ((await asked(answer)).text !== "Pay?");
    await assert.rejects(answer.reply("1"), { code: "ERR_PERMISSION_DENIED" });
    const [question, ...others] = await collect(boss.questions());
    assert.deepEqual([question?.callId, question?.data, question?.approvers, others], [answer.id, Uint8Array.of(7), ["boss"], []]);
    assert.deepEqual(await question?.decision(), { status: "open", by: "", choice: "" });
    await question?.reply({ mediaType: "application/json", data: new TextEncoder().encode("[1]") });
    assert.deepEqual(await question?.decision(), { status: "answered", by: "boss", choice: "" });
    assert.equal(await answer.text(), "CLIENT_QUESTION_EXPIRED boss [1]");
  });

  test("replays a failed step, and runs only failed steps again in a new attempt, with the same key", async () => {
    const log: string[] = [];
    const keys = new Set<string>();
    await serve("retry", async (call) => {
      await call.step("good", (step) => step.write("good ").then(() => log.push("good")));
      await call.step("busy", async (step) => {
        log.push("busy");
        keys.add(step.key);
        await step.write(`busy${log.length - 1} `);
        if (log.length === 2) throw retryAfter(new Error("429"), 1);
      });
      const bad = call.step("bad", async (step) => {
        log.push("bad");
        keys.add(step.key);
        await step.write("bad ");
        if (call.attempt === 1) throw new Error("no model");
      });
      const failure = await bad.catch((e: AetherError): AetherError => e);
      await call.sleep(1);
      if (!failure) return;
      log.push(`${failure.code} ${failure.details["step"]} ${failure.details["reason"]}`);
      throw retryAfter(failure, 1);
    });
    const answer: Answer = await (await site.user("retry")).call("tb::demo::retry", "", { attempts: 2 });
    assert.equal(await answer.text(), "good busy2 bad ");
    assert.deepEqual([log, keys.size], [["good", "busy", "busy", "bad", "CLIENT_STEP_FAILED bad no model", "bad"], 2]);
  });

  test("is released at its next step boundary when its replica closes, at no cost", async () => {
    const log = new Log<string>();
    const gate = deferred<void>();
    const handler = (name: string) => async (call: Call): Promise<void> => {
      for (const step of ["a", "b"]) {
        await call.step(step, async () => {
          log.add(`${name} ${step} ${call.attempt}`);
          await gate.promise;
          await call.write(step);
        });
      }
    };
    const old: Session = await serve("deploy", handler("old"));
    const answer: Answer = await ask("deploy");
    await log.first(1);
    const closed: Promise<void> = old.close();
    gate.resolve();
    await closed;
    await serve("deploy", handler("new"));
    assert.deepEqual([await answer.text(), log.items], ["ab", ["old a 1", "new b 1"]]);
  });

  test("gets an error that names each misuse", async () => {
    const misuses: [RegExp, (call: Call) => unknown][] = [
      [/already has a step "a"/, (call) => Promise.all([call.step("a", () => 1), call.step("a", () => 2)])],
      [/step's name is empty/, (call) => call.step("", () => 1)],
      [/ask cannot be used inside the step "a"/, (call) => call.step("a", () => call.history().then(() => call.ask("?")))],
      [/call.call cannot be used inside/, (call) => call.step("a", () => call.call("tb::demo::misuse", ""))],
      [/step "a" failed: .*BigInt/, (call) => call.step("a", () => 1n)],
      [/step "a" failed: ERR_PAYLOAD_TOO_LARGE/, (call) => call.step("a", () => new Uint8Array(101 << 20))],
      [/step "a" failed: .*surrogate pair/, (call) => call.step("a", (step) => step.write("\uD834"))],
      [/asks with call.ask/, (call) => call.needsInput("?")],
      [/approvers must be a list of 1 to 64/, (call) => call.ask("?", { approvers: [] })],
      [/data is neither a JSON value/, (call) => call.ask("?", { data: () => 1 })],
      [/ERR_PAYLOAD_TOO_LARGE: the question has/, (call) => call.ask("?".repeat(20_000))],
      [/sleep is NaN/, (call) => call.sleep(Number.NaN)],
    ];
    await serve("misuse", (call) => misuses[Number(call.text)]?.[1](call));
    const user: Session = await site.user("misuse");
    for (const [i, [message]] of misuses.entries()) await assert.rejects((await user.call("tb::demo::misuse", `${i}`)).text(), { code: "CLIENT_CALL_FAILED", message });
    await serve("plain", (call) => call.sleep(1), { resumable: false });
    await assert.rejects((await ask("plain")).text(), { message: /sleep needs the option resumable/ });
  });

  test("without AsyncLocalStorage writes through its step, and rejects a write that it cannot place", async () => {
    const page: Session = await site.replica("page", {}, { ...platform(), asyncStorage: undefined });
    const handler = async (call: Call): Promise<void> => {
      await call.write("a");
      await call.step("late", (step) => step.write("b").then(() => call.write("?"))).catch((e: Error) => call.write(/use step.write/.test(e.message) ? "c" : "!"));
      await call.step("good", (step) => call.write("d").then(() => step.write("e")));
      await call.sleep(1);
      await call.write("f");
    };
    await page.serve(handler, { resumable: true });
    assert.equal(await (await ask("page")).text(), "acdef");
  });
});
