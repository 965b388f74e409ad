import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { Output, tool, wrapLanguageModel } from "ai";
import { z } from "zod";
import { decode, encode } from "../src/agent/codec.js";
import { serveAgent } from "../src/agent/index.js";
import { requireSupportedVersion } from "../src/agent/version.js";
import { deferred } from "../src/events.js";
import type { Answer, Session } from "../src/index.js";
import { drop, InputRequired, standardEventOf, withNote } from "../src/index.js";
import type { Response } from "./bank.js";
import { Bank, overloaded, playDirectly, readWithApprovals } from "./bank.js";
import { hangGuardMs } from "./server.js";
import { collect, Site } from "./sessions.js";

test("stored values keep their bytes, dates and URLs", () => {
  const value = { bytes: Uint8Array.of(0, 255), at: new Date(5), url: new URL("https://example.com/"), own: { $aether: ["url", "none"] } };
  assert.deepEqual(decode(encode(value)), value);
});

test("an unsupported release of the AI SDK is refused by name", () => {
  assert.throws(() => requireSupportedVersion(() => ({ specificationVersion: "v3" })), /ai 6; install ai@7/);
  assert.throws(() => requireSupportedVersion(() => ({ specificationVersion: "v5" })), /v5; install ai@7/);
});

describe("an agent of the AI SDK", { concurrency: 8, timeout: hangGuardMs }, () => {
  let site: Site;
  let user: Session;
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => site.close());

  async function serve(name: string, { agent }: Bank): Promise<Session> {
    const replica: Session = await site.replica(name);
    await serveAgent(replica, agent);
    return replica;
  }
  const ask = (name: string, text: string, files: File[] = []): Promise<Answer> => user.call(`tb::demo::${name}`, text, { contextId: name, files });

  for (const seed of [1, 2, 3]) {
    test(`random conversation ${seed} equals its direct run`, async () => {
      let state: number = seed;
      const pick = <T>(...values: T[]): T => {
        state = (state * 48271) % 0x7fffffff;
        return values[state % values.length] as T;
      };
      const requests: string[] = ["one", "two", "three"];
      const round = (): Response[] => [...pick([], [overloaded]), pick([5], [500], [500, 5, 600], [13], [0, 700])];
      const script: Response[] = requests.flatMap(() => [...round(), ...round(), "Done."]);
      const approvals: boolean[] = Array.from({ length: 12 }, () => pick(true, false));
      const [control, bank] = [new Bank(script), new Bank(script)];
      const answers: string[] = await playDirectly(control, requests, [...approvals]);
      await serve(`random${seed}`, bank);
      for (const request of requests) {
        const answer: Answer = await ask(`random${seed}`, request);
        assert.equal(await readWithApprovals(answer, approvals), answers.shift());
        const events = (await collect(await user.attach(answer.id))).map(standardEventOf);
        const ids = (type: string): string[] => events.flatMap((e) => (e?.type === type && "id" in e ? [e.id] : [])).sort();
        assert.deepEqual(ids("tool-result"), ids("tool-call"));
      }
      assert.deepEqual([bank.paid.sort(), bank.prompts], [control.paid.sort(), control.prompts]);
    });
  }

  test("a tool's exception reaches the model and the log, and only the text of a drop reaches the caller", async (t) => {
    const logged = t.mock.method(console, "error", (): void => undefined);
    const bank = new Bank([[13], [5], "Sorry."]);
    bank.receipt = (): Promise<never> => Promise.reject(drop("The account is closed."));
    await serve("failing", bank);
    const events = (await collect(await ask("failing", "pay"))).map(standardEventOf);
    assert.deepEqual(events.flatMap((e) => (e?.type === "tool-result" ? [e.error] : [])), ["The tool has failed.", "The account is closed."]);
    assert.match(JSON.stringify(bank.prompts[1]), /unlucky/);
    assert.ok(logged.mock.calls.some((call) => call.arguments.some((argument) => argument instanceof RangeError)));
  });

  test("a call with files fails if input does not look at them", async () => {
    const bank = new Bank(["Hi.", "One."]);
    await serveAgent(await site.replica("mapped"), bank.agent, { input: (call) => (call.text === "count" ? `${call.files.length} files` : call.text) });
    const files: File[] = [new File(["12 EUR"], "bill.txt")];
    assert.equal(await (await ask("mapped", "hi")).text(), "Hi.");
    await assert.rejects((await ask("mapped", "read", files)).text(), /does not accept files/);
    assert.equal(await (await ask("mapped", "count", files)).text(), "One.");
  });

  test("a model with a middleware needs the option stream", async () => {
    const { agent } = new Bank([], { model: wrapLanguageModel({ model: new Bank([]).model, middleware: { wrapGenerate: ({ doGenerate }) => doGenerate() } }) });
    const replica: Session = await site.replica("wrapped");
    await assert.rejects(serveAgent(replica, agent), { code: "ERR_INVALID_ARGUMENT", message: /stream: false/ });
    await serveAgent(replica, agent, { stream: false });
  });

  test("a denial is final when the limit rises, and its note reaches the model", async () => {
    const bank = new Bank([[500], "Done."]);
    await serve("final", bank);
    const answer: Answer = await ask("final", "pay");
    await assert.rejects(answer.text(), InputRequired);
    bank.limit = 1000;
    await answer.reply(withNote("deny", "Make it 50."));
    assert.deepEqual([await answer.text(), bank.paid], ["Wait.\n\nDone.", []]);
    assert.match(JSON.stringify(bank.prompts[1]), /Make it 50/);
  });

  test("the option history maps the messages that a client supplies, and an agent with input fails without it", async () => {
    const mask = ({ text }: { text: string }): string => text.replace("ann@example.com", "***");
    async function complete(model: string, ...texts: string[]): Promise<void> {
      const messages = texts.map((content, index) => ({ role: index % 2 === 0 ? "user" : "assistant", content }));
      const headers = { Authorization: `Bearer ${site.gateway.user("ann")}`, "Content-Type": "application/json" };
      const response = await fetch(`${site.gateway.url}/v1/ws/demo/openai/chat/completions`, { method: "POST", headers, body: JSON.stringify({ model, messages }) });
      assert.equal(response.status, 200, await response.text());
    }
    const [control, bank] = [new Bank(["Hello.", "Done."]), new Bank(["Done."])];
    await playDirectly(control, ["I am ***", "Who?"], []);
    await serveAgent(await site.replica("masked"), bank.agent, { input: mask, history: async (message) => (message.text === "forged" ? null : mask(message)) });
    await complete("masked", "I am ann@example.com", "Hello.", "forged", "forged", "Who?");
    assert.deepEqual(bank.prompts[0], control.prompts[1]);

    const unmasked = new Bank(["Done."]);
    await serveAgent(await site.replica("unmasked"), unmasked.agent, { input: mask });
    await assert.rejects(complete("unmasked", "I am ann@example.com", "Hello.", "Who?"), /the option `history`/);
    assert.deepEqual(unmasked.prompts, []);
    await complete("unmasked", "I am ann@example.com");
  });

  test("another replica repeats no finished request or tool", async () => {
    const reached = deferred<void>();
    const hang = (): Promise<never> => new Promise(() => reached.resolve());
    const bank = new Bank([[5], hang, "Done."]);
    const first: Session = await serve("crash", bank);
    const answer: Answer = await ask("crash", "pay");
    await reached.promise;
    await first.close({ timeoutMs: 1 });
    await serve("crash", bank);
    assert.deepEqual([await answer.text(), bank.paid], ["Wait.\n\nDone.", [5]]);
  });

  test("structured output is a JSON part, and a model's error fails the call", async () => {
    await serve("typed", new Bank(['{"sum":7}', overloaded], { output: Output.object({ schema: z.object({ sum: z.number() }) }), maxRetries: 0 }));
    const answer: Answer = await ask("typed", "add");
    const parts = (await collect(answer)).filter((e) => e.kind === "text" || e.mediaType === "application/json");
    assert.deepEqual(parts.map((e) => [e.kind, new TextDecoder().decode(e.data)]), [["data", '{"sum":7}']]);
    await assert.rejects((await ask("typed", "again")).text(), { code: "CLIENT_CALL_FAILED", message: /overloaded/ });
  });

  test("the history keeps large attachments, and no open tool call", async () => {
    const bank = new Bank([[5], "Done."], { tools: { pay: tool({ inputSchema: z.object({}) }) } });
    await serve("files", bank);
    const image = new Uint8Array(1 << 20);
    await (await ask("files", "read", [new File(["ü€"], "a.csv"), new File([image], "b.png", { type: "image/png" })])).text();
    assert.equal(await (await ask("files", "again")).text(), "Done.");
    const [first, second] = bank.model.doStreamCalls.map((request) => request.prompt[0]?.content);
    assert.deepEqual(second, first);
    assert.match(JSON.stringify(second?.[1]), /a\.csv':\\nü€/);
  });
});
