// The console's chat for users who are not operators.

import assert from 'node:assert/strict';
import { usableEverywhere } from '../harness/looks.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { alone, userToken } from '../harness/control.mjs';
import { becomes, scenario } from '../harness/scenario.mjs';

scenario('chat: on a phone, a user picks an agent, sees its tool calls, and renames and deletes the conversation', { context: { viewport: { width: 380, height: 700 } } }, async ({ page, name }) => {
  await Agent.enter(name, 'serve', 'alpha');
  await Agent.enter(`${name}-elsewhere`, 'serve', 'secret');
  const agent = new Agent(await alone.enter(`ag::${name}::clerk::1`, 'serve', { name: 'Clerk', description: 'Finds <b>orders</b>' }));
  const c = await Console.asUser(page, name, name);
  assert.equal(await page.getByRole('navigation', { name: 'Views' }).count(), 0);
  await c.button('Agents and conversations').click();
  await c.agent('Clerk').waitFor();
  await becomes(() => c.agent(/./).locator('bdi').allTextContents(), ['alpha', '', 'Clerk', 'Finds <b>orders</b>']);
  await usableEverywhere(page, 'lists');
  await c.agent('Clerk').click();
  await c.type('Where is my kettle?');
  await page.keyboard.press('Enter');
  const call = await agent.turn();
  await call.write('Looking.');
  for (const id of ['find', '<img src=x>']) await call.standard('tool-call', { id, name: id, arguments: { order: 7 } });
  await c.says('tool', 'running');
  await call.standard('tool-result', { id: '<img src=x>', error: 'timed out' });
  await call.standard('tool-result', { id: 'find', result: 'in Leeds' });
  await call.standard('usage', { model: 'm', input_tokens: 1, output_tokens: 1 });
  await call.standard('report', { completion: 0.5, summary: 'Packing' });
  await c.says('chat-progress', 'Packing 50 %');
  await page.reload();
  await c.says('chat-progress', 'Packing 50 %');
  await call.write('In Leeds.');
  await call.complete();
  for (const reload of [false, true]) {
    if (reload) await page.reload();
    await c.shows(call, 'completed', ['Where is my kettle?', 'Looking.', 'In Leeds.']);
    await becomes(() => c.outline(), ['Where is my kettle?', 'Looking.', 'Tool find done', 'Tool <img src=x> failed', 'In Leeds.']);
  }
  await c.get('tool').first().locator('summary').click();
  await c.get('tool').getByText('in Leeds').waitFor();
  await usableEverywhere(page, 'tools');
  await page.setViewportSize({ width: 380, height: 450 }); // the keyboard opens
  const hidden = await c.get('chat-log').evaluate(async (log) => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    return { above: log.scrollTop > 0, below: log.scrollHeight - log.scrollTop - log.clientHeight > 1 };
  });
  assert.deepEqual(hidden, { above: true, below: false });

  await c.act('Rename', { Title: 'Kettle' });
  await page.getByRole('heading', { name: 'Kettle', exact: true }).waitFor();
  await c.act('Delete');
  await page.getByText('No calls yet.').waitFor();
  await c.button('Agents and conversations').click();
  await page.getByText('No conversations yet.').waitFor();
});

scenario('chat: Enter before the session is connected sends once it is', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  let connect;
  const held = new Promise((resolve) => { connect = resolve; });
  await page.route('**/aether.v1.AetherBrowser/Subscribe', (route) => held.then(() => route.continue()));
  const c = await new Console(page).open('chat');
  await c.signIn(await userToken(name, name));
  await c.type('early');
  await page.keyboard.press('Enter');
  connect();
  await c.shows(await agent.turn(), 'running', ['early']);
  await c.to('');
  await c.type('to no agent');
  await page.keyboard.press('Enter');
  await c.says('call-error', 'Choose an agent first.');
});

scenario('chat: an approver answers the question of another user’s call', async ({ context, page, name }) => {
  const agent = await alone.enter(`ag::${name}::mailer::1`, 'approve tool');
  const boss = await Console.asUser(await context.newPage(), `${name}-boss`, name);
  const c = await Console.asUser(page, name, name);
  await c.ask(agent, `${name}-boss`);
  await c.says('call-status', 'Waiting for an approver.');
  // Stop ends only the newest of three requests, and the second has its own button.
  const withStatus = (status, index) => c.get('call').nth(index).and(page.locator(`[data-status=${status}]`)).waitFor();
  for (const index of [1, 2]) {
    await c.ask(agent, `${name}-absent`);
    await withStatus('waiting_input', index);
  }
  await c.button('Stop').click();
  await withStatus('cancelled', 2);
  await c.button('Stop this request').nth(1).click();
  await withStatus('cancelled', 1);
  await boss.openInbox();
  await boss.says('request', 'send_mail');
  await usableEverywhere(boss.page, 'approver');
  await boss.button('deny').click();
  await c.says('tool', 'denied');
  await boss.says('outcome', 'Denied by you.');
});

scenario('chat: files return to the form after a failure, and can be sent without text', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const c = await Console.asUser(page, name, name);
  const [kept, removed] = ['<img src=x>.html', 'b.html'].map((file) => ({ name: file, mimeType: 'text/html', buffer: Buffer.from(file) }));
  await c.to(`ag::${name}-elsewhere::agent::1`);
  await c.attach(kept, removed);
  await c.button('Send').click();
  await c.says('call-error', 'ERR_PERMISSION_DENIED');
  await c.button('Remove b.html').click();
  await usableEverywhere(page, 'files');
  await c.to(agent.address);
  await c.button('Send').click();
  await agent.turn();
  for (const reload of [false, true]) {
    if (reload) await page.reload();
    assert.deepEqual(await c.download(kept.name), kept.buffer);
    await becomes(() => c.outline(), [kept.name]);
  }
});

scenario('chat: a double click replies once, and a revocation hides the conversation', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::mailer::1`, 'approve tool');
  const c = await Console.asUser(page, name, name);
  await c.ask(agent, name);
  await c.get('call').getByRole('button', { name: 'deny', disabled: false }).evaluate((button) => { button.click(); button.click(); });
  await page.locator('[data-testid=call][data-status=completed]').waitFor();
  await page.getByText(/sending/i).waitFor({ state: 'detached' });
  assert.doesNotMatch(await c.get('view-chat').innerText(), /reply failed/);
  await alone.run('token', 'revoke', '--user', name);
  await c.says('signin-error', 'revoked');
  assert.equal(await c.get('call').count(), 0);
});
