import assert from "node:assert/strict";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import type { Interceptor } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { Confirmation } from "../src/connection/confirmation.js";
import { Transfers } from "../src/calls/transfer.js";
import type { Clock } from "../src/clock.js";
import { systemClock } from "../src/clock.js";
import { platform } from "../src/environment.js";
import { deferred } from "../src/events.js";
import type { BrowserSend } from "../src/gen/aether/v1/browser_pb.js";
import { Liveness } from "../src/gen/aether/v1/connection_pb.js";
import type { DownstreamMessage } from "../src/gen/aether/v1/gateway_pb.js";
import type { Call, ConnectOptions, Session } from "../src/index.js";
import { FakeClock } from "./clock.js";
import { hangGuardMs } from "./server.js";
import { Log, Site, withInit } from "./sessions.js";

function through(interceptors: Interceptor[]): Partial<ConnectOptions> {
  return { transport: (baseUrl) => createGrpcWebTransport({ baseUrl, interceptors }) };
}

test("steps share a confirmation, and distrust a late one", async () => {
  const clock: FakeClock = new FakeClock();
  const requests: number[] = [];
  const confirmation: Confirmation = new Confirmation(clock, async (): Promise<void> => {
    requests.push(clock.now());
    if (requests.length === 1) clock.freeze(60_000);
  });
  await confirmation.renewIfStale();
  clock.freeze(1000);
  await Promise.all([confirmation.renewIfStale(), confirmation.renewIfStale()]);
  assert.deepEqual(requests, [1000, 61_000]);
});

describe("a worker", { timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  test("that thaws runs no step of a cancelled call", async () => {
    const clock: FakeClock = new FakeClock();
    const effects: string[] = [];
    const ended = deferred<void>();
    async function* withoutNotices<T>(frames: AsyncIterable<T>): AsyncIterable<T> {
      for await (const frame of frames) {
        const message = frame as DownstreamMessage;
        message.batch = message.batch.filter(({ payload }) => payload.case !== "turnEnded");
        if (message.payload.case !== "turnEnded") yield frame;
      }
    }
    // The gateway's notice races with the step, so the test lets it lose.
    const noticeIsLate: Interceptor = (next) => async (request) => {
      const response = await next(request);
      return response.stream ? { ...response, message: withoutNotices(response.message) } : response;
    };
    const replica: Session = await site.replica("thaw", through([noticeIsLate]), { ...platform(), clock });
    const handler = async (call: Call): Promise<void> => {
      clock.freeze(3000);
      await call.step("reserve", () => effects.push("reserve"));
      await site.gateway.command("tasks", "cancel", call.id);
      clock.freeze(3000);
      await call.step("charge", () => effects.push("charge")).finally(ended.resolve);
    };
    await replica.serve(handler, { resumable: true });
    await (await site.user("thaw")).call("tb::demo::thaw", "");
    await ended.promise;
    assert.deepEqual(effects, ["reserve"]);
  });

  for (const proofOfLife of [false, true]) {
    test(`sends heartbeats, and keeps its session after a blocked loop (proofOfLife: ${proofOfLife})`, async () => {
      const clock: FakeClock = new FakeClock();
      const offers: Liveness[] = [];
      const heartbeats = new Log<number>();
      const counting: Interceptor = (next) => async (request) => {
        const response = await next(request);
        if (!request.stream && (request.message as BrowserSend).frame?.payload.case === "heartbeat") heartbeats.add(clock.now());
        return response;
      };
      const interceptors: Interceptor[] = [counting, withInit((init) => offers.push(init.liveness))];
      await site.replica("beat", { proofOfLife, ...through(interceptors) }, { ...platform(), clock });
      await clock.advance(5000);
      await heartbeats.first(1);
      clock.freeze(30_000);
      await clock.advance(1000);
      assert.deepEqual(offers, [proofOfLife ? Liveness.ENFORCED : Liveness.MONITORED]);
      await heartbeats.first(2);
    });
  }

  test("waits for the file store, and runs a step once", async (t) => {
    const [store, away] = [join(site.gateway.dir, "files"), join(site.gateway.dir, "away")];
    const withoutBackoff: Clock = { ...systemClock(), random: (): number => 0 };
    let failures: number = 0;
    t.mock.method(Transfers.prototype, "abandon", async (): Promise<void> => {
      failures++;
      if (failures === 12) renameSync(away, store);
    });
    let runs: number = 0;
    const render = (): Uint8Array => {
      runs++;
      renameSync(store, away);
      return new Uint8Array(2 << 20);
    };
    const replica: Session = await site.replica("report", {}, { ...platform(), clock: withoutBackoff });
    await replica.serve(async (call: Call): Promise<void> => call.write(`${(await call.step("render", render)).length}`), { resumable: true });
    const answer = await (await site.user("report")).call("tb::demo::report", "");
    assert.deepEqual([await answer.text(), runs, failures], [`${2 << 20}`, 1, 12]);
  });
});
