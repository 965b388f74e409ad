import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { create, fromBinary } from "@bufbuild/protobuf";
import type { Interceptor } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import type { BrowserReply, BrowserSend } from "../src/gen/aether/v1/browser_pb.js";
import type { DownstreamMessage } from "../src/gen/aether/v1/gateway_pb.js";
import { UpstreamMessageSchema } from "../src/gen/aether/v1/gateway_pb.js";
import { JournalChangeSchema } from "../src/gen/aether/v1/journal_pb.js";
import type { Answer, Call, Session } from "../src/index.js";
import { InputRequired } from "../src/index.js";
import type { Random } from "./random.js";
import { seeded } from "./random.js";
import { Site } from "./sessions.js";

/** A part of a handler, and the text that it writes in an undisturbed run. */
interface Action {
  text: string;
  child?: boolean;
  run(call: Call, effect: (step: string) => void): Promise<unknown>;
}

/** Writes one UTF-16 unit at a time, and sometimes lets the output go out. */
async function spell(call: Call, text: string): Promise<void> {
  for (const [i, unit] of text.split("").entries()) {
    await call.write(unit);
    if (i % 3 === 2) await new Promise((resolve) => setTimeout(resolve, 1));
  }
}

function actionOf(random: Random, name: string): Action {
  const text: string = `${name}${["é", "𝄞€", "", "\uFEFFx"][random(4)]} `;
  const step = (call: Call, effect: (step: string) => void, own: string, written: string): Promise<string> =>
    call.step(own, async (): Promise<string> => {
      effect(own);
      await spell(call, written);
      return text;
    });
  const failing = (call: Call, effect: (step: string) => void): Promise<unknown> =>
    call.step(name, async (): Promise<void> => {
      effect(name);
      await spell(call, "void");
      throw new Error(text);
    });
  const actions: Action[] = [
    { text, run: (call) => spell(call, text) },
    { text: text + text, run: async (call, effect) => spell(call, await step(call, effect, name, text)) },
    { text, run: (call, effect) => failing(call, effect).catch((e) => spell(call, e.details.reason)) },
    { text: `${text}${text}${text}`, run: async (call, effect) => spell(call, (await Promise.all([step(call, effect, `${name}a`, text), step(call, effect, `${name}b`, "")])).join("")) },
    { text: `re ${text}`, run: async (call) => spell(call, (await call.ask(text)).text) },
    { text: "", run: (call) => call.sleep(1) },
    { text, child: true, run: async (call) => (await call.call("tb::demo::echo", text, { relay: true })).text() },
    { text, child: true, run: async (call) => spell(call, await (await call.call("tb::demo::echo", text)).text()) },
    { text: "?re which", child: true, run: async (call) => (await call.call("tb::demo::echo", "?", { relay: true })).text() },
  ];
  return actions[random(actions.length)] as Action;
}

/** Reads an answer to its end, and replies to each question with its text. */
async function converse(answer: Answer): Promise<string> {
  for (;;) {
    try {
      return await answer.text();
    } catch (e) {
      if (!(e instanceof InputRequired)) throw e;
      await answer.reply(`re ${e.text}`);
    }
  }
}

const seeds: number = process.env["AETHER_TEST_LONG"] ? 200 : 8;
const interruptions: number = 4;
const callFrames: readonly unknown[] = ["taskOp", "appendTaskEvents", "writeJournal", "voidOutput", "repairOutput", "openJournal", "readSteps", "createTask", "subscribeTaskEvents"];

/** Adds to `stored` the steps whose write the gateway confirms: in its reply, or for a batch on the stream. */
function watchWrites(stored: Set<string>): Interceptor {
  const written = new Map<string, string[]>(); // by request id
  const note = ({ payload }: DownstreamMessage): void => {
    if (payload.case === "callDone") for (const name of written.get(payload.value.requestId) ?? []) stored.add(name);
  };
  async function* watched<T>(messages: AsyncIterable<T>): AsyncIterable<T> {
    for await (const message of messages) {
      for (const frame of [message as DownstreamMessage, ...(message as DownstreamMessage).batch]) note(frame);
      yield message;
    }
  }
  return (next) => async (request) => {
    const { frame } = request.message as BrowserSend;
    for (const { payload } of frame ? [frame, ...frame.batch] : []) {
      if (payload.case === "writeJournal") written.set(payload.value.requestId, fromBinary(JournalChangeSchema, payload.value.change).steps.map(({ name }) => name));
    }
    const response = await next(request);
    if (response.stream) return { ...response, message: watched(response.message) };
    for (const reply of (response.message as BrowserReply).replies) note(reply);
    return response;
  };
}

describe("a random handler that is interrupted at random points", { concurrency: 4, timeout: 1_200_000 }, () => {
  let site: Site;
  let user: Session;
  const children = new Map<string, Set<string>>(); // by parent
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
    const echo = async (call: Call): Promise<void> => {
      children.set(call.parentId, (children.get(call.parentId) ?? new Set<string>()).add(call.id));
      await spell(call, call.text);
      if (call.text === "?") await call.write((await call.ask("which")).text);
    };
    await (await site.replica("echo")).serve(echo, { resumable: true });
  });
  after(() => site.close());

  for (let seed: number = 1; seed <= seeds; seed++) {
    test(`gives the text of an undisturbed run, seed ${seed}`, { timeout: 120_000 }, async () => {
      const random: Random = seeded(seed);
      const actions: Action[] = Array.from({ length: 8 }, (_, i) => actionOf(random, `s${i}`));
      const [stored, repeated] = [new Set<string>(), new Set<string>()];
      const replicas: Promise<void>[] = [];

      /** Starts a replica. After some requests it drains, or it is cut off before or after the gateway has applied one. */
      const start = async (): Promise<void> => {
        let left: number = replicas.length < interruptions ? 1 + random(10) : Number.POSITIVE_INFINITY;
        const kind: number = random(3);
        const interrupt: Interceptor = (next) => async (request) => {
          const sent = (request.message as BrowserSend).frame;
          const frame = (sent?.batch.find((f) => f.payload.case === "taskOp") ?? sent?.batch[0] ?? sent)?.payload;
          const fatal: boolean = callFrames.includes(frame?.case) && --left === 0;
          const stop = (): number => replicas.push(replica.close({ timeoutMs: kind === 0 ? 60_000 : 0 }).then(start));
          if (fatal && kind < 2) stop();
          // A heartbeat takes the lost frame's place in the sequence, so that the replica can still return the call.
          if (fatal && kind === 1 && frame?.case !== "taskOp") {
            (request.message as BrowserSend).frame = create(UpstreamMessageSchema, { payload: { case: "heartbeat", value: {} } });
            await next(request);
            await replica.ended;
            throw new Error("the replica is gone");
          }
          const response = await next(request);
          if (fatal && kind === 2) {
            stop();
            if (frame?.case !== "taskOp") await replica.ended;
          }
          return response;
        };
        const replica: Session = await site.replica(`seed${seed}`, { transport: (baseUrl) => createGrpcWebTransport({ baseUrl, interceptors: [interrupt, watchWrites(stored)] }) });
        const handler = async (call: Call): Promise<void> => {
          for (const action of actions) await action.run(call, (step) => stored.has(step) && repeated.add(step));
        };
        await replica.serve(handler, { resumable: true }).catch((e) => assert.equal(e.code, "CLIENT_CLOSED")); // it may have been interrupted already
      };

      await start();
      const answer: Answer = await user.call(`tb::demo::seed${seed}`, "", { contextId: `seed${seed}` });
      const expected: string = actions.map((action) => action.text).join("");
      assert.equal(await converse(answer), expected);
      const [record] = (await user.conversation(`seed${seed}`)).calls;
      const output: string | undefined = record?.messages.flatMap((m) => (m.role === "agent" && !m.question ? m.text : [])).join("");
      const calls: number = actions.filter((action) => action.child).length;
      assert.deepEqual([output, record?.task.attempt, [...repeated], children.get(answer.id)?.size ?? 0], [expected, 1, [], calls]);
      assert.ok(replicas.length > 0, "no replica was interrupted");
      await Promise.all(replicas);
    });
  }
});
