// The demo of `gateway new shop`, as docs/build/chat.md describes it. test/packages runs this scenario.

import assert from 'node:assert/strict';
import path from 'node:path';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { sendIn } from '../harness/reactchat.mjs';
import { eventually, patience, scenario } from '../harness/scenario.mjs';

const { SHOP: shop, GATEWAY_URL: gateway, BROWSER_LOOKS: looks, BROWSER_PICTURES: pictures } = process.env;
const desktop = { width: 900, height: 640 };
const phone = { width: 390, height: 640 };

const look = (page, name) => looks && usableOnSmallPhones(page, name);
const picture = (page, name) => pictures && page.screenshot({ path: path.join(pictures, `${name}.png`) });
const button = (page, name) => page.getByRole('button', { name });

async function refund(ann, manager) {
  await sendIn(ann, 'Refund order 8842, please. It arrived broken.');
  const waiting = ann.getByText('Waiting for Maria to decide.');
  await waiting.waitFor();
  await ann.reload();
  await waiting.waitFor();
  assert.equal(await button(ann, 'Approve').count(), 0);
  assert.doesNotMatch(await ann.getByRole('log').innerText(), /[{}]|::/, 'the customer sees JSON or an address');
  await picture(ann, 'shop-chat');
  await sendIn(ann, 'Hello? Please refund 8842');
  await ann.getByText('Your request for order 8842 is still pending.').waitFor();
  await look(ann, 'shop-pending');

  await button(manager, 'Gus').click();
  await manager.getByText('No request is waiting').waitFor();
  await button(manager, 'Sign out').click();
  await button(manager, 'Maria').click();
  await manager.getByRole('row', { name: 'Price 40.00 EUR' }).waitFor();
  await manager.getByRole('heading', { name: 'Refund', exact: true }).waitFor();
  await picture(manager, 'shop-inbox');
  await look(manager, 'shop-inbox');
  await button(manager, 'Approve').tap();
  await ann.getByText('Order 8842 is refunded.').waitFor();
  await waiting.waitFor({ state: 'detached' });
  await look(ann, 'shop-refunded');
  const payment = await ann.request.post(`${shop}/pay?order=8842`);
  assert.equal(payment.status(), 409);
  assert.match(await payment.text(), /already refunded/);
}

async function pay(ann) {
  const { account } = await (await ann.request.get(`${shop}/api/session`)).json();
  const call = (to, text) => ann.request.post(`${gateway}/v1/ws/app/calls?wait=120`, { headers: { authorization: `Bearer ${account.token}` }, data: { to, text } });
  assert.equal((await call('shipping', '{"order": "8843"}')).status(), 403);

  await button(ann, 'New chat').click();
  await button(ann, 'Show my orders').click();
  const link = ann.getByRole('link', { name: 'Pay for order 8843' });
  await link.waitFor();
  await button(ann, 'Stop').waitFor({ state: 'detached' }); // the link moves until the answer ends
  await look(ann, 'shop-link');
  await link.click();
  await look(ann, 'shop-pay');
  await button(ann, 'Pay').click();
  await ann.getByText('Thank you.').waitFor();
  await eventually('the shipment', async () => /8843.*shipped/.test((await (await call('assistant', 'My orders?')).json()).text));
  await ann.getByRole('link', { name: 'Back to the chat' }).click();
}

async function deny(ann, manager) {
  await sendIn(ann, 'Refund 8843');
  const request = manager.getByRole('article').filter({ hasText: '24.50 EUR' });
  await request.getByLabel('Reason').fill('The cups are <b>used</b>.');
  await button(request, 'Deny').tap();
  await ann.getByText('I cannot refund it').waitFor();
  await ann.locator('.manager').getByText('The cups are <b>used</b>.').waitFor();
  await look(ann, 'shop-denied');
}

async function remindInAnotherChat(ann) {
  await sendIn(ann, 'Remind me in 1 hour to water the plants');
  await ann.getByText('The reminder is set').waitFor();
  await button(ann, 'Stop').waitFor({ state: 'detached' });
  await button(ann, 'New chat').click();
  await ann.getByText('How can we help?').waitFor();
  const { account } = await (await ann.request.get(`${shop}/api/session`)).json();
  const [url, headers] = [`${gateway}/v1/ws/app/schedules`, { authorization: `Bearer ${account.token}` }];
  const { schedules } = await (await ann.request.get(url, { headers })).json();
  await ann.request.post(`${url}/${encodeURIComponent(schedules[0].name)}/run`, { headers });
  await ann.evaluate(() => document.dispatchEvent(new Event('visibilitychange'))); // the page polls at once
  await ann.getByRole('link', { name: 'New in: Show my orders' }).click();
  await ann.getByText('Time to water the plants.').waitFor();
}

const options = { gateways: [shop, gateway].map((url) => ({ origin: () => url })), context: { viewport: desktop } };

scenario('shop: a manager decides on a phone, and a payment starts an agent that the customer cannot call', options, async ({ context, page: ann, watch }) => {
  const mobile = await context.browser().newContext({ viewport: phone, hasTouch: true });
  mobile.setDefaultTimeout(patience);
  watch.follow(mobile);
  const manager = await mobile.newPage();
  for (const page of [ann, manager]) await page.goto(shop);
  await button(ann, 'Ann').waitFor();
  await look(ann, 'shop-sign-in');
  await button(ann, 'Ann').click();
  await refund(ann, manager);
  await pay(ann);
  await deny(ann, manager);
  await remindInAnotherChat(ann);
});
