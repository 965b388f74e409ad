// A support desk's visit to the shop of scenarios/shop.mjs.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { Console } from './console.mjs';
import { token } from './control.mjs';
import { usableEverywhere } from './looks.mjs';

/** A viewer finds the chat about order 903, reads it, and tries every other route of the console. */
export async function lookAsViewer(page) {
  const c = await new Console(page).open('calls');
  await c.signIn(await token({ kind: 'viewer', sub: 'vera', workspaces: ['demo'] }));
  await page.getByLabel('Words').fill('903');
  const match = c.rows('calls').filter({ hasText: 'Refund order 903' }).locator('a[href$="/transcript"]');
  await match.waitFor();
  await c.rows('calls').filter({ hasText: 'order 905' }).waitFor({ state: 'detached' });
  await usableEverywhere(page, 'support-search');
  await match.click();
  await c.says('output', 'Order 903 is refunded.');
  await c.says('input', /maria.*Sorry for the wait/);
  await c.says('call', /tokens: \d+ in/);
  await usableEverywhere(page, 'support-transcript');
  if (process.env.BROWSER_PICTURES) await page.screenshot({ path: path.join(process.env.BROWSER_PICTURES, 'console-transcript.png') });
  assert.doesNotMatch(await page.content(), /\.[0-9a-f]{40}/, 'the signature of a callback');

  await page.getByRole('link', { name: 'Open the call' }).first().click();
  await c.get('timeline').locator('[data-step=step]').first().waitFor();
  assert.deepEqual(await page.getByRole('main').getByRole('alert').allInnerTexts(), []);
  assert.deepEqual(await page.getByRole('navigation', { name: 'Views' }).getByRole('link').allInnerTexts(), ['Calls']);

  const source = await readFile(new URL('../../../web/console/src/sections.ts', import.meta.url), 'utf8');
  const sections = [...source.matchAll(/\{ name: "([^"]+)"/g)].map(([, name]) => name).filter((name) => name !== 'calls');
  assert.ok(sections.includes('keys'));
  for (const route of sections.flatMap((name) => [name, `${name}/1`])) {
    await c.go('Calls');
    await c.open(route);
    await c.get(route.startsWith('chat') ? 'need-user' : 'view-unknown').waitFor();
  }
}
