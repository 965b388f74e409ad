import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { deferred } from "../src/events.js";
import type { ConnectOptions, Session, WorkspaceChange } from "../src/index.js";
import { hangGuardMs, Network } from "./server.js";
import { Log, Site } from "./sessions.js";

describe("a user who loses the workspace of her page", { concurrency: 4, timeout: hangGuardMs }, () => {
  let site: Site;
  before(async () => {
    site = await Site.start();
  });
  after(() => site.close());

  const both = (user: string): string => site.gateway.user(user, { workspaces: ["demo", "other"] });
  const open = (user: string, options: Partial<ConnectOptions>): Promise<Session> => site.open({ user, workspace: "demo", ...options });
  const remove = (user: string): Promise<string> => site.gateway.command("workspace", "members", "demo", "--remove", user);

  /** Returns the session's first change of workspace, or throws the reason of its end. */
  function firstChange(session: Session): Promise<WorkspaceChange> {
    return new Promise((resolve, reject) => {
      session.on("workspace", resolve);
      void session.ended.then(reject);
    });
  }

  /** Opens a page, and takes it offline. The token of its next session names only the workspace "other". */
  async function offline(user: string, network: Network): Promise<{ session: Session; reconnect(): void }> {
    const next = deferred<string>();
    const tokens: string[] = [both(user)];
    const session: Session = await open(user, { url: network.url, tokenProvider: () => tokens.pop() ?? next.promise });
    const lost: Promise<unknown> = new Promise((resolve) => session.on("state", resolve));
    network.cut();
    await lost;
    return { session, reconnect: (): void => next.resolve(site.gateway.user(user, { workspaces: ["other"] })) };
  }

  test("learns why, and can switch to her other one", async () => {
    const session: Session = await open("ann", { token: both("ann") });
    const [{ workspace, error }] = await Promise.all([firstChange(session), remove("ann")]);
    assert.deepEqual([workspace, session.workspace, error?.details], ["", "", { code: "MEMBERSHIP_REVOKED" }]);
    assert.match(error?.message ?? "", /no membership in workspace "demo"/);
    await assert.rejects(session.send("ag::demo::shop::1", "x"), { code: "ERR_PERMISSION_DENIED" });
    await assert.rejects(session.switchWorkspace("demo"), { code: "ERR_PERMISSION_DENIED" });
    await session.switchWorkspace("other");
    assert.equal((await session.send("ag::other::shop::1", "x")).status, "stored");
  });

  test("can switch without a listener, and stays there after a reconnect", async (t) => {
    const network: Network = await Network.to(site.gateway);
    t.after(() => network.close());
    const session: Session = await open("bob", { url: network.url, token: both("bob") });
    const settled = new Log<string>();
    session.on("state", ({ state }) => state !== "reconnecting" && settled.add(state));
    await remove("bob");
    assert.deepEqual(await settled.first(1), ["connected"]);
    await session.switchWorkspace("other");
    network.cut();
    await settled.first(2);
    assert.equal((await session.send("ag::other::shop::1", "x")).status, "stored");
  });

  test("gets the reason as the session's end if she has no other", async () => {
    const session: Session = await site.user("cat");
    await remove("cat");
    const error = await session.ended;
    assert.deepEqual([error?.code, error?.details], ["CLIENT_DISCONNECTED", { code: "MEMBERSHIP_REVOKED" }]);
  });

  test("moves to the only workspace of her new token, and nothing that has waited reaches it", async (t) => {
    const network: Network = await Network.to(site.gateway);
    t.after(() => network.close());
    const elsewhere: Session = await site.open({ token: both("dan"), user: "dan", workspace: "other" });
    await elsewhere.call("ag::other::shop::1", "keep", { contextId: "chat" });
    const { session, reconnect } = await offline("dan", network);
    const waiting: Promise<unknown>[] = [session.deleteConversation("chat"), session.send(elsewhere.address, "x")];
    const failures: Promise<void>[] = waiting.map((operation) => assert.rejects(operation, { code: "ERR_PERMISSION_DENIED" }));
    reconnect();
    const [{ workspace, error }] = await Promise.all([firstChange(session), ...failures]);
    assert.deepEqual([workspace, session.workspace, error?.code], ["other", "other", "ERR_PERMISSION_DENIED"]);
    assert.equal((await session.conversation("chat")).calls.length, 1);
  });

  test("is not moved to another workspace unless her page listens", async (t) => {
    const network: Network = await Network.to(site.gateway);
    t.after(() => network.close());
    const { session, reconnect } = await offline("eve", network);
    reconnect();
    assert.deepEqual([(await session.ended)?.code, session.workspace], ["ERR_PERMISSION_DENIED", "demo"]);
  });
});
