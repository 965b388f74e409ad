// A page stays connected on a bad network and in a real browser's life cycle.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import http from 'node:http';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { build } from 'esbuild';
import { a, alone, received, say, userToken } from '../harness/control.mjs';
import { asleep, eventually, foreign, keepPagesInHistory, known, long, scenario } from '../harness/scenario.mjs';
import { slowLink } from '../harness/slowlink.mjs';

keepPagesInHistory();
const fullSize = !long.test.skip;
const { outputFiles: [sdk] } = await build({
  stdin: { contents: 'import { connect } from "@aether-gateway/sdk"; globalThis.connect = connect;', resolveDir: '.' },
  bundle: true, write: false, conditions: ['source'],
});

async function load(page, url) {
  await page.goto(url);
  await page.evaluate(`${sdk.text};0`);
}

/** Connects a page, which keeps `session`, its `states` and the `texts` that it receives. Returns its address. */
async function join(page, user, options = {}, origin = known) {
  await load(page, origin);
  return page.evaluate(async (o) => {
    Object.assign(globalThis, { session: await connect(o), states: [], texts: [] });
    session.on('state', ({ state, error }) => states.push(`${state} ${error?.message}`));
    session.on('message', (m) => void texts.push(m.text()));
    return session.address;
  }, { url: await alone.origin(), user, token: await userToken(user, user), ...options });
}

/** Waits for n messages on one unbroken connection, and returns their sizes. */
async function sizes(page, n) {
  await page.waitForFunction((n) => texts.length >= n || states.length > 0, n, { polling: 200, timeout: 0 });
  assert.deepEqual(await page.evaluate(() => states), []);
  return page.evaluate(() => texts.map((text) => text.length));
}

const transfers = [
  { direction: 'up', kbits: 400, bytes: [700_000, 1] },
  { direction: 'down', kbits: 128, bytes: [fullSize ? 800_000 : 200_000, 1] },
  ...(fullSize ? [
    { direction: 'up', kbits: 128, bytes: [1_000_000, 1], timeoutMs: 150_000 },
    { direction: 'up', kbits: 128, bytes: Array(10).fill(80_000), timeoutMs: 150_000 },
  ] : []),
];

scenario('large messages pass slow links, and later ones follow', async ({ context, watch, name }) => {
  const routes = { http1: [alone, await alone.origin()], http2: [a, await a.origin()], haproxy: [alone, process.env.HAPROXY] };
  const runs = [];
  for (const [route, [gateway, origin]] of Object.entries(routes)) {
    for (const { direction, kbits, bytes, timeoutMs } of transfers) {
      const user = `${name}-${runs.length}`;
      const [page, url, agent] = await Promise.all([context.newPage(), slowLink(origin, kbits), gateway.enter(`ag::${user}::agent::1`)]);
      watch.allowed.add(url);
      const address = await join(page, user, { url });
      const up = async () => {
        await page.evaluate(([to, bytes, options]) => Promise.all(bytes.map((n) => session.send(to, 'x'.repeat(n), options))), [agent, bytes, { timeoutMs }]);
        assert.deepEqual((await received(agent, bytes.length)).map((m) => m.text.length), bytes);
        assert.deepEqual(await sizes(page, 0), []);
      };
      const down = async () => {
        for (const n of bytes) await say(agent, address, 'x'.repeat(n));
        assert.deepEqual(await sizes(page, bytes.length), bytes);
      };
      runs.push({ up, down }[direction]().catch((e) => `${route}, ${bytes[0]} bytes ${direction}: ${e.message}`));
    }
  }
  assert.equal((await Promise.all(runs)).filter(Boolean).join('\n'), '');
});

scenario('a suspended browser reads what has arrived', long, async ({ context, name }) => {
  const agent = await alone.enter(`ag::${name}::agent::1`);
  // In each page, the late timer races with the data.
  const pages = await Promise.all(Array.from({ length: 4 }, () => context.newPage()));
  for (const page of pages) await join(page, name);
  await asleep('computer', async () => {
    await say(agent, `gu::${name}`, 'news');
    await sleep(40_000);
  });
  for (const page of pages) assert.deepEqual(await sizes(page, 1), [4]);
});

scenario('a page that connects twice keeps its address', async ({ page, name }) => {
  const options = { url: await alone.origin(), user: name, token: await userToken(name, name) };
  const mountTwice = async (tokenMs) => {
    await load(page, known);
    return page.evaluate(async ({ token, tokenMs, ...o }) => {
      const fetched = new Promise((resolve) => setTimeout(resolve, tokenMs, token));
      const mount = () => connect({ ...o, tokenProvider: () => fetched });
      void mount().then((discarded) => discarded.close());
      return (await mount()).address;
    }, { ...options, tokenMs });
  };
  assert.equal(await mountTwice(0), await mountTwice(1500));
});

scenario('without TLS, a page resumes when its user goes back to it', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::agent::1`);
  const address = await join(page, name, {}, `${foreign}/first`);
  // Playwright cannot reach a restored page, so the page reports through the gateway.
  await page.evaluate((to) => addEventListener('pageshow', () => session.send(to, `locks: ${'locks' in navigator}`)), agent);
  assert.equal(await join(page, name, {}, `${foreign}/second`), address);
  await page.evaluate(() => void setTimeout(() => history.back()));
  assert.deepEqual((await received(agent, 1)).map((m) => [m.from, m.text]), [[address, 'locks: false']]);
});

scenario('a page connects although its site data is blocked', async ({ page, watch, name }) => {
  // A sandbox denies storage and locks as the browser's setting does. It also hides the page's origin, so this server allows any.
  const gateway = await alone.origin();
  const open = { 'access-control-allow-origin': '*', 'access-control-allow-headers': '*, authorization', 'content-security-policy': 'sandbox allow-scripts' };
  const server = http.createServer((request, response) => {
    if (request.method !== 'POST') return response.writeHead(200, { ...open, 'content-type': 'text/html' }).end();
    const headers = { authorization: request.headers.authorization, 'content-type': request.headers['content-type'] };
    const relay = (reply) => pipeline(reply, response.writeHead(reply.statusCode, { ...reply.headers, ...open }), () => {});
    request.pipe(http.request(gateway + request.url, { method: 'POST', headers }, relay).on('socket', (socket) => socket.unref()));
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  watch.allowed.add(url);
  await join(page, name, { url }, url);
  assert.equal(await page.evaluate(() => navigator.locks.request('any', () => 'granted').catch((e) => e.name)), 'SecurityError');
});

scenario('a session names the only workspace of its token', async ({ page, name }) => {
  await join(page, name);
  assert.equal(await page.evaluate(() => session.workspace), name);
});

scenario('an offline page keeps the order of its sends and its switch', async ({ page, name }) => {
  const next = `${name}-next`;
  await join(page, name, { workspace: name, token: await userToken(name, [name, next]) });
  await alone.network('cut');
  await eventually('the page is offline', () => page.evaluate(() => session.state === 'reconnecting'));
  await page.evaluate(([first, next]) => {
    const sends = (workspace) => Array.from({ length: 6 }, () => session.send(`ag::${workspace}::agent::1`, 'hello'));
    globalThis.outcomes = Promise.allSettled([...sends(first), session.switchWorkspace(next), ...sends(next)]);
  }, [name, next]);
  await alone.network('none');
  assert.deepEqual(await page.evaluate(async () => (await outcomes).flatMap((o) => o.reason?.code ?? [])), []);
});
