// People who talk from a page that uses the SDK.

import assert from 'node:assert/strict';
import { a, alone, received, say, says, userToken } from '../harness/control.mjs';
import { asleep, eventually, foreign, scenario } from '../harness/scenario.mjs';
import { Visit, numbered, sessionsOf } from '../harness/visit.mjs';

/** A visit, connected, and an agent that answers, or keeps what it gets. */
async function meet(page, name, { does = '', gateway = alone, ...options } = {}) {
  const agent = await gateway.enter(`ag::${name}::agent::1`, does);
  const visit = await Visit.open(page, { user: name, workspaces: name, gateways: [gateway], ...options });
  await visit.connect();
  return { agent, visit };
}

scenario('an agent is asked and answers', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name, { does: 'echo' });
  await visit.stored(agent, 'Are you there?');
  assert.deepEqual(await visit.texts(1), ['Are you there?']);
  const [m] = await visit.kept();
  assert.equal(m.source, agent);
  assert.equal(await page.textContent('#messages li'), 'Are you there?');
});

scenario('a refused send says why', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  const refused = await visit.send(`ag::${name}-elsewhere::agent::1`, 'psst');
  assert.equal(refused.code, 'ERR_PERMISSION_DENIED');
  assert.ok(refused.message.length > 10, refused.message);
  assert.equal(refused.retryable, false);
  await visit.stored(agent, 'and all goes on');
});

// Row 13 of the defects of peers: a reply that is buffered comes with the heartbeat.
scenario('a message arrives before the next heartbeat', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  for (const text of numbered(1, 5)) {
    const before = (await visit.told()).arrivals.length;
    await say(agent, visit.address, text);
    await page.waitForFunction((t) => globalThis.page.kept.some((m) => m.text === t), text);
    const arrived = (await visit.told()).arrivals.slice(before);
    assert.equal(arrived[0], 'frame', `${text}: ${arrived}`);
  }
});

scenario('a reload finds its window, and nothing is lost', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  const { address } = visit;
  await says(agent, address, numbered(1, 10));
  await visit.texts(5); // in the middle of it
  await Promise.all([says(agent, address, numbered(11, 30)), page.reload()]);
  await says(agent, address, numbered(31, 35)); // to a page that has loaded and is not yet connected
  await visit.connect();
  assert.equal(visit.address, address);
  await says(agent, address, numbered(36, 40));
  assert.deepEqual(await visit.texts(40), numbered(1, 40));
});

scenario('the network is cut and comes back', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  await says(agent, visit.address, numbered(1, 5));
  await visit.texts(5);
  await alone.network('cut');
  try {
    await visit.reaches('reconnecting');
    await says(agent, visit.address, numbered(6, 10));
    const sending = visit.stored(agent, 'into the dark');
    await alone.network('none');
    await sending;
  } finally {
    await alone.network('none');
  }
  await visit.reaches('connected');
  assert.deepEqual(await visit.texts(10), numbered(1, 10));
  assert.deepEqual((await received(agent, 1)).map((m) => m.text), ['into the dark']);
  assert.deepEqual((await visit.told()).gaps, []);
});

scenario('the computer is offline for a while', async ({ context, page, name }) => {
  const { agent, visit } = await meet(page, name);
  await context.setOffline(true);
  await alone.network('break'); // streams outlive what the browser emulates
  await visit.reaches('reconnecting');
  await says(agent, visit.address, numbered(1, 5));
  await context.setOffline(false);
  assert.deepEqual(await visit.texts(5), numbered(1, 5));
});

scenario('a network that has gone silent is noticed', { gateways: [a] }, async ({ page, name }) => {
  const { agent, visit } = await meet(page, name, { gateway: a });
  await says(agent, visit.address, numbered(1, 3));
  await visit.texts(3);
  await a.network('hole');
  try {
    await says(agent, visit.address, numbered(4, 6));
    await visit.reaches('reconnecting');
  } finally {
    await a.network('none');
  }
  await says(agent, visit.address, numbered(7, 9));
  assert.deepEqual(await visit.texts(9), numbered(1, 9));
});

scenario('the gateway is killed and started again', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  await says(agent, visit.address, numbered(1, 5));
  await visit.texts(3);
  await alone.kill();
  await visit.reaches('reconnecting');
  const sending = visit.stored(agent, 'to whoever comes');
  await alone.start();
  await sending;
  await says(agent, visit.address, numbered(6, 10));
  assert.deepEqual(await visit.texts(10), numbered(1, 10));
  assert.deepEqual((await received(agent, 1)).map((m) => m.text), ['to whoever comes']);
});

scenario('the gateway is restarted in order', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  await says(agent, visit.address, numbered(1, 5));
  await visit.texts(5);
  await alone.stop();
  await alone.start();
  await says(agent, visit.address, numbered(6, 10));
  assert.deepEqual(await visit.texts(10), numbered(1, 10));
  assert.ok((await visit.told()).signals.length > 0, 'the page was not told that the gateway ends');
});

scenario('a user goes to another workspace', async ({ page, name }) => {
  const [here, there] = [`${name}-here`, `${name}-there`];
  const [left, right] = [await alone.enter(`ag::${here}::agent::1`), await alone.enter(`ag::${there}::agent::1`)];
  const visit = await Visit.open(page, { user: name, workspaces: [here, there] });
  await visit.connect();
  await say(left, `gu::${here}`, 'from here');
  await visit.texts(1);
  const refused = await page.evaluate((w) => globalThis.page.switchWorkspace(w), `${name}-forbidden`);
  assert.equal(refused.code, 'ERR_PERMISSION_DENIED', refused.message);
  await say(left, `gu::${here}`, 'still from here');
  await visit.texts(2);
  const done = await page.evaluate((w) => globalThis.page.switchWorkspace(w), there);
  assert.equal(done.code, undefined, done.message);
  await say(left, `gu::${here}`, 'not for them any more');
  await say(right, `gu::${there}`, 'from there');
  assert.deepEqual(await visit.texts(3), ['from here', 'still from here', 'from there']);
});

/**
 * Opens a visit whose first token has `left` seconds left, and waits for two renewals and for that token's expiry.
 * Returns undefined if the first renewal came after that expiry, or after the second token's warning.
 */
async function outliveToken(context, name, left) {
  // The gateway warns after three quarters of a token's life, so an early iat brings the warning forward.
  const now = () => Math.ceil(Date.now() / 1000);
  let expiry;
  let secondWarning = Infinity;
  const claims = (n) => {
    if (n > 1) return {};
    if (n === 1) {
      secondWarning = now() + Math.floor(left / 2);
      return { iat: secondWarning - 180, exp: secondWarning + 60 };
    }
    expiry = now() + left;
    return { iat: expiry - 3600, exp: expiry };
  };
  const expired = () => Date.now() > 1000 * expiry;
  const late = () => expired() || Date.now() > 1000 * secondWarning;
  const visit = await Visit.open(await context.newPage(), { user: `${name}-${left}`, workspaces: name, claims });
  const renewals = async () => (await visit.told()).credentials.filter((s) => s === 'renewed').length;
  await visit.connect().catch((e) => assert.ok(expired(), e));
  await eventually('the first renewal', async () => late() || (await renewals()) > 0);
  if (late()) return undefined;
  await eventually('the second renewal and the expiry', async () => expired() && (await renewals()) >= 2);
  return visit;
}

scenario('a token expires and is renewed', async ({ context, name }) => {
  const agent = await alone.enter(`ag::${name}::agent::1`);
  // A stalled machine can miss the short life, but not the long one.
  const visit = (await outliveToken(context, name, 3)) ?? (await outliveToken(context, name, 30));
  assert.ok(visit, 'the token was not renewed before it expired');
  await say(agent, visit.address, 'you are still here');
  await visit.texts(1);
  await visit.stored(agent, 'and so am I');
  assert.equal(await visit.page.evaluate(() => globalThis.page.sessionId()), visit.sessionId);
  assert.equal(visit.tokens[0], 'connect');
  assert.equal(visit.tokens[1], 'expiring');
  assert.deepEqual((await visit.told()).states.filter((s) => s.state === 'reconnecting'), []);
});

scenario('a token is revoked, and a session ended by an operator', async ({ context, page, name }) => {
  const { visit } = await meet(page, name, { token: await userToken(name, name) });
  const other = await Visit.open(await context.newPage(), { user: name, workspaces: name });
  await other.connect();
  await alone.run('sessions', 'kick', other.address);
  await other.reaches('closed');
  assert.equal(await visit.state(), 'connected');
  await alone.run('token', 'revoke', '--user', name);
  await visit.reaches('closed');
  assert.match((await visit.told()).states.at(-1).error, /revoked/);
  await visit.present(0); // the page can learn of the end before the gateway has removed the session
});

scenario('a tab that sleeps comes back without loss', async ({ page, name }) => {
  const { agent, visit } = await meet(page, name);
  await says(agent, visit.address, numbered(1, 3));
  await visit.texts(3);
  await asleep('tabs', () => says(agent, visit.address, numbered(4, 100)));
  assert.deepEqual(await visit.texts(100), numbered(1, 100));
});

scenario('a computer that sleeps, and wakes up in another network, comes back without loss', { gateways: [a] }, async ({ page, name }) => {
  const { agent, visit } = await meet(page, name, { gateway: a });
  await says(agent, visit.address, numbered(1, 3));
  await visit.texts(3);
  await asleep('computer', async () => {
    await says(agent, visit.address, numbered(4, 20));
    await a.network('break');
    await visit.present(0, a);
    await says(agent, visit.address, numbered(21, 25));
  });
  assert.deepEqual(await visit.texts(25), numbered(1, 25));
  await visit.stored(agent, 'good morning');
  assert.deepEqual((await visit.told()).gaps, []);
});

scenario('a duplicated tab is a window of its own', async ({ context, page, name }) => {
  const { agent, visit } = await meet(page, name);
  const opened = context.waitForEvent('page');
  await page.evaluate(() => { window.open(location.href); }); // which copies sessionStorage
  const second = new Visit(await opened, visit.options);
  await second.page.exposeFunction('freshToken', () => userToken(name, name));
  await second.connect();
  assert.notEqual(second.windowId, visit.windowId);
  await say(agent, visit.address, 'to the first');
  await say(agent, second.address, 'to the second');
  assert.deepEqual(await visit.texts(1), ['to the first']);
  assert.deepEqual(await second.texts(1), ['to the second']);
  assert.equal(await visit.state(), 'connected');
});

// Row 14 of the defects of peers.
scenario('more tabs than HTTP/1.1 has connections for get an answer', async ({ context, page, name }) => {
  const { agent, visit } = await meet(page, name, { does: 'echo' });
  const outcomes = [];
  for (let i = 2; i <= 7; i++) {
    const tab = await Visit.open(await context.newPage(), { user: name, workspaces: name });
    outcomes.push(await tab.tryConnect());
  }
  const refused = outcomes.filter((o) => o.code);
  assert.ok(refused.length >= 1, 'the seventh tab has a stream');
  for (const o of refused) assert.match(o.code, /CLIENT_TOO_MANY_TABS|RESOURCE_EXHAUSTED|ERR_/, o.message);
  await visit.stored(agent, 'the first one still works');
  assert.deepEqual(await visit.texts(1), ['the first one still works']);
});

scenario('eight tabs over HTTP/2', { gateways: [a] }, async ({ context, page, name }) => {
  const { agent, visit } = await meet(page, name, { gateway: a });
  const visits = [visit];
  for (let i = 2; i <= 8; i++) {
    visits.push(await (await Visit.open(await context.newPage(), { user: name, workspaces: name, gateways: [a] })).connect());
  }
  await visit.present(8, a);
  // A broadcast misses a tab that is reconnecting, so each tab first receives a stored message.
  for (const v of visits) await say(agent, v.address, `to ${v.address}`);
  for (const v of visits) assert.deepEqual(await v.texts(1), [`to ${v.address}`]);
  await say(agent, `gu::${name}`, 'to all');
  for (const v of visits) assert.deepEqual(await v.texts(2), [`to ${v.address}`, 'to all']);
  await Promise.all(visits.map((v) => v.stored(agent, 'from one of them')));
});

scenario('a tab that is closed is noticed', async ({ context, page, name }) => {
  const { visit } = await meet(page, name);
  await visit.present(1);
  const other = await context.newPage(); // so that the browser goes on
  await page.close();
  await visit.present(0);
  await other.close();
  assert.deepEqual(await sessionsOf(name), []);
});

scenario('a page of a foreign origin gets nothing', { gateways: [a] }, async ({ page, name, watch }) => {
  const origin = foreign.replace('127.0.0.1', 'foreign.example');
  watch.allowed.add(origin);
  const visit = await Visit.open(page, { user: name, workspaces: name, gateways: [a], origin, connectTimeoutMs: 3000 });
  const refused = await visit.tryConnect();
  assert.ok(refused.code, 'it connected');
  assert.deepEqual(await sessionsOf(name, a), []);
  // What needs no preflight does not get far either.
  const answer = await page.evaluate(async (url) => {
    const reply = await fetch(url, { method: 'POST', mode: 'no-cors', body: 'x' });
    return { type: reply.type, body: await reply.text() };
  }, `${await a.origin()}/aether.v1.AetherBrowser/Send`);
  assert.deepEqual(answer, { type: 'opaque', body: '' });
});
