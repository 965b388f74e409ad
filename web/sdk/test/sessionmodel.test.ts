// Random programs under random faults, in virtual time. SEED=n repeats one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Code, ConnectError } from "@connectrpc/connect";
import { sleep } from "../src/clock.js";
import type { AetherError } from "../src/index.js";
import type { FakeStream } from "./gateway.js";
import { bench } from "./gateway.js";
import { pick, seeded } from "./random.js";

interface Step {
  kind: "send" | "switch";
  /** "ok" or an error's code; undefined until it settles. */
  outcome?: string;
}

async function play(seed: number): Promise<void> {
  const random = seeded(seed);
  const { clock, gateway, env, connect } = bench();
  const healthy = { offline: false, bytesPerMs: Infinity, provider: "works" };
  const faults = { ...healthy };
  let expiredTokens = 0;
  const steps: Step[] = [];
  /** The workspace in which each step took effect, in the gateway's order. Switch n leads to workspace n. */
  const effects = new Map<number, number>();
  const workspaces = new Map<FakeStream, string>();

  const reach = (): void => {
    if (faults.offline) throw new ConnectError("offline", Code.Unavailable);
  };
  gateway.refuse = (_, token) => {
    reach();
    if (token !== "expired") return;
    expiredTokens++;
    throw new ConnectError("expired", Code.Unauthenticated);
  };
  gateway.intercept = async ({ frame }) => {
    await sleep(clock, random(50) + (frame?.payload.case === "send" ? frame.payload.value.payload.length / faults.bytesPerMs : 0));
    reach();
  };
  let streamBusyUntil = 0;
  gateway.answer = (frame, stream) => {
    if (frame.case === "switchWorkspace") {
      const workspace = frame.value.newWorkspaceId;
      workspaces.set(stream, workspace);
      effects.set(Number(workspace), Number(workspace));
      streamBusyUntil = Math.max(streamBusyUntil, clock.now() + random(2000));
      clock.after(streamBusyUntil - clock.now(), () => stream.push({ case: "workspaceSwitched", value: { workspace } }));
    } else if (frame.case === "send" && !effects.has(Number(frame.value.messageId))) {
      effects.set(Number(frame.value.messageId), Number(workspaces.get(stream) ?? stream.init.workspace));
    }
    return undefined;
  };
  const tokenProvider = async (): Promise<string> => {
    const { provider } = faults;
    if (provider === "fails") throw new Error("no token");
    if (provider === "hangs") await new Promise(() => undefined);
    if (provider === "late") await sleep(clock, 7000);
    return provider === "expired" ? provider : `token-${clock.now()}`;
  };
  const session = await connect({ workspace: "-1", tokenProvider, tokenTimeoutMs: 5000 });
  const beat = (): void => {
    if (!faults.offline) gateway.stream.push({ case: "heartbeat", value: {} });
    clock.after(15_000, beat);
  };
  beat();

  const begin = (kind: Step["kind"], run: (id: string) => Promise<unknown>): void => {
    const step: Step = { kind };
    const outcome = run(String(steps.length)).then(() => "ok", (e: AetherError) => e.code);
    steps.push(step);
    void outcome.then((outcome) => Object.assign(step, { outcome }));
  };
  const send = (bytes: number, timeoutMs: number) => begin("send", (messageId) => session.send("ag::w::a::1", new Uint8Array(bytes), { messageId, timeoutMs }));
  const actions: (() => unknown)[] = [
    ...Array(4).fill(() => send(pick(random, [1, 1, 200_000]), pick(random, [3000, 60_000, 60_000]))),
    ...Array(2).fill(() => begin("switch", (id) => session.switchWorkspace(id))),
    ...Array(3).fill(() => clock.advance(pick(random, [20, 500, 8000]))),
    () => gateway.stream.cut(),
    () => gateway.stream.push({ case: "credentialExpiring", value: {} }),
    () => Object.assign(faults, { offline: random(3) === 0, bytesPerMs: pick(random, [8, 50, Infinity]) }),
    () => Object.assign(faults, { provider: pick(random, ["works", "fails", "hangs", "late", "expired"]) }),
    () => clock.freeze(pick(random, [1000, 1000, 40_000])),
    () => env.wake(),
  ];
  for (let i = 0; i < 50; i++) await pick(random, actions)();
  Object.assign(faults, healthy);
  await clock.advance(61_000);
  send(1, 5000);
  await clock.advance(5000);

  if (session.state === "closed") assert.deepEqual([(await session.ended)?.code, expiredTokens >= 3], ["ERR_UNAUTHENTICATED", true]);
  else assert.deepEqual([session.state, steps.at(-1)?.outcome], ["connected", "ok"]);
  assert.deepEqual([...effects.keys()], [...effects.keys()].sort((a, b) => a - b), "the order of the effects");
  let confirmed = -1;
  for (const [i, { kind, outcome }] of steps.entries()) {
    const workspace = effects.get(i);
    assert.ok(outcome, `step ${i} has not settled`);
    if (outcome !== "CLIENT_UNKNOWN_OUTCOME" && kind === "send") assert.equal(workspace !== undefined, outcome === "ok", `send ${i}: ${outcome}`);
    if (kind === "switch" && outcome === "ok") confirmed = i;
    // A later switch with an unknown outcome may have taken effect.
    if (workspace !== undefined) assert.ok(confirmed <= workspace && workspace <= i, `step ${i} ran in workspace ${workspace}, after switch ${confirmed}`);
  }
}

const seeds = process.env["SEED"] ? [Number(process.env["SEED"])] : Array.from({ length: process.env["AETHER_TEST_LONG"] ? 400 : 20 }, (_, i) => i + 1);

test("after the faults, a session works or has ended with a reason, and has kept the order", { concurrency: 20 }, async (t) => {
  await Promise.all(seeds.map((seed) => t.test(`seed ${seed}`, () => play(seed))));
});
