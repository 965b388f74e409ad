// The page of examples/shop acts only on what it has shown, keeps typed text, and claims only what is true.

import assert from 'node:assert/strict';
import { hasFocus, pressEnterOn, usable } from '../harness/access.mjs';
import { Agent } from '../harness/agent.mjs';
import { alone } from '../harness/control.mjs';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { accountOf, ReactChat } from '../harness/reactchat.mjs';
import { becomes, matches, scenario } from '../harness/scenario.mjs';

const phone = { context: { viewport: { width: 320, height: 900 }, hasTouch: true } };
const look = (page, name) => (process.env.BROWSER_LOOKS ? usableOnSmallPhones(page, `template-${name}`) : usable(page));
const hasValue = (field, value) => becomes(() => field.inputValue(), value);
const hasRequests = (page, texts) => becomes(() => page.locator('.user p').allInnerTexts(), texts);

/** The agent takes the text of a request as the ids of its approvers. */
const enterMailer = (name) => alone.enter(`ag::${name}::mailer::1`, 'approve exactly');

/** Responds to the next dialog, and returns its text. */
async function dialogOf(page, action, accepts) {
  const text = page.waitForEvent('dialog').then(async (dialog) => {
    await (accepts ? dialog.accept() : dialog.dismiss());
    return dialog.message();
  });
  await action();
  return text;
}

/** Opens a manager's inbox with two requests of Ann, which Gus may decide too. */
async function openInbox(page, name) {
  const agent = await enterMailer(name);
  const [ann, gus] = await Promise.all(['ann', 'gus'].map((user) => ReactChat.withoutPage(`${name}/${user}`, agent)));
  const request = () => ann.api('POST', 'calls?wait=60', { to: agent, text: `${name}/boss ${name}/gus` });
  const calls = [await request(), await request()];
  await page.clock.install();
  const inbox = await ReactChat.open(page, `${name}/boss`, agent, '?inbox');
  const cards = page.getByRole('article');
  await cards.nth(1).waitFor();
  const places = () => cards.evaluateAll((all) => all.map((card) => card.getBoundingClientRect().top));
  return { ann, gus, calls, inbox, cards, places };
}

scenario('template: a double tap decides one request, and no card moves', phone, async ({ page, name }) => {
  const { ann, calls, inbox, cards, places } = await openInbox(page, name);
  const { x, y } = await inbox.button('Approve').first().boundingBox();
  const before = await places();
  await page.touchscreen.tap(x + 20, y + 20);
  await cards.first().getByText('Approved by you.').waitFor();
  await page.touchscreen.tap(x + 20, y + 20);
  await ann.api('POST', `calls/${calls[1].id}/cancel`);
  await page.clock.fastForward(2000);
  await cards.nth(1).getByText('Withdrawn or expired.').waitFor();
  assert.deepEqual(await places(), before);
});

scenario('template: a card keeps its note, and names the colleague who has decided first', phone, async ({ page, name }) => {
  const { gus, calls, cards } = await openInbox(page, name);
  const note = cards.first().getByLabel('Reason');
  await note.fill('It is used.');
  await page.reload();
  await hasValue(note, 'It is used.');
  // Her reply reaches the gateway just after his.
  await page.route(`${await alone.origin()}/**`, async (route) => {
    if (route.request().postDataBuffer()?.includes('It is used.')) await gus.api('POST', `calls/${calls[0].id}/questions/${calls[0].question.id}`, { text: 'approve' });
    await route.fallback();
  });
  await note.focus();
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await cards.first().getByText('Approved by Gus. Your reply came too late.').waitFor();
  await look(page, 'decided');
});

scenario('template: the chat and the inbox show arguments exactly', phone, async ({ page, name }) => {
  const chat = await ReactChat.open(page, name, await enterMailer(name));
  const showsArguments = async () => {
    await chat.button('Approve').waitFor();
    await becomes(() => page.getByRole('cell').allInnerTexts(), ['12345678901234567891', 'a*b*c  <b>']);
  };
  await chat.send(name);
  await showsArguments();
  await look(page, 'approval');
  await page.goto(`${page.url()}?inbox`);
  await showsArguments();
});

scenario('template: the header fits a small phone', phone, async ({ page, name }) => {
  const chat = await ReactChat.open(page, name, `ag::${name}::agent::1`);
  Object.assign(chat.account, { company: 'The Acme Trading Company', isManager: true });
  await page.reload();
  await page.getByText('No request is waiting').waitFor();
  const middles = await page.locator('header > :not(p)').evaluateAll((all) => all.map((e) => e.offsetTop + e.offsetHeight / 2));
  assert.ok(Math.max(...middles) - Math.min(...middles) < 2, `the header wraps: ${middles}`);
  await look(page, 'inbox');
});

scenario('template: all her tabs sign out', async ({ context, page, name }) => {
  const tabs = [];
  for (const tab of [page, await context.newPage()]) tabs.push(await ReactChat.open(tab, name, `ag::${name}::agent::1`, '?inbox'));
  await page.getByText('No request is waiting').waitFor();
  await context.route('**/api/sign-out', (route) => {
    for (const tab of tabs) tab.account = undefined;
    return route.fulfill({ json: {} });
  });
  for (const tab of context.pages()) await tab.evaluate(() => sessionStorage.setItem('["draft"]', 'private'));
  await tabs[1].button('Sign out').click();
  for (const tab of context.pages()) {
    await tab.getByRole('heading', { name: 'Sign in' }).waitFor();
    assert.equal(await tab.evaluate(() => sessionStorage.getItem('["draft"]')), null);
  }
});

scenario('template: a draft stays with its chat and its user', async ({ page, name }) => {
  const { address } = await Agent.enter(name, 'repeat');
  const chat = await ReactChat.open(page, name, address, '?chat');
  await chat.box.waitFor();
  const account = Object.assign(chat.account, { isManager: true });
  await chat.send('one');
  await chat.answers(1, 'one');
  await page.getByRole('option', { name: 'one', exact: true }).waitFor({ state: 'attached' }); // it now counts as read
  await chat.box.fill('first draft');
  await chat.button('New chat').click();
  await page.getByText('How can we help?').waitFor();
  await hasValue(chat.box, '');
  await chat.box.fill('second draft');
  await page.getByRole('link', { name: 'Inbox' }).click();
  await page.getByText('No request is waiting').waitFor();
  await page.getByRole('link', { name: 'Chat' }).click();
  await hasValue(chat.box, 'second draft');
  await page.getByLabel('Chat', { exact: true }).selectOption({ label: 'one' });
  await hasValue(chat.box, 'first draft');

  // A reconnect needs a new token, as an expiry does, and the backend gives her none.
  await chat.box.fill('typed at the expiry');
  chat.account = undefined;
  await alone.network('break');
  await page.getByRole('heading', { name: 'Sign in' }).waitFor();
  chat.account = await accountOf(`${name}-next`, address);
  await page.reload();
  await hasValue(chat.box, '');
  chat.account = account;
  await page.reload();
  await hasValue(chat.box, 'typed at the expiry');
  await chat.button('New chat').click();
  await hasValue(chat.box, 'second draft');
});

scenario('template: a message fails during a network cut, stays in its place, and is sent once', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  await page.clock.install();
  const chat = await ReactChat.open(page, name, agent.address);
  await chat.box.waitFor();
  await alone.network('cut');
  try {
    await page.getByText('You are offline.').waitFor();
    for (const text of ['early', 'late']) {
      await chat.send(text);
      await page.getByText('Sending…').waitFor();
      await page.clock.fastForward(31_000);
      await page.getByRole('article').filter({ hasText: text }).getByText('Not sent.').waitFor();
    }
    await matches(() => page.getByRole('alert').textContent(), /^The assistant cannot be reached/);
    await look(page, 'offline');
  } finally {
    await alone.network('none');
  }
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await page.getByText('You are offline.').waitFor({ state: 'detached' });
  await chat.button('Retry').last().dblclick();
  const turn = await agent.turn();
  await turn.write('Done.');
  await turn.complete();
  assert.deepEqual([turn.text, turn.history], ['late', 0]);
  await chat.answers(1, 'Done.');
  await becomes(() => page.getByText('Not sent.').count(), 1);
  await page.reload();
  await hasValue(chat.box, 'early');
  await hasRequests(page, ['late']);
});

scenario('template: a message whose response is lost stays pending, and then appears once', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  await page.clock.install();
  const chat = await ReactChat.open(page, name, agent.address);
  await chat.box.fill('only once');
  const gateway = `${await alone.origin()}/**`;
  let isLost = false;
  await page.route(gateway, async (route) => {
    if (!route.request().postDataBuffer()?.includes('only once')) return route.fallback();
    if (isLost) return route.abort(); // the page may try again before it notices the cut
    isLost = true;
    await route.fetch();
    await alone.network('cut');
    await route.abort();
  });
  let turn;
  try {
    await chat.button('Send').click();
    turn = await agent.turn();
    await page.getByText('You are offline.').waitFor();
    await page.clock.fastForward(120_000);
    await page.unroute(gateway);
    assert.equal(await page.getByText('Sending…').count(), 1);
  } finally {
    await alone.network('none');
  }
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await turn.write('Done.');
  await turn.complete();
  await chat.answers(1, 'Done.');
  await hasRequests(page, ['only once']);
});

scenario('template: Edit has her text and her zone, by keyboard and across a reload', { context: { timezoneId: 'Asia/Tokyo' } }, async ({ page, name }) => {
  const chat = await ReactChat.open(page, name, await alone.enter(`ag::${name}::clerk::1`, 'confirm'));
  const field = page.getByLabel('Edited text');
  await chat.send(`${name}-bos`);
  await chat.answers(1, 'to decide.');
  await pressEnterOn(chat.button('Edit'));
  await hasFocus(page, /^Edited text$/);
  await hasValue(field, `${name}-bos`);
  await field.fill(name);
  await page.reload();
  await hasValue(field, name);
  await look(page, 'edit');

  assert.match(await dialogOf(page, () => chat.button('Save').click(), false), /withdraws your open request/);
  await chat.answers(1, 'to decide.');
  await chat.button('Save').click({ trial: true });
  await dialogOf(page, () => field.press('Enter'), true);
  await page.getByText('to decide.').waitFor({ state: 'detached' });
  await chat.answers(1, 'Is it right?');
  await hasFocus(page, /^Message$/);
  await chat.send('yes');
  await chat.answers(2, /I got yes.*Asia\/Tokyo/);
});

scenario('template: Edit warns that a tool has run, and the chat goes on showing that turn', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const chat = await ReactChat.open(page, name, agent.address);
  await chat.send('Pay 5');
  const paying = await agent.turn();
  await paying.standard('tool-call', { id: '1', name: 'pay' });
  await paying.write('Paid.');
  await paying.complete();
  await chat.answers(1, 'Paid.');
  await chat.button('Edit').click();
  await page.getByLabel('Edited text').fill('Pay 6');
  assert.match(await dialogOf(page, () => chat.button('Save').click(), true), /already used a tool/);
  await (await agent.turn()).complete();
  await page.getByText('Paid.').waitFor();
  await hasRequests(page, ['Pay 5', 'Pay 6']);
});

scenario('template: a failure shows no text of the protocol', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const chat = await ReactChat.open(page, name, agent.address);
  await chat.send('Hello');
  await (await agent.turn()).fail('rpc error: ag::internal::1');
  await page.getByText('This answer failed.').waitFor();
  await becomes(() => page.getByRole('alert').textContent(), 'The assistant could not answer.');

  chat.account.agent = 'ag::elsewhere::agent::1';
  await page.reload();
  await page.getByText('Something went wrong.').waitFor();
});

scenario('template: the code of a failure decides its remedy, and its wording does not', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const chat = await ReactChat.open(page, name, agent.address);
  for (const [i, [reason, remedy]] of [['cannot count the model tokens today', 'Retry'], ['ERR_BUDGET_EXCEEDED: too much', 'Begin a new chat']].entries()) {
    await chat.send('Hello');
    await (await agent.turn()).fail(reason);
    await page.getByText('This answer failed.').nth(i).waitFor();
    await chat.button(remedy).waitFor();
    await page.reload();
    await chat.button(remedy).waitFor();
  }
});

scenario('template: a waiting request keeps its Stop button', async ({ page, name }) => {
  const chat = await ReactChat.open(page, name, await enterMailer(name));
  for (const n of [1, 2]) {
    await chat.send(`boss${n}`);
    await chat.answers(n, `Waiting for Boss${n}`);
  }
  await chat.idle();
  await page.locator('.assistant').first().getByRole('button', { name: 'Stop' }).click();
  await chat.answers(1, 'Stopped.');
  await becomes(() => page.getByText('to decide.').count(), 1);
  await look(page, 'stop');
});

scenario('template: the page follows when her other device deletes the chat', async ({ page, name }) => {
  const chat = await ReactChat.open(page, name, await enterMailer(name));
  await chat.send('boss');
  await chat.answers(1, 'Waiting for Boss');
  await chat.api('DELETE', 'conversations/first');
  await page.getByText('How can we help?').waitFor();
});

scenario('template: the list marks another chat that has a new turn, until she opens it', async ({ page, name }) => {
  const agent = await enterMailer(name);
  const chat = await ReactChat.open(page, name, agent);
  await chat.send('here');
  await page.getByRole('option', { name: 'here', exact: true }).waitFor({ state: 'attached' });
  await chat.api('POST', 'calls?wait=60', { to: agent, text: 'elsewhere', context_id: 'other' });
  await chat.poll();
  await page.getByRole('option', { name: 'New: elsewhere' }).waitFor({ state: 'attached' });
  await look(page, 'unread');
  await page.getByRole('link', { name: 'New in: elsewhere' }).click();
  await page.getByRole('option', { name: 'elsewhere', exact: true }).waitFor({ state: 'attached' });
});
