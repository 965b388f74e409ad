// Whatever people and programs are called and say, the console shows it and does nothing else.

import assert from 'node:assert/strict';
import { alone, createTask, received, report, say, userToken } from '../harness/control.mjs';
import { Console } from '../harness/console.mjs';
import { eventually, scenario } from '../harness/scenario.mjs';

const texts = [
  '<img src=x onerror="hacked(1)">',
  '<script>hacked(2)</script>',
  '"><svg onload=hacked(3)>',
  '<a href="javascript:hacked(4)">press</a>',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the page must show it as text
  "'-hacked(5)-'${hacked(6)}{{hacked(7)}}",
  'javascript:hacked(8)',
];

// Addresses take no space and no ">"; the page's own next one would close the tag.
const evil = '<img/src=x/onerror=hacked(9)//"';

scenario('console: texts, names and metadata are inert', async ({ context, page, watch, name }) => {
  let hacked = 0;
  await context.exposeFunction('hacked', () => hacked++);
  const agent = `ag::${name}::${evil}::1`;
  const worker = `tb::${name}::${evil}`;
  await alone.enter(agent);
  await alone.enter(worker, 'work');
  const c = await Console.asOperator(page, 'live');
  await c.row('sessions', agent).waitFor();

  await c.go('Tail');
  const tail = c.get('view-tail');
  await tail.getByLabel('Address or workspace').fill(agent);
  await tail.getByRole('button', { name: 'Start' }).click();
  await c.get('tail-state').filter({ hasText: /^\s*watching/ }).waitFor();
  for (const text of texts) {
    await say(agent, agent, text, { subject: 'news.<b>bold</b>', metadata: { [evil]: text, 'content-type': 'text/html', href: 'javascript:hacked(10)' } });
    const row = c.get('message').filter({ hasText: text });
    await row.waitFor();
    await row.click();
    await c.get('message-detail').filter({ hasText: evil }).first().waitFor();
  }

  await c.go('Tasks');
  const id = await createTask(agent, { pool: evil, type: texts[0], text: texts[1] });
  await received(worker, 1);
  await report(worker, id, { does: 'claim' });
  const row = page.locator(`[data-testid=task][data-id="${id}"]`);
  await eventually('the report', async () => {
    await report(worker, id, { completion: 0.5, summary: texts[2] });
    return (await row.locator('[role=progressbar][aria-valuenow="50"]').count()) > 0;
  });
  assert.match(await row.textContent(), /<img/);

  await c.go('Chat');
  await c.get('need-user').getByLabel('Token').fill(await userToken(evil, name));
  await c.get('need-user').getByRole('button', { name: 'Sign in' }).click();
  await c.chatSays(/^connected/);
  const me = await c.me();
  for (const text of texts) {
    await say(agent, me, text, { metadata: { [evil]: text } });
    await c.bubble('in', text).waitFor();
    await c.say(agent, text);
    await c.bubble('out', text).waitFor();
  }
  await c.say(`ag::${name}-elsewhere::${evil}::1`, texts[0]);
  await page.locator('[data-testid=bubble][data-state=refused]').waitFor();
  await page.reload();
  await c.turnTo(agent);
  await c.bubble('in', texts[0]).waitFor();

  assert.equal(hacked, 0);
  assert.equal(await page.locator('img[src=x], [onerror], [onload], a[href^="javascript:"]').count(), 0);
  assert.deepEqual(watch.problems, []);
});

scenario('console: its pages are strict', async ({ page }) => {
  const origin = await alone.origin();
  const response = await page.goto(`${origin}/`);
  const policy = response.headers()['content-security-policy'] ?? '';
  assert.match(policy, /default-src 'none'/);
  assert.match(policy, /frame-ancestors 'none'/);
  assert.doesNotMatch(policy, /unsafe-|\*|data:|https?:/);
  assert.equal(response.headers()['x-content-type-options'], 'nosniff');
  assert.equal(response.headers()['x-dns-prefetch-control'], 'off');
  assert.ok(response.headers()['referrer-policy']);
  assert.equal((await page.request.get(`${origin}/assets/nothing.js`)).status(), 404);
  assert.equal((await page.request.get(`${origin}/nothing`)).status(), 404);
  assert.equal((await page.request.post(`${origin}/`)).status(), 405);
});
