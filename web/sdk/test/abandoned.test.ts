import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import type { Interceptor } from "@connectrpc/connect";
import { systemClock } from "../src/clock.js";
import { platform } from "../src/environment.js";
import { deferred } from "../src/events.js";
import { hangGuardMs } from "./server.js";
import { intercepted, Site } from "./sessions.js";

const limitMs: number = 300;

/** Stalls a worker's requests for longer than the limit. The worker's clock moves only then, so all earlier work is in time. */
class Outage {
  #now: number = 0;
  #ended: Promise<void> | undefined;
  readonly env = { ...platform(), clock: { ...systemClock(), now: () => this.#now } };

  readonly stall: Interceptor = (next) => async (request) => {
    await this.#ended;
    return next(request);
  };

  get hasBegun(): boolean {
    return this.#ended !== undefined;
  }

  /** The step that calls this returns before the clock moves. The limit's own timer fires before the outage ends. */
  begin(): void {
    this.#ended = delay(1).then(() => {
      this.#now += limitMs + 100;
      return delay(limitMs + 100);
    });
  }
}

describe("a step that is stored after its time limit", { concurrency: 4, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  for (const further of [false, true]) {
    test(`counts if it has ended in time${further ? ", and the next one does not start" : ""}`, async () => {
      const name: string = `in-time-${further}`;
      const outage = new Outage();
      const agent = await site.replica(name, intercepted(outage.stall), outage.env);
      await agent.serve(
        async (call) => {
          const seen: string[] = [];
          const pay = (): string => {
            outage.begin();
            return "paid";
          };
          const order = async (): Promise<void> => {
            seen.push(await call.step("pay", pay));
            if (further) await call.step("ship", () => seen.push("shipped"));
          };
          await call.timeout(limitMs, order).catch(() => seen.push("expired"));
          await call.write(seen.join(" "));
        },
        { resumable: true },
      );
      const answer = await (await site.user(name)).call(`tb::demo::${name}`, "");
      assert.equal(await answer.text(), further ? "paid expired" : "paid");
    });
  }

  for (const [other, size] of [["nothing", 2_000_000], ["hangs", 1], ["begins", 2_000_000], ["retries", 2_000_000]] as const) {
    test(`counts if it has ended in time with ${size} bytes; another branch: ${other}`, async () => {
      const [seen, paid] = [[] as string[], deferred<void>()];
      const outage = new Outage();
      const agent = await site.replica(other, intercepted(outage.stall), outage.env);
      const pay = async (): Promise<Uint8Array> => {
        await delay(50);
        outage.begin();
        paid.resolve();
        return new Uint8Array(size);
      };
      const ship = async ({ signal }: { signal: AbortSignal }): Promise<void> => {
        if (outage.hasBegun) seen.push("too late");
        await (other === "retries" ? paid.promise : delay(100_000, undefined, { signal }));
        throw new Error("no truck");
      };
      await agent.serve(
        async (call) => {
          const shipping = async (): Promise<void> => {
            if (other === "begins") await paid.promise;
            if (other !== "nothing") await call.step({ name: "ship", attempts: 2, backoffMs: 1 }, ship);
          };
          const order = () => Promise.all([shipping(), call.step("pay", pay).then(() => seen.push("paid"))]);
          await call.timeout(limitMs, order).catch(() => call.step("undo", () => seen.push("expired")));
        },
        { resumable: true },
      );
      await (await (await site.user(other)).call(`tb::demo::${other}`, "")).text();
      assert.deepEqual(seen, other === "nothing" ? ["paid"] : ["paid", "expired"]);
    });
  }

  for (const place of ["handler", "step"]) {
    for (const access of ["get", "delete"]) {
      test(`delays a ${access} of its key in a ${place}`, async () => {
        const name: string = `${place}-${access}`;
        const available = deferred<void>();
        await (await site.replica(name)).serve(
          async (call) => {
            const use = async (): Promise<string> => {
              setTimeout(available.resolve, 100);
              if (access === "delete") await call.state.delete("room");
              return new TextDecoder().decode(await call.state.get("room"));
            };
            // On a busy machine, the limit can pass before the function has run.
            for (let round: number = 1, booked: boolean = false; !booked; round++) {
              const stall = (): Promise<void> => {
                booked = true;
                return available.promise;
              };
              const book = (): Promise<unknown> => call.step({ name: `book ${round}`, parse: stall }, () => call.state.put("room", "7"));
              await assert.rejects(call.timeout(200 * round, book), { code: "CLIENT_TIMEOUT" });
            }
            await call.write(await (place === "step" ? call.step("use", use) : use()));
          },
          { resumable: true },
        );
        const answer = await (await site.user(name)).call(`tb::demo::${name}`, "");
        assert.equal(await answer.text(), access === "get" ? "7" : "");
      });
    }
  }
});
