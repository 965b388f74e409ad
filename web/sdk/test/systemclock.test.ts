import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { test } from "node:test";
import { systemClock } from "../src/clock.js";

/** Replaces the machine's two clocks. The wall clock has whole milliseconds. */
function machine(t: TestContext): { steady: number; wall: number } {
  const time = { steady: 0, wall: 1_700_000_000_000 };
  t.mock.method(performance, "now", () => time.steady);
  t.mock.method(Date, "now", () => Math.floor(time.wall));
  return time;
}

test("the system clock keeps its pace, however often it is read", (t) => {
  const [time, clock] = [machine(t), systemClock()];
  for (let i = 0; i < 8000; i++) {
    time.steady += 0.125;
    time.wall += 0.125;
    clock.now();
  }
  assert.equal(clock.now(), 1000);
});

test("the system clock counts the machine's sleep, and never goes back", (t) => {
  const [time, clock] = [machine(t), systemClock()];
  time.wall -= 3_600_000;
  time.steady += 10;
  assert.equal(clock.now(), 10);
  time.wall += 5000;
  assert.equal(clock.now(), 5010);
});
