// test/conformance shows the rules for the results of tasks, calls and steps.
import assert from "node:assert/strict";
import { test } from "node:test";
import { asyncStorage } from "../src/base/context.js";
import type { ConnectOptions, Message, Session } from "../src/index.js";
import type { Bench, Down } from "./gateway.js";
import { bench } from "./gateway.js";

/** A session whose posts get no response until the test gives them one. */
interface Poster extends Bench {
  session: Session;
  respond(outcome: "stored" | "denied"): Promise<void>;
  /** The acknowledged ids, and then the nacked ones. */
  settled(): Promise<[number[], number[]]>;
}

async function poster(options: Partial<ConnectOptions> = {}): Promise<Poster> {
  const b: Bench = bench();
  b.env.asyncStorage = asyncStorage;
  const open: string[] = [];
  b.gateway.answer = (frame): Down[] | undefined => {
    if (frame.case !== "send") return undefined;
    open.push(frame.value.requestId);
    return [];
  };
  return {
    ...b,
    session: await b.connect(options),
    async respond(outcome: "stored" | "denied"): Promise<void> {
      const requestId: string = open.shift() ?? assert.fail("no post is open");
      b.gateway.stream.push(outcome === "stored" ? { case: "receipt", value: { requestId } } : { case: "error", value: { requestId, code: "ERR_PERMISSION_DENIED" } });
      await b.clock.advance(100);
    },
    async settled(): Promise<[number[], number[]]> {
      await b.clock.advance(100);
      const { upTo, ids, nacks } = b.gateway.stream.acks;
      const all: number[] = Array.from({ length: Number(b.gateway.stream.delivered) }, (_: unknown, i: number): number => i + 1);
      const nacked: number[] = nacks.map(Number);
      return [all.filter((id: number): boolean => !nacked.includes(id) && (id <= upTo || ids.includes(BigInt(id)))), nacked];
    },
  };
}

for (const ack of ["auto", "manual"] as const) {
  test(`an ${ack} ack waits for its posts, and the next handler does not`, async () => {
    const p: Poster = await poster({ ack });
    p.session.on("postFailed", (): void => undefined);
    p.session.on("message", async (m: Message): Promise<void> => {
      await Promise.resolve();
      if (m.id !== "plain") void p.session.post("a", m.id);
      if (ack === "manual") m.ack();
    });
    for (const id of ["stored", "denied", "plain"]) p.gateway.stream.message(id);
    assert.deepEqual(await p.settled(), [[3], []]);
    await p.respond("stored");
    assert.deepEqual(await p.settled(), [[1, 3], []]);
    const closed: Promise<void> = p.session.close();
    await p.respond("denied");
    await closed;
    assert.deepEqual(await p.settled(), [[1, 3], [2]]);
  });
}

test("a post outside a handler delays only open work, and fails none", async () => {
  const p: Poster = await poster({ ack: "manual" });
  const received: Message[] = [];
  p.session.on("postFailed", (): void => undefined);
  p.session.on("message", (m: Message): void => void received.push(m));
  p.gateway.stream.message("open");
  await p.clock.advance(100);
  await p.session.post("a", "loose");
  p.gateway.stream.message("later");
  await p.clock.advance(100);
  for (const m of received) m.ack();
  assert.deepEqual(await p.settled(), [[2], []]);
  await p.respond("denied");
  assert.deepEqual(await p.settled(), [[1, 2], []]);
  await p.session.close();
});

test("completeTask waits for the earlier posts only", async () => {
  const p: Poster = await poster();
  const isSent = (): boolean => p.gateway.stream.frames.some((frame): boolean => frame.case === "taskOp");
  await p.session.post("a", "earlier");
  const completed: Promise<unknown> = p.session.completeTask("t").catch((): void => undefined); // the gateway does not respond
  await p.session.post("a", "later");
  await p.clock.advance(100);
  assert.equal(isSent(), false);
  await p.respond("stored");
  assert.equal(isSent(), true);
  await p.respond("stored");
  await p.session.close();
  await completed;
});
