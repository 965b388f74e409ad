// A decision takes effect only on the request that the person saw.

import assert from 'node:assert/strict';
import { hasFocus, pressEnterOn } from '../harness/access.mjs';
import { Console } from '../harness/console.mjs';
import { alone } from '../harness/control.mjs';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { becomes, scenario } from '../harness/scenario.mjs';

const phone = { context: { viewport: { width: 320, height: 1400 } } };

/** Lets a customer make requests whose texts name their approvers. */
async function customerAsks(page, name, requests) {
  await alone.enter(`ag::${name}::cashier::1`, 'pay');
  const c = await Console.asUser(page, name, name);
  for (const [i, text] of requests.entries()) {
    await c.write(text);
    await c.get('call').nth(i).getByTestId('question').waitFor();
  }
  return c;
}

async function inboxOf(context, user, workspace) {
  const c = await Console.asUser(await context.newPage(), user, workspace);
  await c.openInbox();
  await c.get('request').first().waitFor();
  return c;
}

const places = (c) => c.get('request').getByRole('button').evaluateAll((all) => all.map((button) => button.getBoundingClientRect().y + scrollY));

scenario('inbox: a double tap decides one request, and no card moves', phone, async ({ context, page, name }) => {
  const customer = await customerAsks(page, name, ['maria', 'maria', 'maria']);
  const maria = await inboxOf(context, 'maria', name);
  await maria.get('request').nth(2).waitFor();
  const before = await places(maria);
  const { x, y } = await maria.button('approve').first().boundingBox();
  await maria.page.mouse.click(x + 20, y + 20);
  await maria.says('outcome', 'Approved by you.');
  await maria.page.mouse.click(x + 20, y + 20);

  // Neither a withdrawal nor a new request nor the notice of a lost connection moves a button.
  await customer.hasStatuses('completed', 'waiting_input', 'waiting_input');
  await customer.get('call').nth(1).getByRole('button', { name: 'Stop this request' }).click();
  await maria.get('request').nth(1).getByText('This request was withdrawn').waitFor();
  await customer.write('maria');
  await maria.get('request').nth(3).waitFor();
  await customer.hasStatuses('completed', 'cancelled', 'waiting_input', 'waiting_input');
  await alone.network('cut');
  try {
    await maria.page.getByText('You are offline').waitFor();
    assert.deepEqual((await places(maria)).slice(0, before.length), before);
    await usableOnSmallPhones(maria.page, 'inbox-decided');
  } finally {
    await alone.network('none');
  }
  await maria.button('Remove closed requests').click();
  await becomes(() => maria.get('request').count(), 2);
});

scenario('inbox: a card says which colleague has decided first, also by the keyboard alone', phone, async ({ context, page, name }) => {
  await customerAsks(page, name, ['maria,kim', 'maria,kim']);
  const kim = await inboxOf(context, 'kim', name);
  const maria = await inboxOf(context, 'maria', name);
  await maria.get('request').nth(1).waitFor();
  // A hidden page does not poll, so she still sees both requests as open.
  const hide = (hidden) => maria.page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);
  await hide(true);
  const before = await places(maria);
  await kim.button('approve').first().click();
  await kim.button('deny').last().click();
  for (const text of ['Approved by you.', 'Denied by you.']) await kim.says('outcome', text);

  const { keyboard } = maria.page;
  await keyboard.press('Tab');
  await keyboard.type('Too late');
  for (const key of ['Tab', 'Tab', 'Enter']) await keyboard.press(key);
  await maria.says('outcome', 'Approved by kim. Your reply had no effect.');
  await hasFocus(maria.page, /^Approved by kim/);
  await hide(false);
  await maria.says('outcome', 'Denied by kim.');
  assert.deepEqual(await maria.get('outcome').allInnerTexts(), ['Approved by kim. Your reply had no effect.', 'Denied by kim.']);
  assert.equal(await maria.page.getByLabel('Note').first().inputValue(), 'Too late');
  assert.deepEqual(await places(maria), before);
  await usableOnSmallPhones(maria.page, 'inbox-colleague');
});

scenario('inbox: the arguments of an approval appear exactly', async ({ context, page, name }) => {
  const customer = await customerAsks(page, name, ['maria']);
  const maria = await inboxOf(context, 'maria', name);
  await customer.get('tool').locator('summary').click();
  for (const part of [maria.get('request'), customer.get('question'), customer.get('tool')]) {
    await becomes(() => part.getByRole('cell').allInnerTexts(), ['12345678901234567891', 'a*b*c']);
  }
  for (const part of [maria.get('request'), customer.get('question')]) assert.match(await part.innerText(), /pay a\*b\*c\?/);
});

scenario('inbox: in the chat, the second tap of a double tap does not approve the next question', async ({ page, name }) => {
  const c = await customerAsks(page, name, [`${name};${name}`]);
  // The page itself measures for how long after the tap it offers no button.
  const pauseMs = await c.button('approve').and(page.locator(':enabled')).evaluate((first) => new Promise((resolve) => {
    const began = performance.now();
    new MutationObserver(() => {
      if (!first.isConnected && document.querySelector('.choices button:enabled')) resolve(performance.now() - began);
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    first.click();
  }));
  assert.ok(pauseMs >= 500, `the next button took a tap after ${pauseMs} ms`);
  await c.get('question').filter({ hasText: 'Payment 2' }).getByRole('button', { name: 'approve' }).click();
  await c.says('output', 'Done.');
});

scenario('inbox: a waiting request keeps its Stop, and Edit and Regenerate warn', async ({ page, name }) => {
  const c = await customerAsks(page, name, ['maria']);
  const stop = c.get('call').first().getByRole('button', { name: 'Stop' });
  const leaveEditor = async () => {
    await hasFocus(page, /^Edited request$/);
    await page.keyboard.press('Escape');
    await page.locator('.editor').waitFor({ state: 'detached' });
  };
  await stop.waitFor();
  await c.write('hello');
  await c.says('output', 'Hello.');
  await c.hasStatuses('waiting_input', 'completed');
  await c.button('Edit').first().click();
  assert.match(await page.locator('.editor').innerText(), /still open will be withdrawn/);
  assert.doesNotMatch(await page.locator('.editor').innerText(), /already run/);
  await leaveEditor();
  await stop.click();
  await c.says('call-status', 'Stopped');

  await c.write(name);
  await c.button('approve').click();
  await c.says('output', 'Done.');
  await c.hasStatuses('cancelled', 'completed', 'completed');
  await c.button('Edit').nth(1).click();
  assert.match(await page.locator('.editor').innerText(), /has already run the tool “pay”/);
  await usableOnSmallPhones(page, 'edit-warning');
  await leaveEditor();
  await pressEnterOn(c.button('Regenerate'));
  await page.getByRole('dialog').getByText('has already run the tool “pay”').waitFor();
  await usableOnSmallPhones(page, 'regenerate-warning');
  await page.keyboard.press('Escape');
  await c.dialogClosed();
  await c.hasStatuses('cancelled', 'completed', 'completed');
  await c.act('Regenerate');
  await c.button('deny').click();
  await c.says('tool', 'denied');
  await c.button('Regenerate').click(); // a denied tool needs no warning
  await c.button('approve').waitFor();
});
