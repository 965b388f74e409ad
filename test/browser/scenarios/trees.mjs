// An operator finds out why an answer is stuck.

import assert from 'node:assert/strict';
import { usable } from '../harness/access.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { alone, operated, operatorToken } from '../harness/control.mjs';
import { cause, withBrokenResearcher } from '../harness/launcher.mjs';
import { usableEverywhere } from '../harness/looks.mjs';
import { becomes, scenario } from '../harness/scenario.mjs';

const request = 'Plan a trip to <img src=x onerror=alert(1)>';
const wishes = { name: 'wishes.txt', mimeType: 'text/plain', buffer: Buffer.from('No museums.') };

scenario('operator: a name leads to the cause of a stuck answer', { gateways: [operated] }, async ({ context, page, name }) => {
  const planner = await operated.enter(`ag::${name}::planner::1`, 'plan');
  const echo = await operated.enter(`ag::${name}::echo::1`, 'repeat');
  await withBrokenResearcher(name, async () => {
    for (const [user, to, text] of [['alice', planner, request], ['bob', echo, 'Hello']]) {
      const chat = await Console.asUser(await context.newPage(), `${user}-${name}`, name, operated);
      await chat.to(to);
      await chat.attach(wishes);
      await chat.ask(to, text);
      await chat.page.locator('.markdown').first().waitFor();
      await chat.page.close();
    }
    const c = await new Console(page, operated).open('');
    await c.signIn(await operatorToken());
    await c.go('Calls'); // the first click
    await c.says('calls', `bob-${name}`);
    await c.says('calls', cause);
    await usableEverywhere(page, 'calls');

    await page.getByLabel('User').click(); // the second
    await page.keyboard.type(`alice-${name}`);
    await becomes(() => c.rows('calls').count(), 1);
    await page.getByRole('link', { name: request }).click(); // the third
    await c.says('cause', cause);

    await c.says('tree', 'waits for researcher');
    for (const text of [request, 'step outline', 'tool call weather', 'tool result weather', 'small: 120 tokens in, 30 out', 'sub-call researcher']) await c.says('timeline', text);
    await c.says('step-timing', /\d/);
    await usableEverywhere(page, 'call');
    assert.deepEqual(await c.download(wishes.name, 'timeline'), wishes.buffer);
    const url = page.url();
    const id = url.split('/').at(-1);

    await c.go('Live');
    await c.says('tile-calls-queued', /calls\s*1\s*oldest/);
    await c.says('tile-first-token', 'median');
    await usableEverywhere(page, 'live');
    await c.go('Agents');
    await c.row('replicas', `${name}::researcher`).filter({ hasText: cause }).waitFor();
    await c.row('replicas', `${name}::planner`).filter({ hasText: /online\s*1/ }).waitFor();
    await usableEverywhere(page, 'agents');

    await page.goto(url);
    await c.act('Cancel');
    await c.get('tree').locator('[data-status=cancelled]').nth(1).waitFor();
    await c.act('Retry');
    await c.says('timeline', 'attempt 2');
    await c.act('Cancel');
    await c.dialogClosed();
    const recordsOf = async (action) => JSON.parse(await operated.run('audit', 'list', '--kind', 'operator', '--output', 'json')).filter((r) => r.action === action && r.target === id);
    await becomes(async () => (await recordsOf('calls read file')).length, 1);
    await becomes(async () => (await recordsOf('task read')).map((r) => r.detail), [`alice-${name}`]);
  });
});

scenario('operator: a conversation leads to a traceback, and a pause shows', async ({ context, page, name }) => {
  const agent = await Agent.enter(name);
  const chat = await Console.asUser(await context.newPage(), name, name);
  await chat.ask(agent.address, request);
  const call = await agent.turn();
  await call.standard('usage', { model: 'small', input_tokens: 120, output_tokens: 30 });
  await call.fail('the provider is <b>down</b>');
  await chat.says('call-status', 'Failed');
  const [{ context_id: conversation }] = JSON.parse(await alone.run('calls', 'list', '--user', name, '--output', 'json'));

  const c = await Console.asOperator(page, 'calls');
  await page.getByLabel('Conversation').fill(conversation);
  await page.waitForURL(/context=/);
  await page.getByLabel('Created in').selectOption('range');
  await page.getByLabel('Until').fill('2001-01-01T00:00');
  await page.getByText('No call matches').waitFor();
  await page.getByLabel('Until').fill('2201-01-01T00:00');
  await c.says('calls', /120 in\s*30 out/);
  await page.getByRole('link', { name: request }).click();
  await c.says('failures', /followCues[\s\S]*<b>down<\/b>/);
  await usable(page);

  await alone.run('agents', 'pause', `tb::${name}::agent`, '--reason', 'no provider', '--no-tasks');
  await c.open(`agents?workspace=${name}`);
  await c.says('replicas', /paused\s*no provider · only calls wait, and tasks go on/);
  await alone.run('agents', 'pause', `tb::${name}::agent`, '--reason', 'no provider');
  await alone.run('agents', 'limit', `tb::${name}::agent`, '--per-caller', '1', '--tasks');
  await c.says('replicas', /calls and tasks wait · 1 per caller or customer · calls and tasks count/);
  await usableEverywhere(page, 'controls');
});
