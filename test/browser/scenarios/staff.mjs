// A customer, a manager and a support desk, on a gateway whose public URL has a path.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { usable } from '../harness/access.mjs';
import { Console } from '../harness/console.mjs';
import { desk, token } from '../harness/control.mjs';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { becomes, scenario } from '../harness/scenario.mjs';

const published = { origin: async () => `${await desk.origin()}/ai/desk` };
const deliveryNote = { name: 'Delivery-9931.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF') };

/** Checks a page, and takes its picture for `make screenshots`. */
async function look({ page }, name, { picture = true } = {}) {
  await (process.env.BROWSER_LOOKS ? usableOnSmallPhones(page, `staff-${name}`) : usable(page));
  if (picture && process.env.PICTURES) await page.screenshot({ path: path.join(process.env.PICTURES, `console-${name}.png`) });
}

async function askForRefund(customer, text) {
  await customer.type(text);
  await customer.button('Send').click();
  await customer.get('call').filter({ hasText: text }).getByText('Waiting for an approver.').waitFor();
}

async function approveOnAPhone(page) {
  await page.setViewportSize({ width: 390, height: 844 });
  const maria = await Console.asUser(page, 'maria', 'shop', published);
  await maria.openInbox();
  const request = maria.get('request').first();
  assert.match(await request.innerText(), /^initech\/ida\s+Asked by assistant at .*\d:\d\d, \d+ (s|min) ago\s+Refund this order\?/);
  await becomes(() => maria.get('request').getByRole('row', { name: /^order/ }).getByRole('cell').allInnerTexts(), ['8842', '7310']);
  await request.getByLabel('Note').fill('Sorry about the kettle.');
  await look(maria, 'inbox');
  await request.getByRole('button', { name: 'approve' }).click();
  await request.getByText('Approved by you.').waitFor();
  await page.close();
}

/** Checks the first call of a chat or a transcript. */
async function readsWell(c) {
  await c.says('output', 'Your refund is on its way.');
  const bubbles = () => c.get('call').first().locator('.bubble').evaluateAll((all) => all.map((b) => `${getComputedStyle(b).alignSelf} ${b.querySelectorAll('time').length}`));
  await becomes(bubbles, ['flex-end 1', ...Array(4).fill('flex-start 1')]); // the side of each message, and whether it has a time
  await c.says('input', /Reply from maria.*Sorry about/);
}

async function findTheChat(vera) {
  await vera.page.getByLabel('Words').fill('7310');
  await vera.refreshUntil('calls', /refund.*7310/);
  await vera.page.getByLabel('Words').fill('muller');
  await vera.get('calls').locator('mark', { hasText: /^Müller$/ }).waitFor();
  assert.equal(await vera.rows('calls').count(), 1, 'two calls of one chat match');
  await vera.page.getByLabel('Words').fill('muller 8842');
  await vera.refreshUntil('calls', '8842');
  await look(vera, 'search');
  await vera.rows('calls').getByRole('link').click();
  await readsWell(vera);
  await look(vera, 'transcript');
  await vera.page.getByRole('link', { name: 'Open the call' }).first().click();
  await vera.says('timeline', 'step model request 1');
  assert.deepEqual(await vera.page.getByRole('main').getByRole('alert').allInnerTexts(), []);
}

async function seeNothingElse(vera) {
  assert.deepEqual(await vera.page.getByRole('navigation', { name: 'Views' }).getByRole('link').allInnerTexts(), ['Calls', 'Usage']);
  const source = await readFile(new URL('../../../web/console/src/sections.ts', import.meta.url), 'utf8');
  const sections = [...source.matchAll(/\{ name: "([^"]+)"/g)].map(([, name]) => name).filter((name) => !['calls', 'usage'].includes(name));
  assert.ok(sections.includes('keys'));
  for (const route of sections.flatMap((name) => [name, `${name}/1`])) {
    await vera.open('calls');
    await vera.view('calls');
    await vera.open(route);
    await vera.get(/^(chat|inbox)/.test(route) ? 'need-user' : 'view-unknown').waitFor();
  }
}

scenario('staff: a manager approves a refund on a phone, and support finds the chat and its usage', { gateways: [desk] }, async ({ context, page, watch }) => {
  context.on('request', (r) => new URL(r.url()).pathname.startsWith('/ai/desk/') || watch.problem(`outside the public path: ${r.url()}`));
  await desk.enter('ag::shop::assistant::1', 'refund');
  const ida = await Console.asUser(page, 'initech/ida', 'shop', published);
  await ida.agent('assistant').click();
  await ida.attach(deliveryNote);
  await askForRefund(ida, 'This is Ida Müller. My kettle leaks.');
  await askForRefund(ida, 'The teapot for Mr Müller is cracked too.');
  await approveOnAPhone(await context.newPage());
  await readsWell(ida);
  assert.doesNotMatch(await page.locator('body').textContent(), /::|Messages|[{}"]/);
  assert.equal(await page.getByLabel('To', { exact: true }).count(), 0);
  assert.deepEqual(await ida.download(deliveryNote.name), deliveryNote.buffer);
  await ida.get('tool').first().locator('summary').click();
  await look(ida, 'customer', { picture: false });

  const vera = await new Console(await context.newPage(), published).open('calls');
  await vera.signIn(await token({ kind: 'viewer', sub: 'vera', workspaces: ['shop', 'other'] }));
  await findTheChat(vera);
  await vera.go('Usage');
  await vera.get('usage').waitFor();
  await look(vera, 'usage', { picture: false });
  await vera.page.getByLabel('Group by').selectOption('user');
  await vera.says('usage', 'initech/ida');
  assert.deepEqual((await vera.rows('usage').getByRole('cell').allInnerTexts()).slice(0, 4), ['initech/ida', '2', '2,400', '70']);
  await seeNothingElse(vera);
});
