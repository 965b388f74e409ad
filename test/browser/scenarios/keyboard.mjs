// The console for people who use a keyboard.

import assert from 'node:assert/strict';
import { alone, operatorToken, say, userToken } from '../harness/control.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { scenario } from '../harness/scenario.mjs';
import { focused, hasFocus } from '../harness/access.mjs';

/** Walks by Tab until it has seen what it looks for; everything on the way must be visible. */
async function tabTo(page, wanted) {
  const seen = [];
  for (let i = 0; i < 60; i++) {
    await page.keyboard.press('Tab');
    const f = await page.evaluate(focused);
    if (!f) continue;
    seen.push(f.name);
    assert.ok(f.visible, `focus on ${f.name} is not visible`);
    if (wanted.test(f.name)) return seen;
  }
  throw new Error(`Tab does not reach ${wanted}; it goes over ${seen.join(', ')}`);
}

scenario('console: by the keyboard alone', async ({ page, name }) => {
  const agent = await alone.enter(`ag::${name}::echo::1`, 'echo');
  const mute = await alone.enter(`ag::${name}::mute::1`);
  const c = await new Console(page).open('live');
  const type = (text) => page.keyboard.type(text);
  const press = (key) => page.keyboard.press(key);
  await c.get('signin').waitFor();
  await tabTo(page, /Token/);
  await type(await operatorToken());
  await press('Enter');
  await c.view('live');
  await tabTo(page, /^Tail$/);
  await press('Enter');
  await c.view('tail');
  await tabTo(page, /Address or workspace/);
  await type(mute);
  await press('Enter');
  await c.get('tail-state').filter({ hasText: /^\s*watching/ }).waitFor();
  await say(mute, mute, 'to myself');
  await c.get('message').filter({ hasText: 'to myself' }).first().waitFor();
  await tabTo(page, /to myself/);
  await press('Enter');
  await c.get('message-detail').first().waitFor();
  await page.evaluate(() => document.activeElement?.blur());
  await tabTo(page, /^Chat$/);
  await press('Enter');
  await c.get('need-user').waitFor();
  await tabTo(page, /Token/);
  await type(await userToken(name, name));
  await press('Enter');
  await c.chatSays(/^connected/);
  await page.getByText('No calls yet.').waitFor(); // the page has chosen an agent, and no longer moves the focus
  await tabTo(page, /^To\b/);
  await press('Control+A');
  await type(agent);
  await tabTo(page, /^Messages$/);
  await press('Enter');
  await tabTo(page, /^Message$/);
  await type('by hand');
  await press('Enter');
  await c.bubble('in', 'by hand').waitFor();

  const server = await Agent.enter(name);
  await tabTo(page, /^To\b/);
  await press('Control+A');
  await type(server.address);
  await page.getByText('No calls yet.').waitFor();
  await tabTo(page, /^Message$/);
  await type('a call');
  await press('Enter');
  const call = await server.turn();
  await call.write('```\ncode\n```');
  await c.shows(call, 'running', ['a call', 'code\nCopy the code']);
  await tabTo(page, /^Code$/);
  await tabTo(page, /^Stop$/);
  await press('Enter');
  await call.cancelled();
  await hasFocus(page, /^Message$/);
});
