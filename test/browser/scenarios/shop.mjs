// The shop in examples/assistant, with its customers and managers. TestTheShopExample runs this scenario.

import assert from 'node:assert/strict';
import { Console } from '../harness/console.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { patience, scenario } from '../harness/scenario.mjs';
import { Shop } from '../harness/shop.mjs';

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
  const [ofAl, ofAnn] = ['al', 'ann'].map((name) => maria.get('request').filter({ hasText: new RegExp(`for ${name} · .*\\d:\\d\\d`) }));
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

scenario('shop: a manager approves a refund once', { test: { timeout: 5 * patience } }, async ({ context, watch }) => {
  const shop = new Shop();
  const signIn = async (user) => Console.asUser(await context.newPage(), user, 'demo');
  try {
    await shop.start();
    const ann = await signIn('ann');
    await refund(ann, signIn);
  } finally {
    await shop.stop();
    for (const line of shop.output) watch.note(line);
  }
  assert.deepEqual(shop.refunds, ['refund: 903']);
});
