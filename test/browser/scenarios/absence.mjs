// A customer of the shop stays away for longer than her token and than tasks.retention. test/packages/absence_test.go runs this scenario.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../harness/control.mjs';
import { sendIn } from '../harness/reactchat.mjs';
import { eventually, scenario } from '../harness/scenario.mjs';

const { APP: app, GATEWAY_URL: gateway } = process.env;
const retentionMs = 60_000;
const options = { gateways: [app, gateway].map((url) => ({ origin: () => url })) };

const run = (...args) => ask('run', { args });
const list = async (...args) => JSON.parse(await run(...args, '--output=json'));
const chatOf = (page) => page.getByRole('log');

/** Signs a person in on a new device, which shares nothing with the others. */
async function signIn({ context, watch }, name) {
  const device = await context.browser().newContext({ reducedMotion: 'reduce' });
  device.setDefaultTimeout(Number(process.env.PATIENCE));
  watch.follow(device);
  const page = await device.newPage();
  await page.goto(app);
  await page.getByRole('button', { name }).click();
  await page.getByRole('button', { name: 'Sign out' }).waitFor();
  return page;
}

/** Sends a message, and waits until each of the pages shows a text of the answer. */
async function say(pages, text, answer) {
  await sendIn(pages[0], text);
  for (const page of pages) await chatOf(page).getByText(answer).waitFor();
}

/** Waits until the chat has these texts in their order. */
async function shows(page, texts) {
  await eventually('the whole chat', async () => {
    const chat = await chatOf(page).innerText();
    let position = 0;
    for (const text of texts) {
      position = chat.indexOf(text, position);
      assert.notEqual(position, -1, `"${text}" is missing or too early in: ${chat}`);
    }
    return true;
  });
}

/** Returns when the gateways have deleted a task that has ended after all calls so far. */
async function outlastRetention() {
  const [id] = (await run('tasks', 'create', '--as', 'sv::clock::1', '--workspace', 'app', '--pool', 'clock', '--type', 'tick')).split(/\s/);
  await run('tasks', 'cancel', id);
  assert.equal((await list('tasks', 'list', '--type', 'tick')).length, 1);
  await sleep(retentionMs);
  await eventually('the task is deleted', async () => {
    await sleep(2000); // the gateways look for old tasks only once a minute
    return (await list('tasks', 'list', '--type', 'tick')).length === 0;
  });
}

scenario('a customer returns to her whole chat, her result and her reminder', options, async (scene) => {
  await eventually('the assistant runs', async () => (await run('sessions', 'list')).includes('ta::app::assistant'));
  const ben = await signIn(scene, 'Ben');
  await say([ben], 'Show my orders', 'Desk lamp');
  await ben.goto('about:blank');

  const maria = await signIn(scene, 'Maria');
  const laptop = await signIn(scene, 'Ann');
  const phone = await signIn(scene, 'Ann');
  await say([laptop, phone], 'Show my orders', 'Teapot');
  await say([phone, laptop], 'Remind me in 15 seconds to call the bank', 'The reminder is set for');
  await say([laptop, phone], 'Refund 8842', 'Waiting for Maria');
  for (const page of [laptop, phone]) await page.goto('about:blank');

  await eventually('her token expires', async () => (await run('workspace', 'members', 'app')).match(/^acme\/ann +no /m));
  await maria.getByRole('button', { name: 'Approve' }).click();
  await maria.getByText('No request is waiting for you.').waitFor();
  await maria.context().close();
  await eventually('the refund and the reminder end', async () => {
    return (await list('calls', 'list', '--user', 'acme/ann', '--roots', '--state', 'completed')).length === 4;
  });
  await outlastRetention();

  for (const page of [laptop, phone]) {
    await page.goto(app);
    await shows(page, ['Show my orders', 'Teapot', 'Remind me in 15 seconds', 'The reminder is set for', 'Refund 8842', 'Order 8842 is refunded.']);
    await shows(page, ['The reminder is set for', 'Time to call the bank.']);
    assert.doesNotMatch(await chatOf(page).innerText(), /Desk lamp|Waiting for Maria/);
  }
  await say([phone, laptop], 'What did you remind me of?', 'I reminded you to call the bank.');

  await ben.goto(app);
  await shows(ben, ['Show my orders', 'Desk lamp']);
  assert.doesNotMatch(await chatOf(ben).innerText(), /Teapot|bank/);
});
