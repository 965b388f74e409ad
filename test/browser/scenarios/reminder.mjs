// A reminder appears in a customer's open windows. test/packages/reminder_test.go runs one of these scenarios.

import assert from 'node:assert/strict';
import path from 'node:path';
import { ask } from '../harness/control.mjs';
import { sendIn } from '../harness/reactchat.mjs';
import { becomes, eventually, scenario } from '../harness/scenario.mjs';

const { APP: app, GATEWAY_URL: gateway, PAGE: subject, BROWSER_LOOKS: looks } = process.env;
const options = { gateways: [app, gateway].map((url) => ({ origin: () => url })), context: { viewport: { width: 900, height: 720 }, timezoneId: 'Asia/Tokyo' } };

/** Sends a message on the manual's page, whose Send is always enabled. */
async function say(page, text) {
  await page.getByLabel('Message').fill(text);
  await page.getByRole('button', { name: 'Send' }).click();
}

async function template({ context, page }) {
  await page.goto(app);
  await page.getByRole('button', { name: 'Ann' }).click();
  await page.getByText('How can we help?').waitFor();
  const other = await context.newPage();
  await other.goto(app);
  await other.getByText('How can we help?').waitFor();
  const windows = [page, other];
  for (const window of windows) await window.evaluate(() => Object.assign(globalThis, { neverReloaded: true }));

  await sendIn(page, 'Remind me in 30 seconds to call the bank');
  await page.getByText('The reminder is set for').waitFor();
  await eventually('the assistant scales to zero', async () => !(await ask('run', { args: ['sessions', 'list'] })).includes('ta::app::assistant'));
  for (const index of [0, 1]) await ask('stop-gateway', { index });
  assert.equal(await page.getByText('Time to call the bank').count(), 0, 'the reminder has come before the restart');
  for (const index of [0, 1]) await ask('start-gateway', { index });

  for (const window of windows) await window.getByText('Time to call the bank').waitFor();
  await other.getByRole('button', { name: 'Stop' }).waitFor({ state: 'detached' });
  await sendIn(other, 'What did you remind me of?');
  for (const window of windows) {
    await window.getByText('I reminded you to call the bank.').waitFor();
    const authors = () => window.getByRole('article').evaluateAll((all) => all.map((article) => article.className));
    await becomes(authors, ['user', 'assistant', 'assistant', 'user', 'assistant']);
    assert.doesNotMatch(await window.getByRole('log').innerText(), /did not write it/);
    assert.equal(await window.getByRole('alert').textContent(), '');
    assert.ok(await window.evaluate(() => globalThis.neverReloaded));
  }
  if (looks) await page.screenshot({ path: path.join(looks, 'assistant.png') });
}

async function manual({ page }) {
  await page.goto(app);
  await say(page, 'Hello.');
  await page.getByText('in Asia/Tokyo').waitFor();
  const regenerate = page.getByRole('button', { name: 'Regenerate' });
  await regenerate.click();
  await regenerate.waitFor();
  await say(page, 'Remind me soon');
  await page.getByText('reminder: Your tea is ready.').waitFor();
  assert.equal(await page.getByText('in Asia/Tokyo').count(), 1);
  await regenerate.waitFor({ state: 'detached' });
}

scenario(`a reminder appears in the page of the ${subject}`, options, { template, manual }[subject]);
