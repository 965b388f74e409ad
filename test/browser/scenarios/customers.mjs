// What ordinary customers do to a chat, on the React page of the examples and in the console.

import assert from 'node:assert/strict';
import { hasFocus, usable } from '../harness/access.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { alone } from '../harness/control.mjs';
import { ReactChat } from '../harness/reactchat.mjs';
import { becomes, long, scenario } from '../harness/scenario.mjs';
import { Visit } from '../harness/visit.mjs';

// The agent of these scenarios takes the text of a request as the id of its approver.

scenario('customers: on the React page, a message, a manager and Stop each close an approval', async ({ context, page, name }) => {
  const agent = await alone.enter(`ag::${name}::mailer::1`, 'approve tool');
  const chat = await ReactChat.open(page, name, agent);
  await chat.send(name);
  await chat.answers(1, ': needs your approval');
  await chat.send(`${name}-boss`);
  await chat.answers(1, ': denied');
  await chat.answers(2, `Waiting for ${name}-boss to decide.`);
  assert.equal(await chat.button('Approve').count(), 0);

  const boss = await Console.asUser(await context.newPage(), `${name}-boss`, name);
  await boss.openInbox();
  await boss.button('deny').click();
  await chat.answers(2, ': denied');

  await chat.send(name);
  await chat.answers(3, ': needs your approval');
  await chat.idle();
  await chat.button('Stop').click();
  await chat.answers(3, 'Stopped.');
  await hasFocus(page, /^Message$/);
  await chat.send(name);
  await chat.answers(4, ': needs your approval');
  await chat.idle();
  await chat.button('Deny').click();
  await chat.answers(4, ': denied');
  await hasFocus(page, /^Message$/);
});

scenario('customers: the React page marks a failure, retries without forgetting it, and offers a new chat', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const chat = await ReactChat.open(page, name, agent.address);
  await chat.send('Pay 5');
  await (await agent.turn()).fail('the model is down');
  await page.getByText('This answer failed.').waitFor();
  await page.reload();
  for (const [i, reason] of ['still down', 'the model refused the request'].entries()) {
    await chat.button('Retry').click();
    const retry = await agent.turn();
    assert.equal(retry.text, 'Try again, but repeat nothing that is already done: Pay 5');
    await retry.fail(reason);
    await page.getByText('This answer failed.').nth(i + 1).waitFor();
  }
  await page.reload();
  await chat.button('Begin a new chat').waitFor();
  // A call that a retry had replaced would have left the conversation, with the agent's memory of its tools.
  assert.deepEqual([await page.getByText('This answer failed.').count(), await chat.button('Retry').count()], [3, 0]);
  await chat.button('Begin a new chat').click();
  await page.getByText('How can we help?').waitFor();
});

const phone = { context: { viewport: { width: 390, height: 800 }, permissions: ['clipboard-read', 'clipboard-write'] } };

scenario('customers: on a phone, the React page takes two lines, scrolls a table and copies code', phone, async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const chat = await ReactChat.open(page, name, agent.address);
  for (const key of ['a', 'Shift+Enter', 'b', 'Enter']) await page.getByLabel('Message').press(key);
  const turn = await agent.turn();
  assert.equal(turn.text, 'a\nb');
  const code = `echo "<b>${'long '.repeat(20)}</b>"`;
  await turn.write([...['|Description', '|-', '|1,250,000.00'].map((cell) => cell.repeat(8)), '', '```sh', code, '```'].join('\n'));
  await turn.complete();
  await chat.button('Copy').waitFor();
  await chat.idle();
  await chat.button('Copy').click();
  await chat.button('Copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), code);
  const scrolls = (role) => page.getByRole(role).evaluate((e) => e.scrollWidth > e.clientWidth);
  assert.deepEqual([await scrolls('table'), await scrolls('log')], [true, false]);
  await usable(page);
});

scenario('customers: on the React page, an approver has a chat, and an inbox with the text of an approval', async ({ context, page, name }) => {
  const agent = await alone.enter(`ag::${name}::mailer::1`, 'approve tool');
  const chat = await ReactChat.open(page, name, agent);
  await chat.send(`${name}-boss`);
  await chat.answers(1, 'to decide.');
  const boss = await ReactChat.open(await context.newPage(), `${name}-boss`, agent);
  await boss.page.getByRole('link', { name: 'Inbox' }).click();
  await boss.page.getByRole('heading', { name: 'Send it?' }).waitFor();
  await boss.button('Approve').click();
  await boss.page.getByText('No request is waiting').waitFor();
  await hasFocus(boss.page, /^Send it\?/); // the card
  await boss.page.getByRole('link', { name: 'Chat' }).click();
  await boss.send(`${name}-boss`);
  await boss.answers(1, 'Send it?');
});

scenario('customers: in the console, a message denies an approval, and only an approver has buttons', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::mailer::1`, 'approve tool');
  const c = await Console.asUser(page, name, name);
  await c.ask(agent, name);
  await c.button('approve').waitFor();
  await c.type(`${name}-boss`);
  await page.keyboard.press('Enter');
  await c.get('call').nth(1).getByText('Waiting for an approver.').waitFor();
  await c.get('tool').first().getByText('denied').waitFor();
  assert.equal(await c.button('approve').count(), 0);
});

scenario('customers: the React page shows a queued call, replaces an edited one, and loads earlier ones', long, async ({ page, name }) => {
  const address = `ag::${name}::agent::1`;
  let chat = await ReactChat.open(page, name, address);
  await chat.send('wrong');
  await chat.answers(1, 'Waiting for the assistant.');
  const agent = await Agent.enter(name);
  await (await agent.turn()).complete();
  await chat.button('Edit').click();
  await page.getByLabel('Edited text').fill('right');
  await chat.button('Save').click();
  const edited = await agent.turn();
  assert.deepEqual([edited.text, edited.history], ['right', 0]);
  await edited.complete();

  for (let n = 2; n <= 23; n++) {
    await chat.send(`message ${n}`);
    await (await agent.turn()).complete();
  }
  chat = await ReactChat.open(page, name, address);
  await chat.button('Show earlier messages').click();
  await page.getByRole('log').getByText('right').waitFor();
  await becomes(async () => [await page.locator('.user').count(), await chat.button('Show earlier messages').count()], [23, 0]);
});

scenario('customers: another tab of the React page closes an approval', long, async ({ context, page, name }) => {
  const agent = await alone.enter(`ag::${name}::mailer::1`, 'approve tool');
  const chat = await ReactChat.open(page, name, agent);
  await chat.send(name);
  await chat.answers(1, ': needs your approval');
  const other = await ReactChat.open(await context.newPage(), name, agent);
  await other.button('Deny').click();
  await chat.answers(1, ': denied');
  await chat.send(name);
  await chat.answers(2, ': needs your approval');
});

/** A manager answers the open question with the file proof.txt, and leaves. */
async function confirmWithFile(context, manager, workspace) {
  const visit = await Visit.open(await context.newPage(), { user: manager, workspaces: workspace });
  await visit.connect();
  await visit.page.evaluate(() => globalThis.page.replyWithFile('yes', 'proof.txt'));
  await visit.page.evaluate(() => globalThis.page.close());
}

scenario('customers: the React page sends its body, and outlasts a timeout and a lost file', long, async ({ context, page, name }) => {
  const [agent, manager] = [await alone.enter(`ag::${name}::clerk::1`, 'confirm'), `${name}-boss`];
  let chat = await ReactChat.open(page, name, agent);
  await chat.send('nobody');
  await page.getByText('I got no reply. {"language":').waitFor();
  await chat.send(manager);
  await page.getByText(`Waiting for ${manager} to decide.`).waitFor();
  await confirmWithFile(context, manager, name);
  await page.getByText('I got yes.').waitFor();

  await alone.run('users', 'erase', manager, '--yes');
  chat = await ReactChat.open(page, name, agent);
  await page.getByText('[proof.txt]').waitFor();
  await chat.answers(1, 'Is it right?');
});

scenario('customers: the console outlasts a timeout, Stop at a question, and a lost file', long, async ({ context, page, name }) => {
  const [agent, manager] = [await alone.enter(`ag::${name}::clerk::1`, 'confirm'), `${name}-boss`];
  const c = await Console.asUser(page, name, name);
  const shows = (n, text) => c.get('call').nth(n - 1).getByText(text).first().waitFor();
  const askManager = async (n) => {
    await c.type(manager);
    await page.keyboard.press('Enter');
    await shows(n, 'Waiting for an approver.');
  };
  await c.ask(agent, 'nobody');
  await shows(1, 'I got no reply.');
  await askManager(2);
  await c.button('Stop').click();
  await shows(2, /^Stopped/);
  await askManager(3);
  await confirmWithFile(context, manager, name);
  await shows(3, 'I got yes.');

  await alone.run('users', 'erase', manager, '--yes');
  await page.reload();
  await shows(3, 'proof.txt');
  await askManager(4);
});
