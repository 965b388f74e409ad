// The model's server fails. The control is the AI SDK alone, against the same server.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { after, before, describe, test } from "node:test";
import { promisify } from "node:util";
import type { LanguageModelMiddleware } from "ai";
import { tool, wrapLanguageModel } from "ai";
import { z } from "zod";
import { Cooldowns } from "../src/agent/cooldowns.js";
import type { AgentOptions } from "../src/agent/index.js";
import { serveAgent, tools } from "../src/agent/index.js";
import type { Answer, Session } from "../src/index.js";
import { standardEventOf } from "../src/index.js";
import { EngineState } from "../src/journal/enginestate.js";
import { Bank, readWithApprovals } from "./bank.js";
import { Crm } from "./crm.js";
import type { Package, Reply } from "./modelserver.js";
import { calls, chunk, event, fails, ModelServer, says } from "./modelserver.js";
import { hangGuardMs } from "./server.js";
import { collect, intercepted, Meter, Site } from "./sessions.js";

interface Setup extends AgentOptions {
  provider?: Package;
  specificationVersion?: string;
  settings?: object;
  middleware?: LanguageModelMiddleware;
}
interface Chat {
  server: ModelServer;
  bank: Bank;
  /** The times that the worker has asked the gateway to wait, in sleeps and before attempts. */
  delays: number[];
  meter: Meter;
  ask(text?: string): Promise<Answer>;
  /** Approves what the agent asks. */
  say(text?: string): Promise<string>;
  alone(): Promise<string>;
}

/** Only a run at full size plays all variants. */
const sample = <T>(variants: readonly T[], count: number): readonly T[] => (process.env["AETHER_TEST_LONG"] ? variants : variants.slice(0, count));
const pays = (amount: number): Reply => calls([["a", "pay", JSON.stringify({ amount })]]);
const refused = { code: "CLIENT_CALL_FAILED", message: /the model refused the request$/ };
const resets: Reply = (response) => response.write(chunk({ content: "1,2" }), () => response.destroy());
const sendsError = (code: number): Reply => (response) => response.end(chunk({ content: "1,2" }) + event({ error: { message: "no memory", code } }));
const unended = (content: string): Reply => (response) => response.end(chunk({ content }));
const ignoresStream: Reply = (response, request) => says("Done.")(response, { ...request, stream: false });

test("a release of the AI SDK that lacks exports gets the message about versions", async () => {
  const moduleOf = (source: string): string => JSON.stringify(`data:text/javascript,${encodeURIComponent(source)}`);
  const hook: string = `export const resolve = (name, context, next) => next(name === "ai" ? ${moduleOf("")} : name, context);`;
  const program: string = `(await import("node:module")).register(${moduleOf(hook)}); await (await import("${new URL("../src/agent/index.js", import.meta.url)}")).serveAgent();`;
  await assert.rejects(promisify(execFile)(process.execPath, ["--input-type=module", "-e", program]), /ai 4 or older; install ai@7/);
});

describe("when the model fails", { timeout: hangGuardMs }, () => {
  let site: Site;
  let user: Session;
  const servers: { close(): void }[] = [];
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
  });
  after(() => {
    for (const server of servers) server.close();
    return site.close();
  });

  /** The gateway ends each sleep and each backoff of this agent at once. */
  async function start(script: Reply[], { provider = "openai-compatible", specificationVersion = "v4", settings, middleware, ...options }: Setup = {}): Promise<Chat> {
    const [server, meter] = [new ModelServer(), new Meter()];
    const name: string = `agent${servers.push(server)}`;
    server.script = script;
    const model = Object.assign(await server.start(provider), { specificationVersion });
    const bank = new Bank([], { model: middleware ? wrapLanguageModel({ model, middleware }) : model, maxRetries: 0, ...settings });
    const delays: number[] = [];
    const transport = intercepted(meter.interceptor, (next) => (request) => {
      for (const { case: kind, value } of meter.frames) {
        if (kind !== "taskOp") continue;
        const sleep = value.waitSpec?.key.startsWith("model:") ? value.waitSpec : undefined;
        const delay: bigint = sleep?.timeoutMs ?? value.retryAfterMs;
        if (delay <= 1n) continue;
        delays.push(Number(delay));
        if (sleep) sleep.timeoutMs = 1n;
        else value.retryAfterMs = 1n;
      }
      return next(request);
    });
    await serveAgent(await site.replica(name, transport), bank.agent, options);
    const ask = (text: string = "Go."): Promise<Answer> => user.call(`tb::demo::${name}`, text, { contextId: name });
    return { server, bank, delays, meter, ask, say: async (text) => readWithApprovals(await ask(text), [true]), alone: async () => (await bank.agent.generate({ prompt: "Go." })).text };
  }

  async function held(answer: Answer): Promise<void> {
    let report: string = "";
    while (!report.includes("the agent throws")) report = await site.gateway.command("calls", "errors", answer.id);
  }

  const breaks: Record<string, Reply> = { "ends with the reason error": says("1,250,00", "error"), "is reset": resets, "has an error": sendsError(500), "is plain JSON": ignoresStream, "is empty": (response) => response.end() };
  for (const provider of sample<Package>(["openai", "openai-compatible"], 1)) {
    for (const [fault, reply] of Object.entries(breaks)) {
      test(`${provider}: a stream that ${fault} is repeated once`, async () => {
        const { server, say, alone } = await start([reply], { provider });
        assert.equal(await say(), await alone());
        server.otherwise = reply;
        await assert.rejects(say(), ({ message }: Error) => !message.includes("[object"));
        assert.deepEqual(server.requests.map(({ stream }) => stream), [true, true, undefined, true, true]);
      });
    }

    test(`${provider}: tool calls without an id and with one index run, and repeated usage counts once`, async () => {
      const both: Reply = calls([[undefined, "pay", '{"amount":1}'], ["", "pay", '{"amount":2}']]);
      for (const stream of [true, false]) {
        const { bank, ask, alone } = await start([both, says("Done."), both], { provider, stream });
        const control = [await alone(), bank.paid.splice(0)];
        const answer: Answer = await ask();
        assert.deepEqual([await answer.text(), bank.paid.sort()], control);
        const events = (await collect(await user.attach(answer.id))).map(standardEventOf);
        assert.deepEqual(events.flatMap((e) => (e?.type === "usage" ? e.inputTokens : [])), [10, 10]);
      }
    });

    for (const input of ['{"amount":5', ""]) {
      test(`${provider}: a tool call that the token limit cuts at '${input}' asks for no approval`, async () => {
        const cutAt = (text: string): Reply => calls([["a", "pay", text]], "length");
        const pay = tool({ inputSchema: z.object({ amount: z.number().default(0) }), needsApproval: true, execute: (): number => bank.paid.push(0) });
        const { server, bank, ask, say, alone }: Chat = await start([cutAt("{")], { provider, settings: { tools: { pay } } });
        const control = [await alone(), server.requests.splice(0).length, []];
        server.script = [cutAt(input)];
        assert.deepEqual([await (await ask()).text(), server.requests.length, bank.paid], control);
        assert.equal(await say(), "Done.");
        assert.equal(server.requests.at(-1)?.messages.flatMap((m) => m.tool_calls ?? []).map((use) => JSON.parse(use.function.arguments)).length, 1);
      });
    }

    test(`${provider}: the model reads the error of a tool call without a name`, async () => {
      const nameless: Reply = calls([["a", "", "{}"]]);
      const { server, say, alone } = await start([nameless, says("Done."), nameless], { provider, stream: false });
      assert.equal(await say(), await alone());
      assert.deepEqual(server.requests[1], server.requests[3]);
    });
  }

  test("a provider with an older specification is asked for token counts", async () => {
    const { server, say } = await start([], { specificationVersion: "v3" });
    await say();
    assert.deepEqual(server.requests[0]?.stream_options, { include_usage: true });
  });

  test("an aborted or unended text is repeated, and a server that marks no end still answers", async () => {
    const { say } = await start([says("1,2", "abort"), says("1,250"), unended("1,2"), unended("1,250")], { provider: "openai" });
    assert.deepEqual([await say(), await say()], ["1,250", "1,250"]);
  });

  test("stream: false asks for no stream, and runs a guard in wrapGenerate", async () => {
    const middleware: LanguageModelMiddleware = { wrapGenerate: async ({ doGenerate }) => ({ ...(await doGenerate()), content: [{ type: "reasoning", text: "4111" }, { type: "text", text: "****" }] }) };
    const { server, meter, ask, alone } = await start([], { stream: false, middleware });
    server.otherwise = says("card 4111");
    assert.equal((await collect(await ask())).flatMap((e) => (e.kind === "text" ? e.text : [])).join(""), await alone());
    assert.deepEqual(server.requests[0], server.requests[1]);
    assert.doesNotMatch(JSON.stringify(meter.frames, (_, value) => (value instanceof Uint8Array ? new TextDecoder().decode(value) : typeof value === "bigint" ? 0 : value)), /card 4111/);
    await assert.rejects(start([], { stream: "false" as never }), /stream must be/);
  });

  for (const status of sample([422, 400], 1)) {
    test(`a refusal of stream_options with ${status} is remembered only if the request succeeds without them`, async (t) => {
      const warn = t.mock.method(console, "warn", () => undefined);
      const { server, say, alone } = await start([fails(status), fails(status)]);
      server.otherwise = (response, request) => (request.stream_options ? fails(status) : says("Done."))(response, request);
      await assert.rejects(say(), refused);
      assert.deepEqual([await say(), await say()], [await alone(), "Done."]);
      assert.deepEqual(server.requests.map((request) => "stream_options" in request), [true, false, true, false, false, false]);
      assert.equal(warn.mock.calls.filter((call) => /stream_options/.test(call.arguments[0])).length, 1);
    });
  }

  test("token counts are asked for again after a minute, with backoff", async (t) => {
    const { server, say } = await start([]);
    let skippedMs: number = 0;
    t.mock.method(Cooldowns.prototype, "nowMs", () => skippedMs);
    const asksAfter = async (seconds: number, ...script: Reply[]): Promise<boolean[]> => {
      skippedMs += seconds * 1000;
      server.script = script;
      await say();
      return server.requests.splice(0).map((request) => "stream_options" in request);
    };
    assert.deepEqual(await asksAfter(0, fails(400)), [true, false]);
    assert.deepEqual(await asksAfter(59), [false]);
    assert.deepEqual(await asksAfter(1, fails(400)), [true, false]);
    assert.deepEqual(await asksAfter(60), [false]);
    assert.deepEqual(await asksAfter(60), [true]);
    assert.deepEqual(await asksAfter(0, fails(400)), [true, false]);
    assert.deepEqual(await asksAfter(60), [true]);
  });

  test("after two unended streams in a row, a text is not repeated until a stream has an end", async () => {
    const { say } = await start([resets, unended("a"), says("b"), unended("cut"), unended("c"), unended("d"), says("e"), unended("cut"), says("f")], { provider: "openai" });
    for (const text of "abcdef") assert.equal(await say(), text);
  });

  for (const provider of ["openai", "openai-compatible"] as const) {
    test(`${provider}: a budget counts an unended stream and its repeat`, async () => {
      const { say } = await start([unended("cut")], { provider });
      await site.gateway.command("agents", "limit", `tb::demo::agent${servers.length}`, "--tokens-per-caller-day", "20");
      assert.equal(await say(), "Done.");
      await assert.rejects(say(), { code: "ERR_BUDGET_EXCEEDED" });
    });
  }

  test("a refusal uses the attempts", async () => {
    const { server, say } = await start([fails(400), says("Hello."), fails(400), fails(422)], { provider: "openai", attempts: 2 });
    assert.equal(await say("Hi."), "Hello.");
    await assert.rejects(say("Unreadable."), refused);
    await say("Thanks.");
    assert.deepEqual(server.requests[4]?.messages.map(({ content }) => content), ["Hi.", "Hello.", "Thanks."]);
  });

  test("a request that the agent's timeout ends is not repeated", async () => {
    let requests: number = 0;
    const middleware: LanguageModelMiddleware = {
      transformParams: async ({ params }) => {
        requests++;
        return params;
      },
    };
    const { server, say, alone } = await start([], { stream: true, middleware, settings: { timeout: 300 } });
    server.otherwise = (response) => response.write(chunk({ content: "1" }));
    await Promise.all([assert.rejects(say(), /timeout/i), assert.rejects(alone(), /timeout/i)]);
    assert.ok(requests <= 2, `${requests} requests`);
  });

  const outages: Record<string, Reply[]> = { 429: [fails(429)], 503: [fails(503)], "a closed connection": [(response) => response.destroy()], "reset streams": [resets, resets], "error events": [sendsError(503), sendsError(503)] };
  for (const [name, outage] of sample(Object.entries(outages).reverse(), 2)) {
    test(`a call waits out ${name} after an approval, and fails before one`, async () => {
      const { bank, delays, say, alone } = await start([...outage.slice(0, 1), ...outage, pays(500), ...outage, ...outage]);
      await assert.rejects(alone());
      await assert.rejects(say(), { code: "CLIENT_CALL_FAILED" });
      assert.deepEqual([await say(), bank.paid, delays.length], ["Done.", [500], 2]);
    });
  }

  test("a call waits out the agent's timeout after an approval", async (t) => {
    let timer = new AbortController();
    t.mock.method(AbortSignal, "timeout", () => timer.signal);
    const expires: Reply = (): void => {
      timer.abort(new DOMException("too slow", "TimeoutError"));
      timer = new AbortController();
    };
    const { bank, delays, say } = await start([pays(500), expires], { settings: { timeout: 60_000 } });
    assert.deepEqual([await say(), bank.paid, delays.length], ["Done.", [500], 1]);
  });

  test("the agent's own retries come first, and a later approval is asked once", async () => {
    const busy: Reply = fails(429, { "retry-after-ms": "1" });
    const { bank, delays, ask } = await start([pays(500), busy, fails(429, { "Retry-After": "900" }), busy, pays(600)], { settings: { maxRetries: 1 } });
    assert.deepEqual([await readWithApprovals(await ask(), [true, true]), bank.paid, delays], ["Done.", [500, 600], [900_000]]);
  });

  test("a call waits out an outage after a joined tool's approval", async () => {
    const crm = new Crm();
    servers.push(crm);
    await crm.join(site.gateway);
    for (const attempts of sample([2, 1], 1)) {
      const { say } = await start([calls([["a", "refund", "{}"]]), fails(429, { "Retry-After": "1" }), fails(500)], { attempts, settings: { tools: tools(crm.address) } });
      assert.deepEqual([await say(), crm.received.items.splice(0).length], ["Done.", 1]);
    }
  });

  test("the backoff grows, an hour of it holds the call, and a retry waits again", async (t) => {
    t.mock.method(console, "warn", () => undefined);
    const long: Reply = fails(429, { "Retry-After": "1800" });
    const { bank, delays, ask } = await start([pays(500), fails(503), long, fails(503), long, fails(503)]);
    t.mock.method(EngineState.prototype, "nowMs", () => BigInt(delays.reduce((sum, delay) => sum + delay, 0)));
    t.mock.method(Math, "random", () => 0);
    const answer: Answer = await ask();
    const text: Promise<string> = readWithApprovals(answer, [true]);
    await held(answer);
    assert.deepEqual(delays, [1000, 1_800_000, 60_000]);
    await site.gateway.command("calls", "retry", answer.id);
    assert.deepEqual([await text, bank.paid, delays.slice(3)], ["Done.", [500], [1000]]);
  });

  test("a refusal after an approval holds the call", async (t) => {
    t.mock.method(console, "warn", () => undefined);
    const { delays, ask } = await start([pays(500), fails(400)], { provider: "openai" });
    const answer: Answer = await ask();
    await Promise.race([readWithApprovals(answer, [true]).then(assert.fail), held(answer)]);
    assert.deepEqual(delays, []);
  });

  test("attempts honour Retry-After, in seconds and as a date", async () => {
    const date: string = new Date(Date.now() + 7_200_000).toUTCString();
    const { delays, say } = await start([fails(429, { "Retry-After": "900" }), fails(503, { "Retry-After": date })], { attempts: 3 });
    assert.deepEqual([await say(), delays], ["Done.", [900_000, 3_600_000]]);
  });

  test("a chat goes on after a result that exceeds the window, also across an approval", async () => {
    const { server, bank, say, alone } = await start([], { provider: "openai", attempts: 2 });
    const fits = (request: object): boolean => JSON.stringify(request).length < 4000;
    const wishes: Record<string, Reply> = { "Go.": pays(5), "More.": pays(500) };
    server.otherwise = (response, request) => (fits(request) ? (wishes[request.messages.at(-1)?.content ?? ""] ?? says("Done.")) : fails(400))(response, request);
    bank.receipt = (amount) => (amount === 5 ? "😀".repeat(5000) : "ok");
    await assert.rejects(alone(), /400/);
    await assert.rejects(say(), refused);
    assert.equal(server.requests.splice(0).length, 5);
    assert.deepEqual([await say("More."), server.requests.map(fits)], ["Done.", [false, true, true]]);
    assert.match(server.requests[2]?.messages[2]?.content ?? "", /^\{"paid":5,"receipt":"😀+\n\[The rest/u);
    await assert.rejects(say("book".repeat(1000)), refused);
    assert.deepEqual([await say("Thanks."), bank.paid], ["Done.", [5, 5, 500]]);
  });

  test("a chat goes on if the server rejects a stopped text", async () => {
    const { server, ask, say } = await start([says("Hello."), (response) => response.write(chunk({ content: "Half" }))]);
    server.otherwise = (response, request) => (request.messages.some(({ content }) => content === "Half") ? fails(400) : says("Done."))(response, request);
    await say("a");
    const answer: Answer = await ask("b");
    for await (const { text } of answer) if (text === "Half") break;
    await answer.cancel();
    for (const text of ["c", "d"]) await say(text);
    assert.deepEqual(server.requests.at(-1)?.messages.map(({ content }) => content), ["a", "Hello.", "b", "c", "Done.", "d"]);
  });
});
