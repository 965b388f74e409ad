import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import type { ModelMessage, ToolSet } from "ai";
import { APICallError, Output, simulateReadableStream, ToolLoopAgent, tool } from "ai";
import { MockLanguageModelV4 } from "ai/test";
import { z } from "zod";
import { decode, encode } from "../src/agent/codec.js";
import { serveAgent } from "../src/agent/index.js";
import { deferred } from "../src/events.js";
import type { Answer, Session } from "../src/index.js";
import { InputRequired, standardEventOf, withNote } from "../src/index.js";
import { collect, Site } from "./sessions.js";

type Stream = Awaited<ReturnType<MockLanguageModelV4["doStream"]>>["stream"];
type StreamPart = Stream extends ReadableStream<infer P> ? P : never;

/** A text, the amounts of parallel payments, or a function that fails or hangs. */
type Response = string | number[] | (() => Promise<never>);

const usage = { inputTokens: { total: 10, noCache: 10, cacheRead: 0, cacheWrite: 0 }, outputTokens: { total: 1, text: 1, reasoning: 0 } };

function chunksOf(response: string | number[], request: number): StreamPart[] {
  const amounts: number[] = typeof response === "string" ? [] : response;
  const text: string = typeof response === "string" ? response : "Wait.";
  return [
    { type: "response-metadata", timestamp: new Date(0) },
    { type: "text-start", id: "t" },
    ...[...text].map((delta): StreamPart => ({ type: "text-delta", id: "t", delta })),
    { type: "text-end", id: "t" },
    ...amounts.map((amount, i): StreamPart => ({ type: "tool-call", toolCallId: `${request}.${i}`, toolName: "pay", input: JSON.stringify({ amount }) })),
    { type: "finish", usage, finishReason: { unified: amounts.length > 0 ? "tool-calls" : "stop", raw: undefined } },
  ];
}

/** An agent that needs an approval above a limit. It rejects 0 as an input, and fails to pay 13. */
class Bank {
  limit: number = 100;
  readonly paid: number[] = [];
  readonly model: MockLanguageModelV4;
  readonly agent: ToolLoopAgent<never, ToolSet>;

  constructor(script: readonly Response[], settings: object = {}) {
    this.model = new MockLanguageModelV4({
      doStream: async () => {
        const request: number = this.model.doStreamCalls.length;
        const response: Response = script[request - 1] ?? assert.fail("one request too many");
        return typeof response === "function" ? response() : { stream: simulateReadableStream({ chunks: chunksOf(response, request), chunkDelayInMs: null }) };
      },
    });
    const pay = tool({
      inputSchema: z.object({ amount: z.number().positive() }),
      needsApproval: ({ amount }) => amount > this.limit,
      execute: ({ amount }) => {
        if (amount === 13) throw new RangeError("unlucky");
        this.paid.push(amount);
        return { paid: amount };
      },
    });
    this.agent = new ToolLoopAgent({ model: this.model, tools: { pay } as ToolSet, ...settings });
  }

  get prompts(): unknown[] {
    return JSON.parse(JSON.stringify(this.model.doStreamCalls.map((request) => request.prompt)));
  }
}

/** The control. Returns the text of each answer. */
async function playDirectly({ agent }: Bank, requests: readonly string[], approvals: boolean[]): Promise<string[]> {
  const messages: ModelMessage[] = [];
  const answers: string[] = [];
  for (const content of requests) {
    const texts: string[] = [];
    for (let next: ModelMessage = { role: "user", content }; next.content.length > 0; ) {
      messages.push(next);
      const result = await agent.stream({ messages: [...messages] });
      messages.push(...(await result.responseMessages));
      texts.push(...(await result.steps).map((step) => step.text));
      const asked = (await result.content).filter((part) => part.type === "tool-approval-request");
      next = { role: "tool", content: asked.map(({ approvalId }) => ({ type: "tool-approval-response", approvalId, approved: approvals.shift() === true })) };
    }
    answers.push(texts.join("\n\n"));
  }
  return answers;
}

async function readWithApprovals(answer: Answer, approvals: boolean[]): Promise<string> {
  for (;;) {
    try {
      return await answer.text();
    } catch (e) {
      if (!(e instanceof InputRequired)) throw e;
      await answer.reply(approvals.shift() ? "approve" : "deny");
    }
  }
}

const overloaded = (): Promise<never> =>
  Promise.reject(new APICallError({ message: "overloaded", url: "", requestBodyValues: {}, statusCode: 429, responseHeaders: { "retry-after-ms": "1" } }));

test("stored values keep their bytes, dates and URLs", () => {
  const value = { bytes: Uint8Array.of(0, 255), at: new Date(5), url: new URL("https://example.com/"), own: { $aether: ["url", "none"] } };
  assert.deepEqual(decode(encode(value)), value);
});

describe("an agent of the AI SDK", { concurrency: 8, timeout: 120_000 }, () => {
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
    await (await ask("files", "read", [new File([Uint8Array.of(0xfc, 0x80)], "a.csv"), new File([image], "b.png", { type: "image/png" })])).text();
    assert.equal(await (await ask("files", "again")).text(), "Done.");
    const [first, second] = bank.model.doStreamCalls.map((request) => request.prompt[0]?.content);
    assert.deepEqual(second, first);
    assert.match(JSON.stringify(second?.[1]), /a\.csv':\\nü€/);
  });
});
