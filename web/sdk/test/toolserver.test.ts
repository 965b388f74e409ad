// An agent of the AI SDK uses a joined MCP server. The control is the AI SDK's own MCP client.
import assert from "node:assert/strict";
import { after, before, beforeEach, describe, test } from "node:test";
import { createMCPClient } from "@ai-sdk/mcp";
import type { ToolSet } from "ai";
import { serveAgent, tools } from "../src/agent/index.js";
import { deferred } from "../src/events.js";
import type { Answer, Session } from "../src/index.js";
import { InputRequired, standardEventOf } from "../src/index.js";
import type { Response } from "./bank.js";
import { Bank, playDirectly, readWithApprovals, uses } from "./bank.js";
import { Crm } from "./crm.js";
import type { Random } from "./random.js";
import { pick, seeded } from "./random.js";
import { hangGuardMs } from "./server.js";
import { collect, Log, Site } from "./sessions.js";

const keys: string[] = ["priority", "date", "Z", "a", "10", "2", "", "é", "$aether", "toJSON", "name", "_meta", "<&>"];
const leaves: string[] = ["null", "true", "-1", "-0", "1.0", "1e21", "1e-7", "9007199254740993", '""', '"\\u0000\\u2028<&>"', '"😀\\ud800"', '"2027-01-01T00:00:00Z"'];

function randomObject(random: Random, depth: number): string {
  const value = (): string => (depth > 0 && random(3) === 0 ? randomObject(random, depth - 1) : pick(random, leaves));
  const member = (): string => `"${pick(random, keys)}": ${random(4) === 0 ? `[${Array.from({ length: random(3) }, value)}]` : value()}`;
  return `{${Array.from({ length: random(4) + 2 * depth }, member)}}`;
}

/** Returns the tools' results in the model's last request. */
function resultsOf({ model }: Bank): string[] {
  const parts = (model.doStreamCalls.at(-1)?.prompt ?? []).flatMap((message) => (message.role === "tool" ? message.content : []));
  return parts.flatMap((part) => (part.type === "tool-result" && "value" in part.output ? [String(part.output.value)] : []));
}

const offered = ({ model }: Bank): string[] => model.doStreamCalls.at(-1)?.tools?.map(({ name }) => name) ?? [];

describe("the tools of a joined server", { timeout: hangGuardMs }, () => {
  const crm = new Crm();
  let site: Site;
  let user: Session;
  before(async () => {
    site = await Site.start();
    user = await site.user("ann");
    await crm.join(site.gateway);
  });
  beforeEach(() => {
    crm.received = new Log();
  });
  after(() => {
    crm.close();
    return site.close();
  });

  const shop = (script: Response[], settings: object = {}): Bank => new Bank(script, { tools: tools(crm.address), ...settings });
  async function serve(name: string, { agent }: Bank): Promise<Session> {
    const replica: Session = await site.replica(name);
    await serveAgent(replica, agent, { concurrency: 1 });
    return replica;
  }
  const ask = (name: string, caller: Session = user): Promise<Answer> => caller.call(`tb::demo::${name}`, "Go.", { contextId: name });

  for (let seed: number = 1; seed <= (process.env["AETHER_TEST_LONG"] ? 40 : 4); seed++) {
    const [approval, crash] = [seed % 2 === 0, seed % 4 > 1];
    test(`arguments ${seed} arrive as from the AI SDK's client (approval ${approval}, crash ${crash})`, async () => {
      const random: Random = seeded(seed);
      const script: Response[] = [...[0, 2, 3].map((depth) => uses(["same id", approval ? "refund" : "ship", randomObject(random, depth)])), "Done."];
      const client = await createMCPClient({ transport: { type: "http", url: crm.url } });
      const control: Bank = shop(script, { tools: await client.tools() });
      await playDirectly(control, ["Go."], []);
      await client.close();
      // An approver sees half of a surrogate pair as U+FFFD, and the tool gets what was approved.
      const wanted: string[] = crm.received.items.splice(0).map((json) => (approval ? json.replaceAll("\\ud800", "\ufffd") : json));
      assert.equal(wanted.length, 3);

      const [bank, name, gate] = [shop(script), `random${seed}`, deferred<void>()];
      crm.gate = gate.promise;
      const first: Session = await serve(name, bank);
      const text: Promise<string> = readWithApprovals(await ask(name), [true, true, true]);
      await Promise.race([crm.received.first(1), text]);
      if (crash) await first.close({ timeoutMs: 1 }).then(() => serve(name, bank));
      gate.resolve();
      assert.deepEqual([await text, crm.received.items], ["Done.", wanted]);
      assert.deepEqual(bank.model.doStreamCalls[0]?.tools?.[1], control.model.doStreamCalls[0]?.tools?.[1]);
    });
  }

  test("an approval releases the worker, and the model reads data, errors and denials", async () => {
    const round: Response = uses(["a", "crm_orders_search", "{}"], ["b", "crm_ship", "{}"], ["c", "crm_ship", "[]"], ["d", "crm_refund", "{}"]);
    const bank: Bank = shop([round, "Hello.", "Done."], { tools: tools(crm.address, { prefix: "crm_" }) });
    await serve("mixed", bank);
    const answer: Answer = await ask("mixed");
    await assert.rejects(answer.text(), InputRequired);
    assert.equal(await (await user.call("tb::demo::mixed", "Hi.")).text(), "Hello.");
    assert.equal(await readWithApprovals(answer, [false]), "Done.");
    assert.match(resultsOf(bank).join("|"), /^Found 1\.\n{"orders":\[4711]}\|.*No stock\.\|.*JSON object.*\|.*denied/);
    const events = (await collect(await user.attach(answer.id))).map(standardEventOf);
    assert.deepEqual([events.flatMap((e) => (e?.type === "tool-result" ? [e.id] : [])).sort(), crm.received.items.length], [[..."abcd"], 2]);
  });

  test("equal tool calls each run once, after the agent's approvals and the connector's", async () => {
    const prepareCall = (given: { tools: ToolSet }) => ({ ...given, tools: { refund: given.tools["refund"] } });
    const bank: Bank = shop([uses(["a", "refund", "{}"], ["b", "refund", "{}"]), "Done."], { prepareCall, toolApproval: { refund: "user-approval" } });
    await serve("twice", bank);
    const approvals: boolean[] = [true, true, true, true];
    assert.equal(await readWithApprovals(await ask("twice"), approvals), "Done.");
    assert.deepEqual([resultsOf(bank), crm.received.items.length, approvals, offered(bank)], [["Refunded.", "Refunded."], 2, [], ["refund"]]);
  });

  test("a denied user gets no tools, and a denied use stays denied in a replay", async (t) => {
    const warn = t.mock.method(console, "warn", () => undefined);
    const own: ToolSet = new Bank([]).agent.tools;
    const pay: Response = uses(["p", "pay", '{"amount":500}']);
    const bank: Bank = shop([pay, "Hello.", uses(["s", "ship", "{}"]), [500], "Done."], { tools: { ...own, ...tools(crm.address) } });
    await serve("denied", bank);
    const mallory: Session = await site.user("mallory");
    const answer: Answer = await ask("denied", mallory);
    await assert.rejects(answer.text(), InputRequired);
    await site.gateway.command("rule", "add", "deny", "--action", "call", "--principal", "us::mallory::*", "--address", "tb::demo::crm");
    await (await mallory.call("tb::demo::denied", "Hi.")).text();
    assert.deepEqual([offered(bank), warn.mock.callCount()], [["pay"], 1]);
    await answer.reply("approve");
    await assert.rejects(answer.text(), InputRequired);
    await site.gateway.command("rule", "remove", "1");
    await readWithApprovals(answer, [true]);
    assert.match(resultsOf(bank)[1] ?? "", /rule/);
    assert.deepEqual(crm.received.items, []);
  });

  for (const end of ["ignored", "stopped"]) {
    test(`the model reads that a tool did not run if its approval was ${end}`, async () => {
      const bank: Bank = shop([uses(["a", "ship", "{}"]), uses(["a", "refund", "{}"]), "Hello."]);
      await serve(end, bank);
      const answer: Answer = await ask(end);
      await assert.rejects(answer.text(), InputRequired);
      if (end === "stopped") await answer.cancel();
      await (await ask(end)).text();
      assert.deepEqual([resultsOf(bank)[1], crm.received.items.length], ["The tool was not run.", 1]);
    });
  }

  test("after Stop, the model reads a result that only the connector has stored", async () => {
    const finished = deferred<void>();
    const prepareCall = (given: { tools: ToolSet }) => {
      const search = given.tools["orders_search"];
      const execute = async (input: never, options: never): Promise<never> => {
        await search?.execute?.(input, options);
        return new Promise(() => finished.resolve());
      };
      return { ...given, tools: { search: { ...search, execute } } };
    };
    const bank: Bank = shop([uses(["a", "search", "{}"]), "Hello."], { prepareCall });
    const first: Session = await serve("late", bank);
    const answer: Answer = await ask("late");
    await finished.promise;
    await answer.cancel();
    await first.close({ timeoutMs: 1 });
    await serve("late", bank);
    await (await ask("late")).text();
    assert.deepEqual(resultsOf(bank), ['Found 1.\n{"orders":[4711]}']);
  });

  test("a wrong use names its cause", async () => {
    assert.throws(() => tools(crm.url), /not an address/);
    await assert.rejects(shop([]).agent.generate({ prompt: "Go." }), /serveAgent/);
    await serve("clash", shop([], { tools: { ...tools(crm.address), ship: new Bank([]).agent.tools["pay"] } }));
    await assert.rejects((await ask("clash")).text(), /two tools have the name ship/);
  });
});
