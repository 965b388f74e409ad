// The console's chat with agents that serve calls.

import assert from 'node:assert/strict';
import { Agent } from '../harness/agent.mjs';
import { alone, received, report } from '../harness/control.mjs';
import { Console } from '../harness/console.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { becomes, eventually, matches, scenario } from '../harness/scenario.mjs';
import { numbered } from '../harness/visit.mjs';

/** Waits until live text is stored, because a cancellation would void it before. */
const stored = (call, text) => eventually('the stored output', async () => (await alone.run('tasks', 'show', call.id)).includes(text));

scenario('calls: an answer continues after a reload and a broken connection', async ({ page, name }) => {
  const agent = await Agent.enter(name);
  const c = await Console.asUser(page, name, name);
  await c.ask(agent.address, 'Count to five');
  const call = await agent.turn();
  assert.equal(call.text, 'Count to five');
  await call.write('one **two');
  await c.shows(call, 'running', ['Count to five', 'one **two']);
  await Promise.all([page.reload(), call.write('** three')]);
  await c.shows(call, 'running', ['Count to five', 'one two three']);
  await report(agent.address, call.id, { completion: 0.6, summary: 'at three' });
  await c.call(call).locator('[role=progressbar][aria-valuenow="60"]').waitFor();
  await alone.network('break');
  await call.write(' four');
  await c.shows(call, 'running', ['Count to five', 'one two three four']);
  await call.write(' five');
  await call.complete();
  await c.shows(call, 'completed', ['Count to five', 'one two three four five']);
  assert.equal(await c.get('call').count(), 1);
  await c.button('Stop').waitFor({ state: 'detached' });
});

scenario('calls: a second tab shows the running answer, and either tab stops it', async ({ context, page, name }) => {
  const agent = await Agent.enter(name);
  const first = await Console.asUser(page, name, name);
  await first.ask(agent.address, 'first');
  const early = await agent.turn();
  await early.write('before');
  const second = await Console.asUser(await context.newPage(), name, name);
  await second.shows(early, 'running', ['first', 'before']);
  await early.write(' and after');
  for (const tab of [first, second]) await tab.shows(early, 'running', ['first', 'before and after']);
  await stored(early, 'before and after');
  await second.button('Stop').click();
  await early.cancelled();
  for (const tab of [first, second]) {
    await tab.shows(early, 'cancelled', ['first', 'before and after']);
    assert.match(await tab.status(early), /^Stopped/);
  }

  // The second tab is already open when this call begins, and the first stops it by keyboard.
  await first.ask(agent.address, 'second');
  const late = await agent.turn();
  await late.write('partial');
  for (const tab of [first, second]) await tab.shows(late, 'running', ['second', 'partial']);
  await stored(late, 'partial');
  await page.keyboard.press('Escape');
  await late.cancelled();
  for (const tab of [first, second]) await tab.shows(late, 'cancelled', ['second', 'partial']);
});

scenario('calls: the history returns in another browser, in pages, and only to its user', async ({ context, page, name, watch }) => {
  const agent = `tb::${name}::pool`;
  await alone.enter(agent, 'repeat');
  const before = await Console.asUser(page, name, name);
  const requests = numbered(1, 23);
  await before.ask(agent, requests[0]);
  for (const text of requests.slice(1)) {
    await page.keyboard.insertText(text);
    await page.keyboard.press('Enter');
  }
  await page.locator('[data-testid=call][data-status=completed]').nth(22).waitFor();

  const elsewhere = await context.browser().newContext();
  watch.follow(elsewhere);
  try {
    const c = await Console.asUser(await elsewhere.newPage(), name, name);
    await c.get('output').nth(19).waitFor();
    await becomes(() => c.get('output').locator('.markdown').allTextContents(), requests.slice(3));
    await c.button('Show earlier calls').click();
    await c.get('output').nth(22).waitFor();
    await becomes(() => c.get('output').locator('.markdown').allTextContents(), requests);
    await c.button('Show earlier calls').waitFor({ state: 'detached' });

    // No tab of this browser announces the call.
    await before.ask(agent, 'm24');
    await c.get('output').nth(23).waitFor();
    await becomes(() => c.get('output').locator('.markdown').allTextContents(), numbered(1, 24));
  } finally {
    await elsewhere.close();
  }

  await before.get('signout').click();
  const other = await Console.asUser(page, `${name}-other`, name);
  await other.to(agent);
  await page.getByText('No calls yet.').waitFor();
});

scenario('calls: a question is answered from another tab, and a new conversation has no history', async ({ context, page, name }) => {
  const agent = await Agent.enter(name);
  const first = await Console.asUser(page, name, name);
  await first.ask(agent.address, 'What do I owe?');
  const call = await agent.turn();
  await call.write('Let me look.');
  await call.ask('Which account?');
  const asked = ['What do I owe?', 'Let me look.', 'Which account?'];
  await first.shows(call, 'waiting_input', asked);
  const second = await Console.asUser(await context.newPage(), name, name);
  await second.shows(call, 'waiting_input', asked);
  await second.type('Savings');
  await second.button('Reply').click();
  const resumed = await agent.turn();
  assert.deepEqual([resumed.id, resumed.text, resumed.history], [call.id, 'Savings', 3]);
  await resumed.write('Nothing.');
  await resumed.complete();
  for (const tab of [first, second]) await tab.shows(call, 'completed', [...asked, 'Savings', 'Nothing.']);
  await first.button('Regenerate').click();
  await page.getByRole('dialog').getByText('may have acted on a reply').waitFor();
  await page.keyboard.press('Escape');
  await first.dialogClosed();

  await first.button('New conversation').click();
  await first.ask(agent.address, 'Who am I?');
  const fresh = await agent.turn();
  assert.equal(fresh.history, 0);
  await first.shows(fresh, 'running', ['Who am I?']);
  assert.equal(await first.get('call').count(), 1);
  await first.turnTo('What do I owe?');
  await first.shows(call, 'completed', [...asked, 'Savings', 'Nothing.']);
});

scenario('calls: a reply that was typed for one question does not answer the next', async ({ context, page, name }) => {
  const agent = await Agent.enter(name, 'serve twice');
  const first = await Console.asUser(page, name, name);
  await first.ask(agent.address, 'Clean up');
  const call = await agent.turn();
  await call.write('A plan.');
  await call.ask('Read the logs?');
  const shown = ['Clean up', 'A plan.', 'Read the logs?'];
  const second = await Console.asUser(await context.newPage(), name, name);
  for (const tab of [first, second]) {
    await tab.shows(call, 'waiting_input', shown);
    await tab.type('yes');
  }
  await first.button('Reply').click();
  await (await agent.turn()).fail('the model is overloaded');
  await (await agent.turn()).ask('Drop the database?');
  await second.shows(call, 'waiting_input', [...shown, 'yes', 'Drop the database?']);
  await second.button('Reply').click();
  await second.page.getByText('the agent now asks another question').waitFor();
  await second.type('no');
  await second.button('Reply').click();
  assert.equal((await agent.turn()).text, 'no');
});

scenario('calls: a question has its data and buttons for its choices, and a sleeping call is working', async ({ context, page, name }) => {
  const [agent, markup] = [`tb::${name}::pool`, '<img src=x> **yes**'];
  await alone.enter(agent, 'approve');
  const c = await Console.asUser(page, name, name);
  await c.ask(agent, markup);
  const call = { id: await c.get('call').getAttribute('data-id') };
  const asked = [markup, 'A plan.', 'Send it?'];
  await c.shows(call, 'waiting_input', asked);
  assert.deepEqual(await c.get('question').locator('th, td').allTextContents(), ['subject', markup]);
  await c.button(markup).click();
  await c.call(call).and(page.locator('[data-status=hibernated][aria-busy=true]')).waitFor();
  assert.deepEqual([await c.status(call), await c.button('no').count(), await c.call(call).locator('img').count()], ['Working…', 0, 0]);

  const operator = await Console.asOperator(await context.newPage(), 'tasks');
  await operator.open(`tasks/${call.id}`);
  await operator.says('task-question', `Choices: ${markup}no`);
  await operator.says('timeline', `from ${name}`);
  await becomes(() => operator.get('task-output').locator('pre').allTextContents(), ['A plan.', markup]);
});

scenario('calls: the chat and the task view say why a call is queued', async ({ context, page, name }) => {
  const c = await Console.asUser(page, name, name);
  await c.ask(`tb::${name}::absent`, 'Are you there?');
  await c.says('call-status', 'Waiting for the agent: ');
  const call = { id: await c.get('call').getAttribute('data-id') };
  const [, reason] = /agent: (.+?)An agent that/.exec(await c.status(call));
  const operator = await Console.asOperator(await context.newPage(), 'tasks');
  await operator.open(`tasks/${call.id}`);
  await operator.page.getByRole('main').getByText(reason).waitFor();
});

scenario('calls: an offline agent, a new attempt, a failure and a denial are shown', async ({ page, name }) => {
  const c = await Console.asUser(page, name, name);
  await c.ask(`ag::${name}::agent::1`, 'Are you there?');
  await c.get('call-status').filter({ hasText: 'Waiting for the agent' }).waitFor();
  const agent = await Agent.enter(name, 'serve twice');
  const call = await agent.turn();
  await call.write('a wrong start');
  await c.shows(call, 'running', ['Are you there?', 'a wrong start']);
  await call.fail('the model is overloaded');
  const again = await agent.turn();
  await again.write('a better start');
  await c.shows(call, 'running', ['Are you there?', 'a better start']);
  await matches(() => c.status(call), /attempt 2/);
  await again.fail('the model is still overloaded');
  for (const reload of [false, true]) {
    if (reload) await page.reload();
    await c.shows(call, 'failed', ['Are you there?', 'a better start']);
    assert.equal(await c.status(call), 'Failed: the model is still overloaded');
  }

  await c.ask(`ag::${name}-elsewhere::agent::1`, 'psst');
  await c.get('call-error').filter({ hasText: 'ERR_PERMISSION_DENIED' }).waitFor();
  await becomes(() => c.box.inputValue(), 'psst');
});

scenario('calls: a call to an agent that handles only messages becomes a message', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::echo::1`, 'echo');
  const c = await Console.asUser(page, name, name);
  await c.ask(agent, 'Are you there?');
  await c.button('Use a message instead').evaluate((button) => [button.click(), button.click()]);
  await c.bubble('in', 'Are you there?').waitFor();
  assert.equal(await c.bubble('out', 'Are you there?').count(), 1);
  assert.equal((await received(agent, 1)).length, 1);
  await c.button('Calls').click();
  await page.locator('[data-testid=call][data-status=cancelled]').waitFor();
});

scenario('calls: a user copies code, regenerates an answer and edits a request', { context: { permissions: ['clipboard-read', 'clipboard-write'] } }, async ({ context, page, name }) => {
  const agent = await Agent.enter(name);
  const c = await Console.asUser(page, name, name);
  const answer = async (request, history, text) => {
    const call = await agent.turn();
    assert.deepEqual([call.text, call.history], [request, history]);
    await call.write(text);
    await call.complete();
    await c.call(call).getByRole('button', { name: 'Regenerate' }).waitFor();
  };
  const code = 'def greet(name: str) -> str:\n    return f"Hello, {name}"  # politely';
  const notes = { name: 'notes.txt', mimeType: 'text/plain', buffer: Buffer.from('Be polite.') };
  await c.to(agent.address);
  await c.attach(notes);
  await c.ask(agent.address, 'Write a greeting');
  await answer('Write a greeting', 0, `See https://example.com/greetings.\n\n\`\`\`python\n${code}\n\`\`\``);
  await c.button('Copy the code').click();
  await c.button('Copied the code').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), code);
  await c.ask(agent.address, 'Why?');
  await answer('Why?', 2, 'Because.');
  await c.button('Regenerate').click();
  await answer('Why?', 2, 'It is polite.');

  await page.reload();
  await c.button('Edit').first().click();
  await page.getByLabel('Edited request').fill('Write a farewell');
  await usableEverywhere(page, 'edit');
  const other = await Console.asUser(await context.newPage(), name, name);
  await other.says('output', 'It is polite.');
  await c.button('Send again').click();
  await answer('Write a farewell', 0, 'Goodbye.');
  await other.says('output', 'Goodbye.');
  for (const tab of [c, other]) await becomes(() => tab.outline(), ['Write a farewell', notes.name, 'Goodbye.']);
  assert.deepEqual(await c.download(notes.name), notes.buffer);
});
