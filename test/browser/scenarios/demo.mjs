// Somebody who has just typed `make run`.

import assert from 'node:assert/strict';
import { demo } from '../harness/control.mjs';
import { Console } from '../harness/console.mjs';
import { scenario } from '../harness/scenario.mjs';

scenario('console: the link that the demo prints leads to a chat with its agent', { gateways: [demo] }, async ({ page }) => {
  await page.goto(await demo.startWithLink());
  const c = new Console(page, demo);
  await c.view('live');
  await c.go('Chat');
  await c.chatSays(/^connected/);
  await c.say('ag::demo::greeter::1', 'Hello, is anybody there?');
  await c.stored();
  await page.locator('[data-testid=bubble][data-dir=in]').first().waitFor();
  // It works when it is asked to, and tells how far it is.
  await c.say('ag::demo::greeter::1', 'work');
  const bar = c.get('chat-progress').getByRole('progressbar');
  await bar.waitFor();
  await page.waitForFunction(() => Number(document.querySelector('[data-testid=chat-progress] [role=progressbar]')?.ariaValueNow) >= 50);
  await c.go('Tasks');
  const task = c.get('task').first();
  await task.waitFor();
  assert.match(await task.textContent(), /greeter/);
  await demo.stop();
});
