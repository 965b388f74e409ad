// The demo of `gateway new shop` on a real model that fails. sdk/python/tests/model/test_starter.py runs these scenarios.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { after } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { usableEverywhere } from '../harness/looks.mjs';
import { sendIn } from '../harness/reactchat.mjs';
import { eventually, patience, scenario } from '../harness/scenario.mjs';

const { SHOP: shop, GATEWAY_URL: gateway, REFUNDS: refundsFile } = process.env;
const options = { gateways: [shop, gateway].map((url) => ({ origin: () => url })) };

const button = (page, name) => page.getByRole('button', { name });
const refunds = () => readFileSync(refundsFile, 'utf8');

/** Asks the test to "kill" or "start" the model server, and waits until it has. */
async function model(action) {
  console.log(`\nmodel: ${action}`);
  await once(process.stdin, 'data');
}
after(() => process.stdin.destroy());

async function signIn(page, name) {
  await page.goto(shop);
  await button(page, name).click();
}

/** Waits for the end of the chat's only answer, and returns the model's text. */
async function answerOn(page) {
  await page.locator('.markdown, .failed').first().waitFor();
  await button(page, 'Stop').waitFor({ state: 'detached' });
  assert.equal(await page.getByRole('alert').textContent(), '');
  return page.locator('.markdown').last().innerText();
}

scenario('a refund that is approved while the model is down is paid once, and the customer reads the result', options, async ({ context, page: ann, watch }) => {
  await signIn(ann, 'Ann');
  await sendIn(ann, 'Refund order 8842');
  await ann.getByText('Waiting for Maria to decide.').waitFor();
  await model('kill');

  const maria = await context.browser().newPage();
  maria.setDefaultTimeout(patience);
  watch.follow(maria.context());
  await signIn(maria, 'Maria');
  await button(maria, 'Approve').click();
  await eventually('the refund', refunds);
  await setTimeout(60_000);
  assert.match(await ann.getByRole('log').innerText(), /Refund: approved/);
  await usableEverywhere(ann, 'outage-waiting');
  await model('start');

  assert.match(await answerOn(ann), /8842/);
  await usableEverywhere(ann, 'outage-answered');
  await ann.reload();
  assert.match(await answerOn(ann), /8842/);
  await maria.getByText('No request is waiting').waitFor();
  assert.equal(refunds(), '8842\n');
  await maria.close();
});

scenario('a chat outlasts a restart of the model', options, async ({ page }) => {
  await signIn(page, 'Ben');
  await model('kill');
  await sendIn(page, 'Hello');
  await setTimeout(10_000);
  await model('start');
  assert.ok(await answerOn(page));
});

scenario('the page offers a new chat when the context is full', options, async ({ page }) => {
  await signIn(page, 'Gus');
  await page.getByRole('link', { name: 'Chat' }).click();
  await sendIn(page, 'word '.repeat(1500));
  await page.getByText('This answer failed.').waitFor();
  await button(page, 'Begin a new chat').waitFor();
  assert.equal(await button(page, 'Retry').count(), 0);
  await usableEverywhere(page, 'outage-refused');
  await button(page, 'Begin a new chat').click();
  await page.getByText('How can we help?').waitFor();
  await sendIn(page, 'Hello');
  assert.ok(await answerOn(page));
});
