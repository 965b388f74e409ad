// An agent of the AI SDK meets the rules and faults of real providers, and deploys.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { createOpenAICompatible } from "@ai-sdk/openai-compatible";
import { ToolLoopAgent, tool } from "ai";
import { z } from "zod";
import type { AgentOptions } from "../src/agent/index.js";
import { serveAgent } from "../src/agent/index.js";
import type { Answer, Session } from "../src/index.js";
import { InputRequired, withNote } from "../src/index.js";
import { Bank, overloaded, playDirectly } from "./bank.js";
import { Provider } from "./provider.js";
import { hangGuardMs } from "./server.js";
import { collect, Site } from "./sessions.js";
import { versionZero } from "./versionzero.js";

/** The control of a chat: the AI SDK alone, which approves each payment above the limit. */
async function chatDirectly(requests: readonly string[], limit: number): Promise<Provider> {
  const provider = new Provider("messages");
  const bank = new Bank([], { model: provider.model });
  bank.limit = limit;
  await playDirectly(bank, requests, [true]);
  return provider;
}

/** The control of an approved payment: its answer and its payments. */
async function payDirectly(): Promise<unknown[]> {
  const bank = new Bank([[500], "Done."]);
  return [...(await playDirectly(bank, ["Pay."], [true])), bank.paid];
}

describe("an agent of the AI SDK in production", { concurrency: 4, timeout: hangGuardMs }, () => {
  let site: Site;
  let user: Session;
  const replicas = new Map<string, Session>();
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => site.close());

  async function deploy(name: string, { agent }: { agent: { settings: object } }, options: AgentOptions = {}): Promise<void> {
    await replicas.get(name)?.close();
    const replica: Session = await site.replica(name);
    replicas.set(name, replica);
    await serveAgent(replica, agent, options);
  }
  const ask = (name: string, text: string): Promise<Answer> => user.call(`tb::demo::${name}`, text, { contextId: name });
  const say = async (name: string, text: string): Promise<string> => (await ask(name, text)).text();

  test("a budget stops a model that counts only on request, and the worker warns of one that may not ask", async (t) => {
    const warn = t.mock.method(console, "warn", () => undefined);
    const fetch = async (_: unknown, init?: RequestInit): Promise<Response> => {
      const usage = JSON.parse(String(init?.body)).stream_options?.include_usage && { prompt_tokens: 10, completion_tokens: 1 };
      return new Response(`data: ${JSON.stringify({ choices: [{ delta: { content: "Hi." }, finish_reason: "stop" }], usage })}\n\n`);
    };
    for (const [name, settings] of Object.entries({ counted: {}, declined: { includeUsage: false } })) {
      await deploy(name, new Bank([], { model: createOpenAICompatible({ name, baseURL: "http://127.0.0.1", fetch, ...settings })(name) }));
      await site.gateway.command("agents", "limit", `tb::demo::${name}`, "--tokens-per-caller-day", "20");
      for (const text of ["One.", "Two."]) await say(name, text);
    }
    await assert.rejects(say("counted", "Three."), { code: "ERR_BUDGET_EXCEEDED" });
    assert.deepEqual(warn.mock.calls.flatMap((call) => /(counted|declined) gives no token counts/.exec(call.arguments[0])?.[1] ?? []), ["declined"]);
  });

  async function waiting(name: string): Promise<Answer> {
    const answer: Answer = await ask(name, "Pay.");
    await assert.rejects(answer.text(), InputRequired);
    return answer;
  }

  async function reported(answer: Answer, cause: RegExp): Promise<void> {
    let report: string = "";
    while (!cause.test(report)) report = await site.gateway.command("calls", "errors", answer.id);
  }

  for (const api of ["messages", "responses", "chat"] as const) {
    test(`a stream of the ${api} API is cut at each event`, async () => {
      const provider = new Provider(api);
      const paid: number[] = [];
      const pay = tool({ inputSchema: z.object({ amount: z.number().default(0) }), execute: ({ amount }) => paid.push(amount) });
      const agent = new ToolLoopAgent({ model: provider.model, tools: { pay } });
      const control = [await (await agent.stream({ prompt: "Pay." })).text, paid.splice(0)];
      await deploy(api, { agent });
      provider.cut = api === "chat" ? 1 : 0;
      do {
        provider.cutRequests.clear();
        const text: string = await (await user.call(`tb::demo::${api}`, "Pay.")).text();
        assert.deepEqual(paid.splice(0), control[1], `cut ${provider.cut}`);
        assert.equal(text, control[0], `cut ${provider.cut}`);
        provider.cut++;
      } while (provider.cutRequests.size > 0);
    });
  }

  test("a plain chat keeps its thinking", async () => {
    const provider = new Provider("messages");
    const bank = new Bank([], { model: provider.model });
    bank.limit = 2000;
    await deploy("plain", bank);
    const requests: string[] = ["Hi.", "Pay.", "Thanks.", "Bye."];
    for (const text of requests) await say("plain", text);
    const control: Provider = await chatDirectly(requests, bank.limit);
    assert.deepEqual([provider.history, provider.thinking], [control.history, control.thinking]);
    assert.deepEqual(provider.thinking, [0, 1, 2, 3, 4]);
  });

  for (const [end, thinking] of [["approve", [0, 1, 2, 1, 1, 2]], ["cancel", [0, 1, 2, 2, 3]]] as const) {
    test(`a chat goes on beside an approval, and after ${end}`, async () => {
      const provider = new Provider("messages");
      await deploy(end, new Bank([], { model: provider.model }), { approvers: [end] });
      await say(end, "Start.");
      const answer: Answer = await waiting(end);
      await say(end, "Hi.");
      if (end === "cancel") await answer.cancel();
      else {
        const [question] = await collect((await site.user(end)).questions());
        await question?.reply("approve");
        await answer.text();
      }
      for (const text of ["Thanks.", "Bye."]) await say(end, text);
      assert.deepEqual(provider.thinking, thinking);
      // The turn keeps its place. Of a cancelled one, only the request and its closed tool call remain.
      const middle: string[] = end === "approve" ? ["Pay.", "Hi."] : ["Hi."];
      const control: Provider = await chatDirectly(["Start.", ...middle, "Thanks.", "Bye."], 100);
      if (end === "cancel") assert.match(JSON.stringify(provider.history.splice(2, 3)), /Pay\..*tool_use.*was not run/);
      assert.deepEqual(provider.history, control.history);
    });
  }

  test("a chat goes on after two overlapping turns", async () => {
    const provider = new Provider("messages");
    const arrived: (() => void)[] = [];
    const prepareStep = (): Promise<void> =>
      new Promise((resolve) => {
        if (arrived.push(resolve) >= 2) for (const release of arrived) release();
      });
    await deploy("overlap", new Bank([], { model: provider.model, prepareStep }), { whenBusy: "parallel" });
    await Promise.all([say("overlap", "Hi."), say("overlap", "Hi.")]);
    await say("overlap", "Bye.");
    assert.deepEqual(provider.history, (await chatDirectly(["Hi.", "Hi.", "Bye."], 100)).history);
  });

  test("a changed tool holds its call until a rollback", async () => {
    const bank = new Bank([[500], "Done."]);
    const taking = (shape: z.ZodRawShape) => tool({ inputSchema: z.object(shape), execute: () => bank.paid.push(0) });
    await deploy("changed", bank);
    const answer: Answer = await waiting("changed");
    await deploy("changed", new Bank([], { tools: { pay: taking({ euros: z.number().default(0) }) } }));
    await answer.reply("approve");
    await reported(answer, /has no argument "amount"/);
    await deploy("changed", new Bank([], { tools: { pay: taking({ amount: z.number(), account: z.string() }) } }));
    await reported(answer, /requires the argument "account"/);
    await deploy("changed", new Bank([], { tools: {} }));
    await reported(answer, /no longer has the tool pay/);
    await deploy("changed", bank);
    assert.deepEqual([await answer.text(), bank.paid], await payDirectly());
  });

  test("without options, a tool that is renamed during an approval holds the call, and nothing is paid twice", async () => {
    const bank = new Bank([[5], [500], "Done."]);
    await deploy("renamed", bank);
    const answer: Answer = await waiting("renamed");
    const renamed = new Bank(() => "Paid again.", { tools: { transfer: bank.agent.tools["pay"] } });
    await deploy("renamed", renamed);
    await answer.reply("approve");
    for await (const event of answer) if (event.reason.includes("waits for a fix")) break;
    assert.deepEqual([bank.paid, renamed.prompts], [[5], []]);
    await deploy("renamed", bank);
    assert.deepEqual([await answer.text(), bank.paid], ["Wait.\n\nWait.\n\nDone.", [5, 500]]);
  });

  test("a call of version 0 pays once and keeps its attempts, and its last error is not held", async () => {
    const noKey = (): Promise<never> => Promise.reject(new Error("no key"));
    const bank = new Bank([[5], [500], noKey, noKey], { maxRetries: 0 });
    await deploy("older", bank, { ...versionZero, attempts: 2 });
    const answer: Answer = await waiting("older");
    await deploy("older", bank);
    await answer.reply("approve");
    await assert.rejects(answer.text({ onQueued: (reason) => assert.doesNotMatch(reason, /a fix/) }), { code: "CLIENT_CALL_FAILED", message: /no key/ });
    assert.deepEqual([bank.paid, bank.prompts.length], [[5, 500], 4]);
  });

  test("strict: true changes nothing, and strict: false is rejected", async () => {
    const bank = new Bank(["Hello."]);
    await assert.rejects(deploy("option", bank, { strict: false }), { code: "ERR_INVALID_ARGUMENT", message: /remove strict: false/ });
    await deploy("option", bank, { strict: true });
    assert.equal(await say("option", "Hi."), "Hello.");
  });

  test("an error after a reply holds the call until a retry", async () => {
    const bank = new Bank([overloaded, [500], () => Promise.reject(new Error("no key")), "Done."], { maxRetries: 0 });
    await deploy("error", bank);
    await assert.rejects(say("error", "Hi."), /overloaded/);
    const answer: Answer = await waiting("error");
    await answer.reply("approve");
    await reported(answer, /the agent throws.*no key/);
    await site.gateway.command("calls", "retry", answer.id);
    assert.deepEqual([await answer.text(), bank.paid], await payDirectly());
  });

  test("an approval has the team's text and timeout, and its note names the approver", async () => {
    const bank = new Bank([[500], "Denied.", [500]]);
    await deploy("worded", bank, { approvers: ["maria"], approvalText: (_, { name }) => `May I ${name}?` });
    const answer: Answer = await waiting("worded");
    const [question] = await collect((await site.user("maria")).questions());
    assert.equal(question?.text, "May I pay?");
    await question?.reply(withNote("deny", "Too much."));
    await answer.text();
    assert.match(JSON.stringify(bank.prompts[1]), /The approver said: Too much/);
    await deploy("worded", bank, { questionTimeoutMs: 10 });
    const expired: Answer = await ask("worded", "Pay.");
    await reported(expired, /EXPIRED/);
    await assert.rejects((await user.attach(expired.id)).text(), { code: "CLIENT_CALL_FAILED" });
  });
});
