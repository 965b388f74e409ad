// Operators and users at the console.

import assert from 'node:assert/strict';
import { alone, createTask, leave, operatorToken, received, report, say, says } from '../harness/control.mjs';
import { Console } from '../harness/console.mjs';
import { scenario } from '../harness/scenario.mjs';
import { numbered } from '../harness/visit.mjs';

scenario('console: signing in by a token', async ({ context, page }) => {
  const c = await new Console(page).open('live');
  await c.signIn('not a token');
  await c.get('signin-error').waitFor();
  assert.equal(await page.getByRole('alert').count(), 1);
  await c.signIn(await operatorToken());
  await c.view('live');
  await page.reload();
  await c.view('live');
  // The token is nowhere that outlives the tab, or that others see.
  assert.deepEqual(await context.cookies(), []);
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /eyJ/);
  await c.get('signout').click();
  await c.get('signin').waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(sessionStorage)), /eyJ/);
});

scenario('console: the first link signs in, once', async ({ context, page }) => {
  await alone.stop();
  const link = await alone.startWithLink();
  await page.goto(link);
  const c = new Console(page);
  await c.view('live');
  assert.doesNotMatch(page.url(), /code/);
  await c.go('Chat');
  await c.chatSays(/^connected/);
  const second = await context.newPage();
  await second.goto(link);
  await second.getByTestId('signin').waitFor();
});

scenario('console: the live view changes when an agent connects', async ({ page, name }) => {
  const c = await Console.asOperator(page);
  const agent = `ag::${name}::agent::1`;
  await c.get('tile-sessions').waitFor();
  assert.equal(await c.row('sessions', agent).count(), 0);
  await alone.enter(agent);
  await c.row('sessions', agent).waitFor();
  // The tile and the table come from separate requests.
  await c.get('tile-sessions').locator('.value').filter({ hasText: /^[1-9]/ }).waitFor();
  await leave(agent);
  await c.row('sessions', agent).waitFor({ state: 'detached' });
});

scenario('console: tasks move, are retried and cancelled', async ({ page, name }) => {
  const worker = `tb::${name}::counter`;
  const boss = `ag::${name}::boss::1`;
  await alone.enter(worker, 'work');
  await alone.enter(boss);
  const c = await Console.asOperator(page, 'tasks');
  const task = (id) => page.locator(`[data-testid=task][data-id="${id}"]`);
  const is = (id, status) => page.locator(`[data-testid=task][data-id="${id}"][data-status="${status}"]`).waitFor();
  const first = await createTask(boss, { pool: 'counter', type: 'count', text: 'a b c d' });
  await task(first).waitFor();
  const [handed] = await received(worker, 1);
  assert.equal(handed.id, first);
  await report(worker, first, { does: 'claim' });
  await is(first, 'running');
  for (const completion of [0.25, 0.75]) {
    await report(worker, first, { completion, summary: `at ${completion}` });
    await task(first).locator(`[role=progressbar][aria-valuenow="${100 * completion}"]`).waitFor();
  }
  await page.reload(); // a later reader sees the stored report
  await task(first).filter({ hasText: 'at 0.75' }).getByTestId('report-age').filter({ hasText: / ago$/ }).waitFor();
  await report(worker, first, { does: 'complete' });
  await is(first, 'completed');

  const second = await createTask(boss, { pool: 'counter', type: 'count', text: 'e f' });
  await received(worker, 2);
  await report(worker, second, { does: 'claim' });
  await report(worker, second, { does: 'fail', summary: 'cannot count' });
  await is(second, 'failed');
  await c.act('Retry', {}, task(second));
  const all = await received(worker, 3); // it is handed out again
  assert.equal(all[2].id, second);
  await report(worker, second, { does: 'claim' });
  await is(second, 'running');
  await task(second).getByRole('button', { name: 'Cancel' }).click();
  await c.get('confirm').click();
  await is(second, 'cancelled');
});

scenario('console: the tail shows what its filter wants', async ({ page, name }) => {
  const [agent, other] = [`ag::${name}::agent::1`, `ag::${name}::other::1`];
  await alone.enter(agent);
  await alone.enter(other);
  const c = await Console.asOperator(page, 'tail');
  const view = c.get('view-tail');
  await view.getByLabel('Address or workspace').fill(other);
  await view.getByLabel('Subject filter').fill('news.*');
  await view.getByRole('button', { name: 'Start' }).click();
  await c.get('tail-state').filter({ hasText: /^\s*watching/ }).waitFor();
  await say(agent, other, 'gossip', { subject: 'talk.small' });
  await say(agent, other, 'rain is coming', { subject: 'news.weather' });
  const row = c.get('message').filter({ hasText: 'rain is coming' });
  await row.waitFor();
  assert.equal(await c.get('message').count(), 1);
  await row.click();
  await c.get('message-detail').filter({ hasText: 'news.weather' }).waitFor();
});

scenario('console: a user talks to an agent', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::echo::1`, 'echo');
  const c = await Console.asUser(page, name, name);
  await c.say(agent, 'Are you there?');
  await c.stored();
  await c.bubble('in', 'Are you there?').waitFor();
  await c.say(`ag::${name}-elsewhere::echo::1`, 'psst');
  const refused = page.locator('[data-testid=bubble][data-dir=out][data-state=refused]');
  await refused.waitFor();
  assert.match(await refused.locator('.refusal').textContent(), /ERR_PERMISSION_DENIED/);
});

scenario('console: a reload keeps the conversation', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::agent::1`);
  const c = await Console.asUser(page, name, name);
  const me = await c.me();
  await c.say(agent, 'tell me all');
  await received(agent, 1);
  await says(agent, me, numbered(1, 5));
  await c.heard(3);
  await Promise.all([says(agent, me, numbered(6, 15)), page.reload()]);
  await c.chatSays(/^connected/);
  assert.equal(await c.me(), me);
  await says(agent, me, numbered(16, 20));
  assert.deepEqual(await c.heard(20), numbered(1, 20));
  await c.bubble('out', 'tell me all').waitFor();
});

scenario('console: the network is cut, and the gateway restarted, during a chat', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::agent::1`);
  const c = await Console.asUser(page, name, name);
  const me = await c.me();
  await says(agent, me, numbered(1, 3));
  await c.heard(3);
  await alone.network('cut');
  try {
    await c.chatSays(/reconnecting/);
    await says(agent, me, numbered(4, 6));
    await c.say(agent, 'into the dark');
  } finally {
    await alone.network('none');
  }
  await c.chatSays(/^connected/);
  assert.deepEqual(await c.heard(6), numbered(1, 6));
  assert.deepEqual((await received(agent, 1)).map((m) => m.text), ['into the dark']);
  await alone.kill();
  await c.chatSays(/reconnecting/);
  await alone.start();
  await c.chatSays(/^connected/);
  await says(agent, me, numbered(7, 9));
  assert.deepEqual(await c.heard(9), numbered(1, 9));
});

scenario('console: a gateway that is away is told of', async ({ page }) => {
  const c = await Console.asOperator(page);
  await c.get('tile-sessions').waitFor();
  await alone.network('cut');
  try {
    await page.getByRole('alert').waitFor();
  } finally {
    await alone.network('none');
  }
  await page.getByRole('alert').waitFor({ state: 'detached' });
});

scenario('console: a user goes to another workspace', async ({ page, name }) => {
  const [here, there] = [`${name}-here`, `${name}-there`];
  const [left, right] = [await alone.enter(`ag::${here}::agent::1`), await alone.enter(`ag::${there}::agent::1`)];
  const c = await Console.asUser(page, name, [here, there]);
  const go = async (to) => {
    const form = page.locator('form[data-workspace]');
    await c.get('chat-workspace').fill(to);
    if ((await form.getAttribute('data-workspace')) !== to) await form.getByRole('button', { name: 'Switch' }).click();
    await page.locator(`form[data-workspace="${to}"]`).waitFor();
  };
  await c.get('chat-workspace').waitFor();
  await c.useDeveloperTools();
  await go(here);
  await say(left, `gu::${here}`, 'from here');
  await c.bubble('in', 'from here').waitFor();
  await go(there);
  await say(left, `gu::${here}`, 'not for them any more');
  await say(right, `gu::${there}`, 'from there');
  await c.turnTo(right);
  await c.bubble('in', 'from there').waitFor();
  await c.turnTo(left);
  assert.equal(await c.bubble('in', 'not for them').count(), 0);
});
