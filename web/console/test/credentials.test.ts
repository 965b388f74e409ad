import assert from "node:assert/strict";
import { test } from "node:test";
import type { operator } from "../src/admin.ts";
import { shownView } from "../src/app.tsx";
import { claimsOf, credential, credentialOf, forgetAll, kept, kindOf, linkOf, signIn, signOut, takeLink } from "../src/credentials.ts";
import { enter } from "../src/signin.tsx";

const jwt = (claims: unknown) => `e30.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.x`;

test("a token says whose it is", () => {
  const token = jwt({ kind: "user", user: "älice", sub: "user/älice", workspaces: ["demo", 7, "team"], exp: 2 });
  assert.equal(kindOf(token), "user");
  assert.deepEqual(credentialOf(token), { token, user: "älice", subject: "user/älice", workspaces: ["demo", "team"], expiresAt: 2000 });
});

test("what is no token says nothing", () => {
  for (const bad of ["", "a.b", "a.b.c.d", "a.!.c", `a.${Buffer.from("[1]").toString("base64url")}.c`, `a.${Buffer.from("null").toString("base64url")}.c`, `a.${"x".repeat(10_000)}.c`]) {
    assert.equal(claimsOf(bad), undefined, bad.slice(0, 20));
    assert.equal(kindOf(bad), "");
  }
});

test("a credential is kept until it is taken away, also where there is no storage", () => {
  assert.equal(credential("user"), undefined);
  signIn("user", "key-1", "bob");
  assert.equal(credential("user")?.user, "bob");
  assert.equal(credential("user")?.token, "key-1");
  assert.equal(credential("operator"), undefined);
  signOut("user");
  assert.equal(credential("user"), undefined);
});

test("a link has a code, or says that it is not whole", () => {
  assert.deepEqual(linkOf("#code=a-Z_09"), { code: "a-Z_09", error: "" });
  assert.equal(linkOf("#/live"), undefined);
  assert.equal(linkOf(""), undefined);
  for (const bad of ["#code=", "#code=wrong<b>", "#code=wrong%3Cb%3E", `#code=${"x".repeat(101)}`]) {
    assert.equal(linkOf(bad)?.code, "", bad);
    assert.match(linkOf(bad)?.error ?? "", /incomplete/);
  }
});

test("a link that is opened where the page is already is taken out of the address", () => {
  const g = globalThis as unknown as Record<string, unknown>;
  g["location"] = { hash: "#code=abc", pathname: "/" };
  g["history"] = { replaceState: (_: unknown, __: string, to: string) => (g["location"] = { hash: to.slice(1), pathname: "/" }) };
  try {
    assert.deepEqual(takeLink(), { code: "abc", error: "" });
    assert.equal(takeLink(), undefined);
    assert.deepEqual(g["location"], { hash: "#/", pathname: "/" });
  } finally {
    delete g["location"];
    delete g["history"];
  }
});

test("signing out forgets all that the tab kept, and nothing of others", () => {
  const store: Record<string, string> = {};
  const methods = {
    getItem: { value: (k: string) => store[k] ?? null },
    setItem: { value: (k: string, v: string) => void (store[k] = v) },
    removeItem: { value: (k: string) => void delete store[k] },
  };
  const g = globalThis as unknown as Record<string, unknown>;
  g["sessionStorage"] = Object.defineProperties(store, methods);
  try {
    signIn("operator", "o");
    kept.set("aether.console.tail.target", "demo");
    store["other"] = "stays";
    forgetAll();
    assert.deepEqual(Object.keys(store), ["other"]);
  } finally {
    delete g["sessionStorage"];
  }
});

test("a token of the other kind changes nothing, and is told of", async () => {
  const user = jwt({ kind: "user", user: "bob" });
  const ops = jwt({ kind: "operator", sub: "ops" });
  const admin = (() => ({ serverInfo: async () => ({}) })) as unknown as typeof operator;
  signIn("user", jwt({ kind: "user", user: "alice" }));
  await assert.rejects(enter(user, "", "operator", admin), /is a user token.*Nothing was changed/);
  await assert.rejects(enter(ops, "", "user", admin), /is an operator token.*Nothing was changed/);
  await assert.rejects(enter("an-opaque-key", "", "user", admin), /user that this key belongs to/);
  assert.equal(credential("user")?.user, "alice");
  assert.equal(credential("operator"), undefined);
  await enter(ops, "", "operator", admin);
  await enter(user, "", "user", admin);
  assert.equal(credential("operator")?.subject, "ops");
  assert.equal(credential("user")?.user, "bob");
  signOut("operator");
  signOut("user");
});

test("who signs in sees what their credential is for, unless the address says another view", () => {
  assert.equal(shownView(undefined, true), "live");
  assert.equal(shownView(undefined, true, true), "calls");
  assert.equal(shownView(undefined, false), "chat");
  assert.equal(shownView("tail", false), "tail");
});
