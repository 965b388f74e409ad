// Somebody who has just typed `make run`.

import assert from 'node:assert/strict';
import { demo } from '../harness/control.mjs';
import { Console } from '../harness/console.mjs';
import { scenario } from '../harness/scenario.mjs';

scenario('console: the link that the demo prints leads to a chat with its agent', { gateways: [demo] }, async ({ page }) => {
  await page.goto(await demo.startWithLink());
  const c = new Console(page, demo);
  await c.view('live');
  await c.go('Calls');
  await c.go('Chat');
  await c.chatSays(/^connected/);
  const greeter = 'ag::demo::greeter::1';
  await c.ask(greeter, 'Please ask me something');
  await c.get('question').waitFor();
  await c.type('Alice');
  await c.button('Reply').click();
  await c.get('output').filter({ hasText: 'Nice to meet you, Alice!' }).waitFor();
  // It works when it is asked to, and reports its progress. With --demo-hold, only Stop ends this call.
  await c.ask(greeter, 'work');
  await c.get('output').getByRole('listitem').first().waitFor();
  await c.get('call').getByRole('progressbar').waitFor();
  await c.button('Stop').click();
  await page.locator('[data-testid=call][data-status=cancelled]').waitFor();
  // Plain messages work, too. The held call stayed below 25 %, and this job's last report stays on the page.
  await c.say(greeter, 'work');
  await c.stored();
  await c.bubble('in', 'Working on it.').waitFor();
  await page.waitForFunction(() => Number(document.querySelector('[data-testid=chat-progress] [role=progressbar]')?.ariaValueNow) >= 25);
  await c.go('Tasks');
  const task = c.get('task').first();
  await task.waitFor();
  assert.match(await task.textContent(), /greeter/);
  await demo.stop();
});
