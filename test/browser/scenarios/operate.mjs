// An operator finds out what happened to messages and tasks, and acts on it. Every text that a client
// chooses contains markup, which the console must show as text.

import assert from 'node:assert/strict';
import { usable } from '../harness/access.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { createTask, operated, received, report, say } from '../harness/control.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { becomes, eventually, long, scenario } from '../harness/scenario.mjs';

const options = { gateways: [operated] };
const markup = '<img src=x onerror=alert(1)>';

// This scenario comes first, because it needs a gateway without dead letters.
scenario('operator: the overview has true totals, and leads to the largest backlog', options, async ({ page, name }) => {
  const c = await Console.asOperator(page, 'live', operated);
  await c.says('health', 'Healthy');
  const sender = await operated.enter(`ag::${name}::sender::1`);
  // The largest backlog is the last by name, and its name has characters that a URL treats specially.
  const largest = `ag::${name}::z/<b?a=%41&c+d::1`;
  await Promise.all(Array.from({ length: 110 }, (_, i) => say(sender, `ag::${name}::idle::${i}`, 'wait')));
  await say(sender, largest, markup, { times: 1000 });
  await c.says('tile-waiting', /1,110\s*111 addresses/);
  await becomes(() => c.get('health').getAttribute('data-tone'), 'amber');
  const first = c.rows('backlogs').first().filter({ hasText: largest }).filter({ hasText: '1,000' });
  const box = await first.boundingBox();
  assert.ok(box.y + box.height <= page.viewportSize().height, 'the largest backlog is on the first screen');
  await usable(page);

  await page.getByRole('link', { name: '5 of 111' }).click();
  const seen = new Set();
  for (const [i, extent] of ['1–50 of 111', '51–100 of 111', '101–111 of 111'].entries()) {
    if (i > 0) await page.getByRole('button', { name: 'Next' }).click();
    await page.locator('.list[aria-busy=false]').filter({ hasText: extent }).waitFor();
    for (const id of await c.rows('backlogs').evaluateAll((rows) => rows.map((row) => row.dataset.id))) seen.add(id);
  }
  assert.equal(seen.size, 111);
  assert.ok(await page.getByRole('button', { name: 'Next' }).isDisabled());
  await page.getByRole('button', { name: 'Previous' }).click();
  await c.says('pager', '51–100 of 111');
  await page.reload();
  await c.says('pager', '51–100 of 111');
  await page.getByLabel('Prefix').fill(`ag::${name}::z`);
  await c.says('pager', '1–1 of 1');

  await c.row('backlogs', largest).getByRole('cell').last().click();
  await c.says('summary', /Pending\s*1,000/);
  await c.says('pager', '1–50 of 1,000');
  await usable(page);
  await c.rows('pending').nth(2).click();
  await c.view('pending');
  await page.reload();
  await c.says('message-detail', markup);
  await c.act('Skip up to here');
  await c.says('summary', /Pending\s*997/);

  await page.getByRole('button', { name: 'Purge backlog' }).click();
  await page.getByRole('dialog').waitFor();
  await page.keyboard.press('Enter'); // the focus is on the harmless button
  await c.dialogClosed();
  await page.getByRole('button', { name: 'Refresh' }).click();
  await c.says('pending', markup);
  await c.act('Purge backlog');
  await page.getByText('No message is pending.').waitFor();
  await c.go('Live');
  await c.says('health', 'Healthy');
});

scenario('operator: finds why a message was dead-lettered, and replays it', options, async ({ page, name }) => {
  const [sender, clerk] = [await operated.enter(`ag::${name}::sender::1`), await operated.enter(`ag::${name}::clerk::1`, 'fail')];
  const id = await say(sender, clerk, `order 7 ${markup}`, { metadata: { [markup]: markup } });
  const c = await Console.asOperator(page, 'live', operated);
  await c.get('health').getByRole('link', { name: '1 dead letter' }).waitFor();
  await becomes(() => c.get('health').getAttribute('data-tone'), 'red');
  await c.get('health').getByRole('link', { name: '1 dead letter' }).click();
  await c.rows('dead-letters').filter({ hasText: `cannot process order 7 ${markup}` }).click();
  await c.says('view-dead-letter', /Its consumer nacked the last attempt\.\s*Attempts\s*2/);
  assert.equal(await page.getByRole('figure', { name: 'Last error' }).textContent(), `cannot process order 7 ${markup}`);
  assert.equal(await page.getByRole('figure', { name: 'Payload' }).textContent(), `order 7 ${markup}`);
  await usable(page);
  const url = page.url();

  // The id in the sender's receipt leads to the same page.
  await c.go('Messages');
  await page.getByLabel('Message id').fill(id);
  await eventually('the status', async () => {
    await page.getByRole('button', { name: 'Look up' }).click();
    return (await c.get('place').getAttribute('data-state')) === 'given_up';
  });
  await usable(page);
  await page.getByRole('link', { name: 'Open the dead letter' }).click();
  await c.view('dead-letter');
  assert.equal(page.url(), url);

  await c.act('Replay');
  const [replayed] = await received(clerk, 1);
  assert.deepEqual([replayed.text, replayed.from, replayed.metadata['aether-replay-of']], [`order 7 ${markup}`, sender, id]);
  await c.get('outcome').getByRole('link', { name: replayed.id }).click();
  await c.says('place', clerk);
  await page.goBack();
  await c.says('outcome', 'This dead letter was replayed.');
  await page.getByRole('button', { name: 'Replay' }).waitFor({ state: 'detached' });
  await c.go('Live');
  await c.says('health', 'Healthy');
});

scenario('operator: filters, replays and purges many dead letters', { ...options, ...long, context: { colorScheme: 'dark' } }, async ({ page, name }) => {
  const [sender, clerk] = [await operated.enter(`ag::${name}::sender::1`), await operated.enter(`ag::${name}::clerk::1`, 'fail')];
  await say(sender, clerk, 'apples', { times: 3 });
  await say(sender, clerk, 'pears', { times: 52 });
  const c = await Console.asOperator(page, 'dead-letters', operated);
  await c.refreshUntil('pager', '1–50 of 55');
  await page.getByLabel('Error contains').fill('apples');
  await c.says('pager', '1–3 of 3');
  await usable(page);
  assert.equal(await page.getByRole('button', { name: 'Purge all' }).count(), 0, 'a filter would not limit the purge');
  await c.act('Replay this page');
  assert.match(await c.result(), /Replayed 3 of 3/);
  assert.deepEqual((await received(clerk, 3)).map((m) => m.text), ['apples', 'apples', 'apples']);
  await page.getByText('No dead letter matches.').waitFor();
  await c.go('Dead letters');
  await c.rows('dead-letters').first().click();
  await c.act('Purge');
  await c.says('outcome', 'deleted');
  await c.go('Dead letters');
  await c.act('Purge all');
  assert.match(await c.result(), /Deleted 51 dead letters/);
  await page.getByText('There are no dead letters.').waitFor();
});

scenario('operator: a task shows its attempts, its timeline and its output', options, async ({ page, name }) => {
  const agent = new Agent(await operated.enter(`ag::${name}::agent::1`, 'serve twice'));
  const caller = await Console.asUser(await page.context().newPage(), name, name, operated);
  await caller.ask(agent.address, 'count the kettles');
  const first = await agent.turn();
  await first.write('a wrong start');
  await first.fail(`out of paper ${markup}`);
  const second = await agent.turn();
  await second.write('seven ');

  await page.bringToFront();
  const c = await Console.asOperator(page, 'tasks', operated);
  await c.row('tasks', first.id).getByRole('link').click();
  await c.says('task-output', 'seven');
  await second.write(markup);
  await second.data('{"n":7}', { name: 'total', mediaType: 'application/json' });
  await second.complete();
  await c.row('attempts', '2').filter({ hasText: 'completed' }).waitFor();
  await becomes(() => c.get('task-output').locator('pre').allTextContents(), [`seven ${markup}`, '{"n":7}']);
  const steps = () => c.get('timeline').getByRole('listitem').evaluateAll((all) => all.map((step) => step.dataset.step));
  await becomes(steps, ['queued', 'running', 'output', 'failed', 'queued', 'running', 'output', 'completed']);
  await usable(page);
  await c.row('attempts', '1').filter({ hasText: `out of paper ${markup}` }).click();
  await c.says('view-task', 'Output of attempt 1');
  await page.reload();
  await c.says('task-output', 'a wrong start');

  const waiting = await createTask(agent.address, { pool: 'absent', type: 'sort', text: '', metadata: { ticket: markup } });
  await c.go('Live');
  await c.rows('queues').filter({ hasText: `tb::${name}::absent` }).click();
  await c.says('pager', '1–1 of 1');
  await c.row('tasks', waiting).getByRole('link').click();
  await c.says('view-task', `ticket${markup}`);
  await c.act('Cancel', { Reason: 'no longer needed' });
  await c.says('timeline', 'no longer needed');

  const own = await createTask(agent.address, { type: 'sum', text: '' });
  await c.open(`tasks/${own}`);
  await report(agent.address, own, { does: 'result', summary: markup });
  await c.says('view-task', JSON.stringify(markup));
});

scenario('operator: an event leads to the call of each trigger, or to the reason for none', options, async ({ page }) => {
  const c = await Console.asOperator(page, 'live', operated);
  const id = await say(await operated.enter('ag::triggered::shop::1'), 'event::triggered', markup);
  await c.open(`messages/${id}`);
  await eventually('the call', async () => {
    await page.getByRole('button', { name: 'Look up' }).click();
    return (await page.locator('[data-testid=place], .empty').innerText()).includes('Open the call');
  });
  await c.says('place', 'does not match the filter "paid"');
  await usable(page);
  await page.getByRole('link', { name: 'Open the call' }).click();
  await c.view('call');
  // Later scenarios count the queued calls of this gateway.
  await operated.run('calls', 'cancel', '--to', 'tb::triggered::clerk', '--yes');
});

scenario('operator: Live counts tasks, and one search lists those of a customer', options, async ({ page, name }) => {
  await Console.asUser(await page.context().newPage(), name, name, operated); // she becomes a member
  await page.bringToFront();
  const account = await operated.enter(`ag::${name}::account::1`);
  const [running, failed] = [await createTask(account, { type: 'import', viewer: name }), await createTask(account, { type: 'export', viewer: name })];
  const foreign = await createTask(account, { type: 'import' });
  for (const task of [running, failed]) await report(account, task, { does: 'claim' });
  await report(account, running, { completion: 0.4, summary: 'Imported 8 of 20 invoices' });
  await report(account, failed, { does: 'fail', summary: 'invoice 11 has no amount' });

  const c = await Console.asOperator(page, 'live', operated);
  await c.says('tile-tasks-running', /tasks\s*[1-9]/);
  await c.says('tile-tasks-failed', /tasks\s*[1-9]/);
  await usableEverywhere(page, 'live-tasks');
  await c.open('tasks');
  await c.row('tasks', foreign).waitFor();
  await page.getByLabel('User or identity').fill(name);
  await c.says('pager', '1–2 of 2');
  await c.row('tasks', running).filter({ hasText: 'Imported 8' }).waitFor();
  await c.row('tasks', failed).waitFor();
  await usableEverywhere(page, 'customer-tasks');
  for (const task of [running, foreign]) await operated.run('tasks', 'cancel', task);
});

scenario('operator: a URL that names nothing says so', options, async ({ page }) => {
  const c = await Console.asOperator(page, 'live', operated);
  for (const [route, text] of [
    ['nothing', 'Not found'], ['tasks/none', 'no such task'], ['dead-letters/x%', 'is not a position'], ['dead-letters/999999', 'no such dead letter'],
    ['keys/none', 'does not exist'], ['messages/none', 'No message with this id'], ['tasks?page=x&from=-1', 'token'], ['addresses/ag::none::a::1', 'has no backlog'],
  ]) {
    await c.open(route);
    await page.getByRole('main').filter({ hasText: text }).waitFor();
  }
});
