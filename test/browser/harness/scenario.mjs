// Scenarios run one after the other in one browser, each in a context of its own:
// no storage, no connection is left over from another. Every page is watched: an
// uncaught error, a violation of the content security policy or a request to
// anywhere but a gateway and the test's own pages fails the scenario.

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';
import { chromium } from 'playwright-core';
import { alone } from './control.mjs';

export const patience = Number(process.env.PATIENCE ?? 60_000);

/** Origins of the test's pages: one that the gateways know, one that they do not. */
export const known = process.env.KNOWN;
export const foreign = process.env.FOREIGN;

/** The options of a scenario that only a run at full size runs. */
export const long = { test: { skip: process.env.AETHER_TEST_LONG !== '1' } };

let browser;
let number = 0;
let backForwardCache = false;

/** Turns on the back/forward cache, which Playwright turns off. Call it before the first scenario. */
export function keepPagesInHistory() {
  backForwardCache = true;
}

async function launch() {
  browser ??= await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
    chromiumSandbox: false,
    ignoreDefaultArgs: backForwardCache ? ['--disable-back-forward-cache'] : [],
    args: [
      ...(backForwardCache ? ['--enable-bfcache'] : []),
      '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking',
      '--disable-component-update', '--disable-sync', '--ignore-certificate-errors',
      // Each page lives for seconds, too short to repay an optimising compiler or further processes.
      '--js-flags=--max-lazy,--no-opt,--no-maglev,--single-threaded-gc', '--num-raster-threads=1',
      '--in-process-gpu', '--disable-software-rasterizer', '--enable-features=NetworkServiceInProcess2',
      // Nothing leaves the machine, whatever a page asks for.
      '--host-resolver-rules=MAP foreign.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
  });
  return browser;
}

after(async () => {
  await browser?.close();
});

/** What happened in a context's pages, for who looks for the reason of a failure. */
class Watch {
  lines = [];
  problems = [];
  allowed = new Set([known, foreign]);
  /** Regular expressions of problems that are part of the scenario. */
  expected = [];

  note(line) {
    this.lines.push(`${new Date().toISOString().slice(11, 23)} ${line}`);
    if (this.lines.length > 400) this.lines.shift();
  }

  problem(text) {
    this.note(`PROBLEM ${text}`);
    this.problems.push(text);
  }

  follow(context) {
    context.on('console', (m) => {
      this.note(`console.${m.type()} ${m.text()}`);
      if (/Content Security Policy/i.test(m.text())) this.problem(m.text());
    });
    context.on('weberror', (e) => this.problem(`uncaught: ${e.error().stack ?? e.error()}`));
    context.on('request', (r) => {
      const url = new URL(r.url());
      this.note(`request ${r.method()} ${r.url().slice(0, 120)}`);
      if (/eyJ|code=/.test(r.url())) this.problem('a request has a credential in its URL');
      if (url.protocol.startsWith('http') && !this.allowed.has(url.origin)) this.problem(`request to ${r.url()}`);
    });
    context.on('response', (r) => this.note(`response ${r.status()} ${r.url().slice(0, 120)}`));
    context.on('requestfailed', (r) => this.note(`failed ${r.url().slice(0, 120)}: ${r.failure()?.errorText}`));
  }

  verdict() {
    const bad = this.problems.filter((p) => !this.expected.some((e) => e.test(p)));
    assert.deepEqual(bad, [], 'the pages had problems');
  }
}

/**
 * Adds a scenario. Its function gets the context, a first page, the watch, and a name
 * that no other scenario has, for workspaces and users.
 */
export function scenario(name, options, run) {
  if (typeof options === 'function') [options, run] = [{}, options];
  test(name, { timeout: 3 * patience, ...options.test }, async () => {
    const context = await (await launch()).newContext({
      // Without a GPU, an endless animation keeps a processor busy.
      ignoreHTTPSErrors: true, viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce', ...options.context,
    });
    context.setDefaultTimeout(patience);
    const watch = new Watch();
    watch.follow(context);
    for (const gateway of options.gateways ?? [alone]) watch.allowed.add(await gateway.origin());
    const page = await context.newPage();
    try {
      number++;
      await run({ context, page, watch, name: `s${number}` });
      watch.verdict();
    } catch (e) {
      throw new Error(`${e.stack ?? e}\n${await evidence(context, watch, name)}`, { cause: undefined });
    } finally {
      await context.close();
    }
  });
}

/** Screenshots of all pages, and what they said. */
async function evidence(context, watch, name) {
  const shots = [];
  const dir = process.env.SHOTS ?? '.';
  mkdirSync(dir, { recursive: true });
  for (const [i, page] of context.pages().entries()) {
    const file = path.join(dir, `${name.replace(/\W+/g, '-')}-${i}.png`);
    try {
      await page.screenshot({ path: file, timeout: 5_000 });
      shots.push(`${page.url().replace(/#.*/, '')}: ${file}`);
    } catch (e) {
      shots.push(`${page.url().replace(/#.*/, '')}: no screenshot: ${String(e).split('\n')[0]}`);
    }
  }
  return ['-- screenshots', ...shots, '-- what the pages did', ...watch.lines].join('\n');
}

/**
 * Stops the browser's processes while something happens: "tabs", whose scripts and
 * timers rest while the network goes on, or the "computer". Nothing can be asked of a
 * page meanwhile. (The protocol's own way to freeze a page leaves its timers running as
 * long as it can be seen, which in a headless browser it always can.)
 */
export async function asleep(what, meanwhile) {
  const cdp = await browser.newBrowserCDPSession();
  const { processInfo } = await cdp.send('SystemInfo.getProcessInfo');
  await cdp.detach();
  const stopped = processInfo.filter((p) => what === 'computer' || p.type === 'renderer').map((p) => p.id);
  for (const pid of stopped) process.kill(pid, 'SIGSTOP');
  try {
    return await meanwhile();
  } finally {
    for (const pid of stopped) process.kill(pid, 'SIGCONT');
  }
}

/** Asks until the answer is true; for what no event tells. */
export async function eventually(what, ask) {
  const end = Date.now() + patience;
  let last;
  for (;;) {
    try {
      last = await ask();
      if (last) return last;
    } catch (e) {
      last = e;
    }
    if (Date.now() > end) throw new Error(`${what}: not after ${patience} ms (${last})`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}

/** Reads a value until it equals the expected one. Use it for whatever follows an action, because a page draws later. */
export async function becomes(read, expected) {
  await eventually('the value', async () => {
    assert.deepEqual(await read(), expected);
    return true;
  });
}

/** Reads a text until it matches a pattern. */
export async function matches(read, pattern) {
  await eventually('the text', async () => {
    assert.match(await read(), pattern);
    return true;
  });
}
