// An operator acts only on what she has seen, and her views claim only what is true. seen_test.go prepares the gateway.

import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pressEnterOn, usable } from '../harness/access.mjs';
import { Console } from '../harness/console.mjs';
import { createTask, leave, operated, report, say, token } from '../harness/control.mjs';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { becomes, eventually, scenario } from '../harness/scenario.mjs';

const options = { gateways: [operated], context: { viewport: { width: 320, height: 800 } } };
const { FLAKY_CALL: flakyCall, OVERTAKEN_CALL: overtakenCall } = process.env;

const rowsOf = async (...args) => JSON.parse(await operated.run(...args, '-o', 'json'));
const countOf = async (...args) => (await rowsOf(...args)).length;
const taskOf = async (id) => (await rowsOf('tasks', 'show', id))[0];
const look = (page, name) => (process.env.BROWSER_LOOKS ? usableOnSmallPhones(page, `seen-${name}`) : usable(page));

async function operatorAt(page, route) {
  const c = await new Console(page, operated).open(route);
  await c.signIn(await token({ kind: 'operator', workspaces: '*' }));
  return c;
}

/** Opens an action's dialog with the keyboard. */
async function openDialog(page, name) {
  await pressEnterOn(page.getByRole('main').getByRole('button', { name, exact: true }));
  await page.getByRole('dialog').waitFor();
}

/** Confirms the open dialog, expects a refusal, and leaves the dialog. */
async function refused(c, why) {
  await c.get('confirm').press('Enter');
  await c.page.getByRole('dialog').getByRole('alert').filter({ hasText: why }).waitFor();
  await look(c.page, 'refusal');
  await c.page.keyboard.press('Escape');
  await c.dialogClosed();
}

scenario('seen: Retry does not run a task or a call that a colleague has completed', options, async ({ page, name }) => {
  const account = await operated.enter(`ag::${name}::account::1`);
  const task = await createTask(account, { type: 'import' });
  for (const does of ['claim', 'fail']) await report(account, task, { does });
  const c = await operatorAt(page, `tasks/${task}`);
  await openDialog(page, 'Retry');
  await operated.run('tasks', 'retry', task);
  for (const does of ['claim', 'complete']) await report(account, task, { does });
  await refused(c, 'attempt 2 is completed');
  await page.getByRole('heading', { name: /completed/ }).waitFor();

  await c.open(`calls/${flakyCall}`);
  await c.view('call');
  await openDialog(page, 'Retry');
  await operated.run('calls', 'retry', flakyCall, '--include-non-resumable');
  await eventually('the call', async () => (await taskOf(flakyCall)).status === 'completed');
  await refused(c, 'attempt 2 is completed');
  assert.deepEqual([(await taskOf(task)).attempt, (await taskOf(flakyCall)).attempt], [2, 2]);
});

scenario('seen: a retry that would lose its state needs consent', options, async ({ page }) => {
  const c = await operatorAt(page, `calls/${overtakenCall}`);
  await openDialog(page, 'Retry');
  await c.get('confirm').press('Enter');
  await page.getByRole('alert').filter({ hasText: 'could lose its writes' }).waitFor();
  await look(page, 'consent');
  await page.keyboard.press('Enter');
  assert.equal((await taskOf(overtakenCall)).attempt, 1);
  await page.getByLabel('Retry it all the same').press('Space');
  await c.get('confirm').press('Enter');
  await c.dialogClosed();
  assert.equal((await taskOf(overtakenCall)).attempt, 2);
});

scenario('seen: a purge spares the messages that arrive meanwhile', options, async ({ page, name }) => {
  const [sender, absent] = [await operated.enter(`ag::${name}::sender::1`), `ag::${name}::absent::1`];
  await say(sender, absent, 'shown', { times: 5 });
  const c = await operatorAt(page, `addresses/${absent}`);
  await c.says('summary', /Pending\s*5/);
  await openDialog(page, 'Purge backlog');
  await say(sender, absent, 'later', { times: 3 });
  await becomes(() => countOf('backlog', 'peek', absent), 8);
  await look(page, 'purge');
  await c.get('confirm').press('Enter');
  await c.dialogClosed();
  await becomes(() => countOf('backlog', 'peek', absent), 3);
  await c.says('pager', '1–3 of 3');
});

scenario('seen: the dead letters of an address are only its own, and Purge all spares later ones', options, async ({ page }) => {
  const sender = await operated.enter('ag::shop::sender::1');
  const deadLetter = async (specifier, total) => {
    await say(sender, `ag::shop::parser::${specifier}`, 'letter');
    await becomes(() => countOf('dead-letters', 'list'), total);
  };
  await deadLetter('1', 1);
  await deadLetter('10', 2);
  const c = await operatorAt(page, 'addresses/ag::shop::parser::1');
  await c.get('summary').getByRole('link', { name: 'Dead letters' }).click();
  await c.view('dead-letters'); // the address's page has a pager too, until its consumer's position is stored
  await c.says('pager', '1–1 of 1');
  assert.equal(await c.rows('dead-letters').count(), 1);
  await look(page, 'dead-letters');

  await c.open('dead-letters?error=NO%20zip');
  await c.says('pager', '1–2 of 2');
  await c.open('dead-letters');
  await openDialog(page, 'Purge all');
  await deadLetter('1', 3);
  await c.get('confirm').press('Enter');
  assert.match(await c.result(), /Deleted 2 dead letters/);
});

scenario('seen: Kick, Exclude and Delete pool leave a subject that has changed', options, async ({ page, name }) => {
  const agent = await operated.enter(`ag::${name}::agent::1`);
  const c = await operatorAt(page, `sessions/${agent}`);
  await openDialog(page, 'Kick');
  await leave(agent);
  await operated.enter(agent);
  await refused(c, 'This session has ended');
  await becomes(() => operated.sessions(agent), [agent]);

  await operated.run('workspace', 'members', name, '--add', 'bob');
  await c.open(`workspaces/${name}`);
  await openDialog(page, 'Clear override');
  await operated.run('workspace', 'members', name, '--remove', 'bob');
  await refused(c, 'excluded by an operator');

  const pool = `tb::${name}::packer`;
  await operated.enter(pool, 'work');
  await leave(pool);
  await becomes(() => operated.sessions(`ta::${name}::packer`), []);
  await say(agent, pool, 'shown');
  await c.open(`addresses/${pool}`);
  await c.says('summary', /Pending\s*1/);
  await openDialog(page, 'Delete pool');
  await say(agent, pool, 'later');
  await becomes(async () => Number((await rowsOf('pools', 'list')).find((p) => p.address === pool).backlog), 2);
  await refused(c, 'The pool has 2 pending jobs');
});

scenario('seen: support finds a replaced call, and the transcript names its files', options, async ({ page }) => {
  const vera = await new Console(page, operated).open('calls?search=1Z999AA1');
  await vera.signIn(await token({ kind: 'viewer', sub: 'vera', workspaces: ['shop'] }));
  await vera.refreshUntil('calls', /1Z-999-AA1.*replaced/);
  await look(page, 'search');
  await vera.rows('calls').getByRole('link').press('Enter');
  await vera.says('call', /replaced.*Refund parcel.*Receipt-77\.pdf/);
  assert.doesNotMatch(await vera.get('call').nth(1).textContent(), /replaced|Details/);
  await look(page, 'transcript');

  const c = await operatorAt(await page.context().newPage(), new URL(page.url()).hash.slice(2));
  await c.get('files').first().waitFor();
  await look(c.page, 'transcript-operator');
  const [download] = await Promise.all([c.page.waitForEvent('download'), c.get('files').getByRole('button').first().press('Enter')]);
  assert.equal(download.suggestedFilename(), 'Receipt-77.pdf');
});

scenario('seen: an explanation and a state are fresh, and an overdue timer is marked', options, async ({ page, name }) => {
  const [sender, vault] = [`ag::${name}::sender::1`, `ag::${name}::vault::1`];
  const c = await operatorAt(page, `rules?identity=${sender}&address=${vault}`);
  await c.says('decision', /Decision\s*allowed/);
  await c.act('Add rule', { Principal: sender, Address: vault });
  await c.result();
  await c.says('decision', /Decision\s*denied/);
  await look(page, 'rules');

  const account = 'ag::shop::account::ann';
  await c.open(`addresses/${account}`);
  await c.row('timers', 'late').getByText('overdue').waitFor();
  assert.doesNotMatch(await c.row('timers', 'next').textContent(), /overdue/);
  const folder = await mkdtemp(path.join(tmpdir(), 'state-'));
  await writeFile(path.join(folder, 'state.json'), '{"balance":7}');
  await operated.run('agents', 'state', account, '--replace', path.join(folder, 'state.json')).finally(() => rm(folder, { recursive: true }));
  await page.getByRole('button', { name: 'Refresh' }).press('Enter');
  await c.says('view-address', '"balance": 7');
  await c.get('timers').scrollIntoViewIfNeeded();
  await look(page, 'state');
});

scenario('seen: the tail marks a reconnect', options, async ({ page, name }) => {
  const sender = await operated.enter(`ag::${name}::sender::1`);
  const c = await operatorAt(page, `tail?target=${name}`);
  await c.says('tail-state', 'watching s');
  await say(sender, `ga::${name}`, 'before');
  await c.says('message', 'before');
  await operated.network('break');
  await operated.network('none');
  await c.get('gap').waitFor();
  await say(sender, `ga::${name}`, 'after');
  await c.says('view-tail', /after.*may be missing.*before/);
  await look(page, 'tail');
});

scenario('seen: Live counts what it omits, and a pool without workers explains its tasks', options, async ({ page }) => {
  const c = await operatorAt(page, 'live');
  await c.says('omitted', '2 more with retries');
  await look(page, 'live');
  const task = await createTask(await operated.enter('ag::shop::desk::1'), { pool: 'exproter', type: 'export', viewer: 'ann' });
  await c.open('addresses/tb::shop::exproter');
  await c.says('summary', /Queued tasks and calls\s*1/);
  await c.says('view-address', 'no launcher serves it');
  await look(page, 'pool');
  await c.row('queued-tasks', task).getByRole('link').press('Enter');
  await c.says('view-task', /Viewer\s*ann/);
  await page.getByRole('link', { name: 'ann', exact: true }).press('Enter');
  await c.row('tasks', task).getByText('viewer: ann').waitFor();
  await look(page, 'tasks');
});

scenario('seen: a dialog marks its required fields, can be left while it waits, and acts once', options, async ({ page, name }) => {
  const c = await operatorAt(page, 'keys');
  await openDialog(page, 'Create key');
  const marked = () => page.locator('dialog .label').evaluateAll((all) => all.filter((e) => getComputedStyle(e, '::after').content.includes('required')).map((e) => e.textContent));
  await becomes(marked, ['Name', 'Workspaces', 'Implementation', 'Specifier']);
  await page.keyboard.type(name);
  await page.keyboard.press('Tab');
  await page.keyboard.type('viewer');
  await page.keyboard.press('Tab');
  await page.keyboard.type('shop');
  await becomes(marked, ['Name', 'Workspaces']);
  await look(page, 'key');

  const held = [];
  await page.route('**/CreateKey', (route) => held.push(route));
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Leave it running' }).waitFor();
  await look(page, 'waiting');
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  await eventually('the request', () => held.length > 0);
  await held[0].continue();
  assert.match(await c.result(), /Created the key/);
  assert.equal(held.length, 1);
  await c.says('keys', 'viewer');
});

scenario('seen: the second half of a double tap confirms nothing', options, async ({ page, name }) => {
  const agent = await operated.enter(`ag::${name}::agent::1`);
  await page.clock.install();
  const c = await operatorAt(page, `sessions/${agent}`);
  await openDialog(page, 'Kick');
  const box = await c.get('confirm').boundingBox();
  await page.keyboard.press('Escape');
  await c.dialogClosed();
  // The button moves to the place at which the dialog has its own, as it can lie in a list.
  await page.getByRole('button', { name: 'Kick' }).evaluate((e, at) => Object.assign(e.style, { position: 'fixed', zIndex: 9, left: `${at.x}px`, top: `${at.y}px` }), box);
  await page.clock.pauseAt(Date.now() + 3_600_000);
  const tap = () => page.mouse.click(box.x + 10, box.y + 10);
  const isUnderFinger = () => page.evaluate((at) => document.elementFromPoint(at.x + 10, at.y + 10).dataset.testid === 'confirm', box);
  await tap();
  await c.get('confirm').waitFor();
  await page.clock.runFor(250);
  assert.equal(await isUnderFinger(), false);
  await page.clock.resume();
  await eventually('the button', isUnderFinger);
  await tap();
  await page.getByText('This identity is not connected.').waitFor();
});
