// The console's chat neither loses typed text nor sends it unseen, and it follows other devices.

import assert from 'node:assert/strict';
import { pressEnterOn } from '../harness/access.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { alone, userToken } from '../harness/control.mjs';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { becomes, scenario } from '../harness/scenario.mjs';

const notes = { name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('Be polite.') };

const holds = (field, text) => becomes(() => field.inputValue(), text);
const attached = (c) => c.page.locator('.compose .file .name').allTextContents();

/** Acts as the user's other device. */
async function request(name, method, path, body) {
  const headers = { authorization: `Bearer ${await userToken(name, name)}`, 'content-type': 'application/json' };
  const response = await fetch(`${await alone.origin()}/v1/ws/${name}/${path}`, { method, headers, body: body && JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.ok, text);
  return text && JSON.parse(text);
}

scenario('drafts: a draft belongs to its conversation, across the Inbox and a reload', async ({ page, name }) => {
  for (const agent of ['alpha', 'beta']) await Agent.enter(name, 'repeat', agent);
  const c = await Console.asUser(page, name, name);
  await c.agent('alpha').click();
  await page.getByText('Ask alpha').waitFor();
  await c.type('for alpha');
  await c.attach(notes);
  await c.agent('beta').click();
  await page.getByText('Ask beta').waitFor();
  assert.deepEqual([await c.box.inputValue(), await attached(c)], ['', []]);
  await c.write('first');
  await c.says('output', 'first');
  await c.hasStatuses('completed');
  await c.type('for beta');
  await c.button('Edit').click();
  await page.getByLabel('Edited request').fill('edited');

  await page.getByRole('link', { name: 'Inbox' }).click();
  await page.getByRole('link', { name: 'Chat' }).click();
  await holds(c.box, 'for beta');
  await c.agent('alpha').click();
  await holds(c.box, 'for alpha');
  assert.deepEqual(await attached(c), [notes.name]);

  await page.reload();
  await holds(c.box, 'for alpha');
  await page.getByText('Attach these files again: notes.txt').waitFor();
  assert.ok(await c.button('Send').isDisabled());
  await usableOnSmallPhones(page, 'draft-files');
  await c.attach(notes);
  await c.button('Send').click();
  await c.says('output', 'for alpha');
  await c.turnTo('first');
  await holds(c.box, 'for beta');
  await holds(page.getByLabel('Edited request'), 'edited');
});

scenario('drafts: a message and a note outlast a revoked token, and another user gets neither', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::cashier::1`, 'pay');
  const boss = `${name}-boss`;
  await request(name, 'POST', 'calls', { to: agent, text: `${boss},kim` });
  const c = await new Console(page).open('chat');
  await c.signIn(await userToken(boss, name, { jti: `${name}-first` }));
  await page.getByText('Ask cashier').waitFor();
  await c.type('half a message');
  await c.openInbox();
  const note = page.getByLabel('Note');
  await note.fill('half a note');
  await alone.run('token', 'revoke', `${name}-first`);
  await c.says('signin-error', 'Your sign-in has expired or was revoked.');
  await usableOnSmallPhones(page, 'signin-ended');

  await c.signIn(await userToken('kim', name, { jti: `${name}-kim` }));
  assert.equal(await note.inputValue(), '');
  await page.getByRole('link', { name: 'Chat' }).click();
  await page.getByText('Ask cashier').waitFor();
  assert.equal(await c.box.inputValue(), '');
  await alone.run('token', 'revoke', `${name}-kim`);

  await c.signIn(await userToken(boss, name));
  await holds(c.box, 'half a message');
  await c.openInbox();
  await holds(note, 'half a note');
  await c.get('signout').click();
  await c.get('signin').waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /half/);
});

scenario('drafts: a message of a long network cut stays in its place, and Retry sends it once', async ({ page, name }) => {
  for (const agent of ['alpha', 'beta']) await Agent.enter(name, 'repeat', agent);
  await page.clock.install();
  const c = await Console.asUser(page, name, name);
  await c.agent('alpha').click();
  await page.getByText('Ask alpha').waitFor();
  await alone.network('cut');
  try {
    await c.chatSays(/offline/);
    await c.write('into the dark');
    await c.says('unconfirmed', 'sending…');
    await c.agent('beta').click();
    await page.clock.fastForward(31_000);
    await c.agent('alpha').click();
    await c.says('unconfirmed', /into the dark.*not confirmed.*offline/);
    assert.equal(await c.box.inputValue(), '');
    assert.doesNotMatch(await c.get('view-chat').innerText(), /ERR_|CLIENT_|fetch|\d ms/);
    await usableOnSmallPhones(page, 'unconfirmed');
  } finally {
    await alone.network('none');
  }
  await page.reload();
  await c.chatSays(/^connected/);
  await c.button('Retry').waitFor();
  assert.deepEqual((await request(name, 'GET', 'conversations')).conversations, []);
  await c.button('Retry').evaluate((button) => { button.click(); button.click(); });
  await c.says('output', 'into the dark');
  await page.reload();
  await c.says('output', 'into the dark');
  await becomes(() => c.outline(), ['into the dark', 'into the dark']);
});

scenario('drafts: a message whose confirmation was lost appears once', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const c = await Console.asUser(page, name, name);
  await page.getByText('Ask agent').waitFor();
  // The gateway gets the requests, and the page gets nothing.
  await alone.network('mute');
  try {
    await c.write('only once');
    await agent.turn();
    await c.says('unconfirmed', 'only once');
    await page.goto('about:blank');
  } finally {
    await alone.network('none');
  }
  await c.open('chat');
  await c.says('call-status', 'Answering');
  await becomes(async () => [await c.outline(), await c.box.inputValue()], [['only once'], '']);
});

scenario('drafts: the chat follows a withdrawal and a deletion on another device', async ({ page, name }) => {
  await alone.enter(`ag::${name}::cashier::1`, 'pay');
  const c = await Console.asUser(page, name, name);
  await c.write('maria');
  await c.says('call-status', 'Waiting for an approver.');
  await c.conversation('maria').waitFor();
  await c.type('still typing');
  await request(name, 'POST', `calls/${await c.get('call').getAttribute('data-id')}/cancel`);
  await c.says('call-status', 'Stopped');
  const { conversations: [{ context_id: id }] } = await request(name, 'GET', 'conversations');
  await request(name, 'DELETE', `conversations/${encodeURIComponent(id)}`);
  await page.getByText('This conversation was deleted.').waitFor();
  assert.equal(await c.box.inputValue(), 'still typing');
});

scenario('drafts: a reminder marks its conversation until the user opens it', async ({ page, name }) => {
  await Agent.enter(name, 'remind');
  const c = await Console.asUser(page, name, name);
  await c.write('Remind me');
  await c.says('output', 'The reminder is set.');
  await c.hasStatuses('completed');
  await c.button('New conversation').click();
  await page.getByText('Ask agent').waitFor();
  const mark = page.getByRole('navigation', { name: 'Conversations' }).getByText('New', { exact: true });
  assert.equal(await mark.count(), 0);
  const { schedules: [tea] } = await request(name, 'GET', 'schedules');
  await request(name, 'POST', `schedules/${encodeURIComponent(tea.name)}/run`);
  await mark.waitFor();
  await page.reload();
  await mark.waitFor();
  await usableOnSmallPhones(page, 'reminder');
  await c.turnTo('Remind me');
  await c.says('output', 'Time for tea');
  await mark.waitFor({ state: 'detached' });
});

scenario('drafts: a customer reads no error of the protocol', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const c = await Console.asUser(page, name, name);
  await c.write('first');
  const call = await agent.turn();
  await call.ask('Which?');
  await page.getByText('Replying to: Which?').waitFor();
  await c.type('too late');
  await request(name, 'POST', `calls/${call.id}/cancel`);
  await c.says('call-status', 'Stopped');
  await page.keyboard.press('Enter');
  await c.says('call-error', 'The reply failed.');
  assert.doesNotMatch(await c.get('view-chat').innerText(), /ERR_|task/);
  await holds(c.box, 'too late');
  await page.keyboard.press('Enter');
  await (await agent.turn()).fail('ERR_BUDGET_EXCEEDED: the budget of 5 tokens is used up');
  await c.says('call-status', 'Failed');
  assert.doesNotMatch(await c.get('view-chat').innerText(), /ERR_/);
});

scenario('drafts: Delete spares a conversation that has got a message since its dialog opened', { context: { viewport: { width: 320, height: 700 } } }, async ({ page, name }) => {
  const { address } = await Agent.enter(name, 'repeat');
  const c = await Console.asUser(page, name, name);
  await c.write('first');
  await c.hasStatuses('completed');
  await pressEnterOn(c.button('Delete'));
  await page.getByRole('dialog').waitFor();
  const { conversations: [{ context_id }] } = await request(name, 'GET', 'conversations');
  await request(name, 'POST', 'calls?wait=60', { to: address, text: 'later', context_id });
  await pressEnterOn(c.get('confirm'));
  await page.getByRole('dialog').getByText('The conversation has a new message.').waitFor();
  await usableOnSmallPhones(page, 'delete-refused');
  await page.keyboard.press('Escape');
  await becomes(() => c.outline(), ['first', 'first', 'later', 'later']);

  await c.act('Delete');
  await page.getByText('No calls yet.').waitFor();
  assert.deepEqual((await request(name, 'GET', 'conversations')).conversations, []);
});

scenario('drafts: a double tap on Reconnect opens one session', async ({ page, name }) => {
  await Agent.enter(name, 'repeat');
  await page.clock.install();
  const c = await Console.asUser(page, name, name);
  await alone.run('sessions', 'kick', await c.me());
  let streams = 0;
  page.on('request', (r) => { streams += Number(r.url().endsWith('/Subscribe')); });
  await c.button('Reconnect').evaluate((button) => { button.click(); button.click(); });
  await c.chatSays(/^connected/);
  await page.clock.fastForward(2000); // the SDK delays a page's second session by a second
  await c.write('back');
  await c.says('output', 'back');
  assert.equal(streams, 1);
});
