// What an agent of the AI SDK remembers of calls that do not complete. AETHER_TEST_CONVERSATIONS sets the number of random ones.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { APICallError, isStepCount } from "ai";
import type { AgentOptions } from "../src/agent/index.js";
import { CALLER, serveAgent } from "../src/agent/index.js";
import { deferred } from "../src/events.js";
import type { AetherError, Answer, AskOptions, Session } from "../src/index.js";
import { InputRequired, standardEventOf, toolApprovalOf, withNote } from "../src/index.js";
import type { Response } from "./bank.js";
import { Bank, overloaded, playDirectly, readWithApprovals, stalls } from "./bank.js";
import type { Random } from "./random.js";
import { pick, seeded } from "./random.js";
import { collect, intercepted, Meter, Site } from "./sessions.js";
import { versionZero } from "./versionzero.js";

const long: boolean = Boolean(process.env["AETHER_TEST_LONG"]);
const conversations: number = Number(process.env["AETHER_TEST_CONVERSATIONS"] ?? (long ? 50 : 3));
const toolResultType: string = "application/vnd.aether.tool-result+json";
const noRetries = { maxRetries: 0 };

/** Returns a line for each part of a request to the model. */
function linesOf(bank: Bank, request: number = -1): string[] {
  const parts = bank.model.doStreamCalls.at(request)?.prompt.flatMap(({ content }) => (typeof content === "string" ? [] : [...content])) ?? [];
  return parts.map((part) => {
    if (part.type === "tool-call") return `call ${part.toolCallId}`;
    if (part.type === "tool-result") return `result ${part.toolCallId} ${JSON.stringify("value" in part.output ? part.output.value : part.output.reason)}`;
    return part.type === "text" ? part.text : part.type;
  });
}

describe("the memory of an agent of the AI SDK", { concurrency: 6, timeout: 1_200_000 }, () => {
  let site: Site;
  let user: Session;
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => site.close());

  async function serve(name: string, { agent }: Bank, options: AgentOptions = {}, meter?: Meter): Promise<Session> {
    const replica: Session = await site.replica(name, meter && intercepted(meter.interceptor));
    await serveAgent(replica, agent, options);
    return replica;
  }
  const ask = (name: string, text: string, options: AskOptions = {}): Promise<Answer> => user.call(`tb::demo::${name}`, text, { contextId: name, ...options });
  const say = async (name: string, text: string): Promise<string> => (await ask(name, text)).text();

  async function askUntilQuestion(name: string, text: string): Promise<Answer> {
    const answer: Answer = await ask(name, text);
    await assert.rejects(answer.text(), InputRequired);
    return answer;
  }

  test("has a denial when the limit rises at a second question", async () => {
    const [control, bank] = [new Bank([[500, 600], "Done."]), new Bank([[500, 600], "Done."])];
    await playDirectly(control, ["pay"], [false, true]);
    await serve("limit", bank);
    const answer: Answer = await askUntilQuestion("limit", "pay");
    await answer.reply("deny");
    await assert.rejects(answer.text(), InputRequired);
    bank.limit = 1000;
    await readWithApprovals(answer, [true]);
    assert.deepEqual([bank.paid, bank.prompts], [[600], control.prompts]);
  });

  test("has a payment after the model's error", async () => {
    const [control, bank] = [new Bank([[5], "Paid."], { stopWhen: isStepCount(1) }), new Bank([[5], overloaded, "Paid."], noRetries)];
    await playDirectly(control, ["pay", "pay"], []);
    await serve("error", bank);
    await assert.rejects(say("error", "pay"), /overloaded/);
    await say("error", "pay");
    assert.deepEqual(bank.prompts.at(-1), control.prompts.at(-1));
  });

  test("has the payment and the text that the user saw before Stop", async () => {
    const [control, bank] = [new Bank([[5, 13], "I have", "Yes.", "Bye."]), new Bank([[5, 13], stalls("I have"), "Yes.", "Bye."])];
    await playDirectly(control, ["pay", "did it work?", "thanks"], []);
    await serve("stop", bank);
    const answer: Answer = await ask("stop", "pay");
    for await (const event of answer) if (event.text.includes("I have")) break;
    await answer.cancel();
    await say("stop", "did it work?");
    await say("stop", "thanks");
    assert.deepEqual(bank.prompts, control.prompts);
  });

  test("has the error of an invalid tool call that the user saw before Stop", async () => {
    const asked = deferred<void>();
    const bank = new Bank([[0], () => new Promise(() => asked.resolve()), "Sorry."]);
    await serve("invalid", bank);
    const answer: Answer = await ask("invalid", "pay");
    for await (const event of answer) if (event.mediaType === toolResultType) break;
    await asked.promise;
    await answer.cancel();
    await say("invalid", "did it work?");
    assert.match(linesOf(bank).join("\n"), /result 1.0 .*Invalid input/);
  });

  test("shows a result in the write that stores it, although its upload takes time", async () => {
    const [bank, meter] = [new Bank([[5], "Paid."]), new Meter()];
    const replica: Session = await serve("upload", bank, {}, meter);
    bank.receipt = () => "x".repeat(replica.maxPayloadBytes);
    const shown = (await collect(await ask("upload", "pay"))).filter((event) => event.mediaType === toolResultType);
    const appended = meter.frames.flatMap((frame) => (frame.case === "appendTaskEvents" ? frame.value.events : []));
    assert.deepEqual([shown.length, appended.filter((event) => event.mediaType === toolResultType).length], [1, 0]);
  });

  test("has the texts that two Stops in a row have cut off", async () => {
    const bank = new Bank([stalls("One"), stalls("Two"), "Yes."]);
    await serve("stops", bank);
    for (const text of ["One", "Two"]) {
      const answer: Answer = await ask("stops", "count");
      for await (const event of answer) if (event.text.includes(text)) break;
      await answer.cancel();
    }
    await say("stops", "done?");
    assert.deepEqual(linesOf(bank), ["count", "One", "count", "Two", "done?"]);
  });

  test("has the requests that were stopped in the queue, each once", async () => {
    const bank = new Bank([stalls("I have"), "Yes.", "Bye."]);
    await serve("queue", bank);
    const running: Answer = await ask("queue", "pay");
    for await (const event of running) if (event.text.includes("I have")) break;
    const stopped: string[] = ["a", "b", "c", "d"];
    for (const text of stopped) await (await ask("queue", text)).cancel();
    await (await ask("queue", "read", { files: [new File(["%PDF-"], "a.pdf")] })).cancel();
    await (await ask("another", "secret", { contextId: "queue" })).cancel();
    await running.cancel();
    await say("queue", "there?");
    await say("queue", "thanks");
    assert.deepEqual(linesOf(bank), ["pay", "I have", ...stopped, "read", "file", "there?", "Yes.", "thanks"]);
  });

  test("calls the outcome of an approved tool unknown if Stop interrupts it", async () => {
    const [bank, paying] = [new Bank([[500, 600], "Perhaps."]), deferred<void>()];
    bank.receipt = () => new Promise(() => paying.resolve());
    await serve("unknown", bank);
    const answer: Answer = await askUntilQuestion("unknown", "pay");
    await answer.reply(withNote("deny", "Too much."));
    await assert.rejects(answer.text(), InputRequired);
    await answer.reply("approve");
    await paying.promise;
    await answer.cancel();
    await say("unknown", "did it work?");
    assert.match(linesOf(bank).join("\n"), /result 1.0 .*Too much.*\nresult 1.1 .*outcome unknown/);
  });

  test("closes an approval at which the user has typed", async () => {
    const bank = new Bank([[5, 500], "Fine."]);
    await serve("typed", bank);
    const old: Answer = await askUntilQuestion("typed", "pay");
    await say("typed", "No, make it 50");
    await assert.rejects(old.reply("approve"));
    assert.deepEqual([bank.paid, linesOf(bank)], [[5], ["pay", "Wait.", "call 1.0", "call 1.1", 'result 1.0 {"paid":5}', 'result 1.1 "The tool was not run."', "No, make it 50"]]);
  });

  test("keeps the turns that pass while a manager decides", async () => {
    const [control, bank] = [new Bank([[500], "Paid.", "Hello.", "Bye."]), new Bank([[500], "Hello.", "Paid.", "Bye."])];
    await playDirectly(control, ["pay", "hello", "bye"], [true]);
    const boss: Session = await site.user("boss");
    await serve("manager", bank, { approvers: ["boss"] });
    const waiting: Answer = await askUntilQuestion("manager", "pay");
    await say("manager", "hello");
    for await (const question of boss.questions()) await question.reply("approve");
    await waiting.text();
    await say("manager", "bye");
    assert.deepEqual([bank.paid, bank.prompts.at(-1)], [[500], control.prompts.at(-1)]);
  });

  test("has a request as pending until its call ends", async () => {
    const bank = new Bank([[500], "Wait.", "Sorry."]);
    await serve("pending", bank, { approvers: ["absent"] });
    const waiting: Answer = await askUntilQuestion("pending", "pay");
    await say("pending", "hello?");
    assert.match(linesOf(bank).join("\n"), /result 1.0 "The request is pending/);
    await waiting.cancel();
    await say("pending", "and now?");
    assert.match(linesOf(bank).join("\n"), /result 1.0 "The tool was not run/);
  });

  test("keeps the approvers that a function has chosen", async () => {
    const [bank, maria] = [new Bank([[500, 200], "Paid."]), await site.user("maria")];
    let onDuty: string = "maria";
    await serve("chosen", bank, { approvers: (_, toolCall) => (Object(toolCall.arguments).amount > 300 ? [onDuty] : CALLER) });
    const answer: Answer = await askUntilQuestion("chosen", "pay");
    await assert.rejects(answer.reply("approve"), { code: "ERR_PERMISSION_DENIED" });
    onDuty = "gus";
    for await (const question of maria.questions()) {
      assert.equal(question.caller, "ann");
      await question.reply("approve");
    }
    await readWithApprovals(answer, [true]);
    assert.deepEqual(bank.paid.toSorted(), [200, 500]);
  });

  test("fails a call for which the function names no approver", async () => {
    const bank = new Bank(() => [500]);
    await serve("unnamed", bank, { approvers: ({ text }) => (text === "undefined" ? undefined : JSON.parse(text)) });
    for (const result of ["undefined", "null", "[]", '"maria"', "an exception"]) await assert.rejects(say("unnamed", result), { code: "CLIENT_CALL_FAILED" });
    assert.deepEqual(bank.paid, []);
  });

  test("continues after a deploy has removed the tool for which a call of version 0 waits", async () => {
    const [old, bank] = [await serve("removed", new Bank([[500]]), versionZero), new Bank(["Sorry."], { tools: {} })];
    const answer: Answer = await askUntilQuestion("removed", "pay");
    await old.close();
    await serve("removed", bank);
    await assert.rejects(readWithApprovals(answer, [true]), /no longer has the tool pay/);
    assert.deepEqual([await say("removed", "well?"), linesOf(bank)], ["Sorry.", ["pay", "Wait.", "call 1.0", 'result 1.0 "The tool was not run."', "well?"]]);
  });

  test("omits a message that the model has refused", async () => {
    const bank = new Bank([() => Promise.reject(new APICallError({ message: "too long", url: "", requestBodyValues: {}, statusCode: 400 })), "Hello."]);
    await serve("refused", bank);
    await assert.rejects(say("refused", "a whole book"), /the model refused the request/);
    await say("refused", "hello");
    const control = new Bank(["Hello."]);
    await playDirectly(control, ["hello"], []);
    assert.deepEqual(bank.prompts.at(-1), control.prompts.at(-1));
    assert.deepEqual(linesOf(bank), ["hello"]);
  });

  test("begins with the messages that a Chat Completions request brings", async () => {
    const [control, bank] = [new Bank(["Hello.", "Bye."]), new Bank(["Bye."])];
    await playDirectly(control, ["hello", "bye"], []);
    await serve("given", bank);
    const messages = [{ role: "user", content: "hello" }, { role: "assistant", content: "Hello." }, { role: "user", content: "bye" }];
    const headers = { authorization: `Bearer ${site.gateway.user("ann")}`, "content-type": "application/json" };
    const response = await fetch(`${site.gateway.url}/v1/ws/demo/openai/chat/completions`, { method: "POST", headers, body: JSON.stringify({ model: "given", messages }) });
    assert.match(await response.text(), /Bye/);
    assert.deepEqual(bank.prompts[0], control.prompts[1]);
  });

  const sizes: [turns: number, rounds: number, resultBytes: number][] = long ? [[20, 1, 12_000], [200, 1, 12_000], [1, 30, 12_000], [1, 300, 12_000], [12, 10, 75_000]] : [[8, 1, 12_000]];
  for (const [turns, rounds, resultBytes] of sizes) {
    test(`costs what ${turns} turns of ${rounds} tool rounds add`, async (t) => {
      const [name, meter, text] = [`cost${turns}x${rounds}`, new Meter(), "a".repeat(1000)];
      const bank = new Bank(Array.from({ length: turns }, (): Response[] => [...Array(rounds).fill([5]), text]).flat(), { stopWhen: isStepCount(rounds + 1) });
      bank.receipt = () => "r".repeat(resultBytes);
      await serve(name, bank, {}, meter);
      for (let turn: number = 0; turn < turns; turn++) await say(name, "pay");
      const content: number = turns * (rounds * resultBytes + text.length);
      t.diagnostic(`${name}: ${content} bytes of content, ${meter.sent} sent, ${meter.received} received`);
      assert.equal(linesOf(bank).length, turns * (2 + 3 * rounds) - 1);
      assert.ok(meter.sent < 5 * content && meter.received < 2 * content);
    });
  }

  for (let seed: number = 1; seed <= conversations; seed++) {
    test(`holds in random conversation ${seed}`, async () => {
      const [name, random]: [string, Random] = [`random${seed}`, seeded(seed)];
      const [approved, finished] = [new Set<number>(), new Set<number>()];
      /** What the user has seen of each call that no edit has replaced. */
      const turns: { id: string; seen: string[] }[] = [];
      const faults: string[] = [];
      let [payments, kills] = [0, 0];
      // Each payment has its own amount.
      const amount = (): number => pick(random, [20, 500]) + ++payments / 1000;
      const bank: Bank = new Bank(() => pick<Response>(random, [[amount()], [amount()], [amount(), amount(), amount()], `Text ${payments}.`, `Text ${payments}.`, overloaded, stalls(`Stalled ${payments}.`)]), noRetries);
      bank.receipt = (paid) => {
        if (finished.has(paid) || (paid > bank.limit && !approved.has(paid))) faults.push(`paid ${paid}`);
      };
      let worker: Session = await serve(name, bank);

      /** Reads an answer until it ends, or the user types at its question. */
      const follow = async (answer: Answer): Promise<string[]> => {
        let [text, results]: [string, string[]] = ["", []];
        for (let reading: boolean = true; reading; ) {
          try {
            for await (const event of answer) {
              const report = standardEventOf(event);
              if (event.kind === "reset") [text, results] = ["", []];
              text += event.text;
              if (report?.type === "tool-result" && report.result) {
                finished.add((report.result as { paid: number }).paid);
                results.push(JSON.stringify(report.result));
              }
              const impatient: boolean = event.text.includes("Stalled") || (report !== undefined && random(10) === 0);
              if (impatient && random(2) === 0 && kills < 4) {
                kills++;
                await worker.close({ timeoutMs: 0 });
                worker = await serve(name, bank);
              } else if (impatient) {
                await answer.cancel();
              }
            }
            reading = false;
          } catch (e) {
            if (!(e instanceof InputRequired)) assert.match(`${(e as AetherError).code} ${e}`, /CANCELLED|overloaded/);
            const choice: string = pick(random, ["approve", "approve", "deny", "type"]);
            if (!(e instanceof InputRequired) || choice === "type") break;
            if (choice === "approve") approved.add(Object(toolApprovalOf(e)?.arguments).amount);
            await answer.reply(choice).catch((closed: AetherError) => assert.equal(closed.code, "ERR_INVALID_ARGUMENT")); // Stop came first
          }
        }
        return [...text.split("\n\n"), ...results];
      };

      const replaced: string[] = [];
      for (let turn: number = 0; turn < 6; turn++) {
        const edited = random(5) === 0 ? turns.splice(-1 - random(2)) : [];
        replaced.push(...edited.map(({ seen }) => seen[0] ?? ""));
        const message: string = `Message ${turn}.`;
        const answer: Answer = await ask(name, message, edited[0] && { replaces: edited[0].id });
        const seen: string[] = await follow(answer);
        const requests: string[][] = bank.model.doStreamCalls.map((_, i) => linesOf(bank, i)).filter((lines) => lines.includes(message));
        assert.ok(requests.length > 0);
        for (const lines of requests) {
          const ids = (kind: string): unknown[] => lines.filter((line) => line.startsWith(kind)).map((line) => line.split(" ")[1]).sort();
          const forgotten: string[] = turns.flatMap((earlier) => earlier.seen).filter((item) => !lines.some((line) => line.includes(item)));
          assert.deepEqual([forgotten, replaced.filter((item) => lines.includes(item)), ids("result ")], [[], [], ids("call ")]);
        }
        turns.push({ id: answer.id, seen: [message, ...seen] });
      }
      assert.deepEqual(faults, []);
      if (kills === 0) assert.equal(new Set(bank.paid).size, bank.paid.length);
      await worker.close({ timeoutMs: 0 });
    });
  }
});
