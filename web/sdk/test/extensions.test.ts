import assert from "node:assert/strict";
import { test } from "node:test";
import { optionalExtensions, recoveryExtension } from "../src/connection/extensions.js";
import type { AetherError, Session } from "../src/index.js";
import type { Bench } from "./gateway.js";
import { bench } from "./gateway.js";

const refusal = (names: string): Partial<AetherError> => ({
  code: "ERR_NOT_IMPLEMENTED",
  message: `the gateway is older than 1.0.0, which this SDK requires: it lacks ${names}; upgrade the gateway`,
  retryable: false,
});

test("connect names all extensions that the gateway lacks, and does not try again", async () => {
  const b: Bench = bench();
  b.gateway.lacks = ["urn:aether:watchers", "urn:aether:schedules"];
  await assert.rejects(b.connect(), { ...refusal("urn:aether:schedules, urn:aether:watchers"), terminal: true });
  await b.clock.advance(60_000);
  assert.deepEqual(b.gateway.streams.map(({ live, frames }) => [live, frames]), [[false, []]]);
});

test("a reconnect to a gateway that lacks an extension ends the session, and sends it nothing", async () => {
  const b: Bench = bench();
  const session: Session = await b.connect();
  b.gateway.lacks = ["urn:aether:schedules"];
  b.gateway.stream.cut();
  await b.clock.advance(0);
  const sent: Promise<void> = assert.rejects(session.send("ag::demo::agent::1", "x"), refusal("urn:aether:schedules"));
  await b.clock.advance(60_000);
  await sent;
  assert.equal((await session.ended)?.code, "ERR_NOT_IMPLEMENTED");
  assert.deepEqual(b.gateway.streams.map(({ live, frames }) => [live, frames]), [[false, []], [false, []]]);
});

test("only a session that recovers requires that extension", async () => {
  const b: Bench = bench();
  b.gateway.lacks = [recoveryExtension];
  await (await b.connect({ recover: false })).close();
  await assert.rejects(b.connect(), refusal(recoveryExtension));
});

test("a session declares its optional extensions, and works without them", async () => {
  const b: Bench = bench();
  b.gateway.lacks = [...optionalExtensions];
  const session: Session = await b.connect();
  const declared: string[] = b.gateway.stream.init.extensions.map(({ uri }) => uri);
  assert.deepEqual(optionalExtensions.filter((uri: string): boolean => !declared.includes(uri)), []);
  await session.close();
});
