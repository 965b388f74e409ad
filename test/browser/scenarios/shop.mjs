// The shop in examples/assistant, with its customers and managers. TestTheShopExample runs this scenario.

import assert from 'node:assert/strict';
import { Console } from '../harness/console.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { patience, scenario } from '../harness/scenario.mjs';
import { Shop } from '../harness/shop.mjs';
import { lookAsViewer } from '../harness/support.mjs';

const agent = 'tb::demo::shop';
const look = (c, name) => process.env.BROWSER_LOOKS && usableEverywhere(c.page, name);

async function askForRefund(customer, order) {
  await customer.ask(agent, `Refund order ${order}`);
  await customer.says('call-status', 'Waiting for an approver.');
}

async function refund(ann, signIn) {
  await askForRefund(ann, 903);
  await ann.ask(agent, 'Hello? Please refund 903');
  await ann.says('output', 'Your request for order 903 is still pending.');
  await look(ann, 'shop-pending');
  for (const [name, order] of [['al', 904], ['ben', 905]]) {
    const other = await signIn(name);
    await askForRefund(other, order);
    await other.page.close();
  }

  // Ben belongs to another company.
  const maria = await signIn('maria');
  const [ofAl, ofAnn] = ['al', 'ann'].map((name) => maria.get('request').filter({ hasText: new RegExp(`on behalf of ${name} · .*\\d:\\d\\d`) }));
  for (const request of [ofAl, ofAnn]) await request.locator('summary').click();
  assert.equal(await maria.get('request').count(), 2);
  assert.ok(await ofAnn.evaluate(({ parentElement: list }) => list.scrollHeight <= list.clientHeight), 'an open request hides another');
  assert.equal((await ofAnn.innerText()).match(/['"]903/g).length, 1);
  await ofAnn.getByLabel('Note').fill('Sorry for the wait.');
  await look(maria, 'shop-inbox');
  await ofAnn.getByRole('button', { name: 'approve' }).click();
  await ann.says('output', 'Order 903 is refunded.');
  await ann.says('input', /maria.*Sorry for the wait/);
  await look(ann, 'shop-refunded');
  await maria.page.close();
}

async function pay(ann) {
  await ann.ask(agent, 'I want to pay for order 4711');
  const link = ann.get('output').getByRole('link', { name: 'pay for order 4711' });
  await link.waitFor();
  await ann.ask(agent, 'Did I pay for 4711?');
  await ann.says('output', 'Your request for order 4711 is still pending.');
  await look(ann, 'shop-link');
  const [provider] = await Promise.all([ann.page.context().waitForEvent('page'), link.click()]);
  await provider.getByRole('button', { name: 'Pay' }).click();
  await ann.says('output', /The payment has arrived\.\s*Anything else/);
  await ann.page.locator('[data-testid=call][data-status=completed]').nth(3).waitFor();
  assert.equal(await link.count(), 1);
  await look(ann, 'shop-paid');
}

scenario('shop: a manager approves a refund once, and the customer pays while the chat goes on', { test: { timeout: 5 * patience } }, async ({ context, watch }) => {
  const shop = new Shop();
  const signIn = async (user) => Console.asUser(await context.newPage(), user, 'demo');
  try {
    await shop.start();
    watch.allowed.add(shop.provider);
    const ann = await signIn('ann');
    await refund(ann, signIn);
    await pay(ann);
    await lookAsViewer(await context.newPage());
  } finally {
    await shop.stop();
    for (const line of shop.output) watch.note(line);
  }
  assert.deepEqual(shop.refunds, ['refund: 903']);
});
