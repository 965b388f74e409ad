// The console on two gateways below a proxy's path. TestTheConsoleBehindAProxyOutlastsAnOutage runs this scenario.

import assert from 'node:assert/strict';
import { Console } from '../harness/console.mjs';
import { ask, b } from '../harness/control.mjs';
import { scenario } from '../harness/scenario.mjs';

const url = new URL(process.env.PUBLIC_URL);
const published = { origin: () => url.href };

scenario('cluster: while the database is down, Live names it, and a message and a decision wait for it', { gateways: [{ origin: () => url.origin }] }, async ({ context, page, name, watch }) => {
  context.on('request', (r) => r.url().startsWith(`${url.href}/`) || watch.problem(`outside the public path: ${r.url()}`));
  await b.enter(`ag::${name}::cashier::1`, 'pay');
  const ann = await Console.asUser(page, 'ann', name, published);
  await ann.agent('cashier').click();
  await ann.write('maria,kim');
  await ann.says('call-status', 'Waiting for an approver.');
  const maria = await Console.asUser(await context.newPage(), 'maria', name, published);
  const kim = await Console.asUser(await context.newPage(), 'kim', name, published);
  for (const approver of [maria, kim]) await approver.openInbox();
  const operator = await Console.asOperator(await context.newPage(), 'live', published);
  const unhealthy = operator.page.locator('.part.bad');
  await operator.page.locator('.gateways > li').nth(1).waitFor();

  await ask('cut-database');
  try {
    await unhealthy.nth(1).waitFor();
    await ann.write('hello');
    await maria.button('approve').click();
    await ann.says('unconfirmed', 'hello');
    await maria.says('outcome', /Sending|not confirmed/);
    for (const c of [ann, maria]) assert.doesNotMatch(await c.page.getByRole('main').innerText(), /ERR_|CLIENT_|sql|postgres/i);
  } finally {
    await ask('restore-database');
  }

  // On a slow machine, the outage outlasts the pages' own retries.
  await ann.pressUntil('Retry', ann.get('output').filter({ hasText: 'Hello.' }));
  await maria.pressUntil('approve', maria.get('outcome').filter({ hasText: 'Approved by you.' }));
  await kim.says('outcome', 'Approved by maria.');
  await ann.says('output', 'Done.');
  await unhealthy.first().waitFor({ state: 'detached' });
  await page.reload();
  await ann.says('output', 'Hello.');
  assert.equal(await ann.get('call').count(), 2);
});
