// The console for people who use a screen reader, see little, or like it dark.

import assert from 'node:assert/strict';
import { alone, createTask, operatorToken, say, userToken } from '../harness/control.mjs';
import { Agent } from '../harness/agent.mjs';
import { Console } from '../harness/console.mjs';
import { scenario } from '../harness/scenario.mjs';
import { contrasts, unnamed } from '../harness/access.mjs';

for (const theme of ['light', 'dark']) {
  scenario(`console: ${theme}, everything has a name and can be read`, { context: { colorScheme: theme } }, async ({ page, name }) => {
    const agent = await alone.enter(`ag::${name}::echo::1`, 'echo');
    const mute = await alone.enter(`ag::${name}::mute::1`);
    await createTask(agent, { for: agent, type: 'look', text: '' });
    const c = await new Console(page).open('live');
    await c.get('signin').waitFor();
    const problems = async (where) => {
      assert.deepEqual(await unnamed(page), [], `${where}: without a name`);
      assert.deepEqual(await page.evaluate(contrasts), [], `${where}: hard to read`);
    };
    await problems('sign-in');
    await c.signIn(await operatorToken());
    await c.row('sessions', agent).waitFor();
    await problems('live');
    await c.go('Tasks');
    await c.get('task').first().waitFor();
    await problems('tasks');
    await c.go('Tail');
    await c.get('view-tail').getByLabel('Address or workspace').fill(mute);
    await c.get('view-tail').getByRole('button', { name: 'Start' }).click();
    await c.get('tail-state').filter({ hasText: /^\s*watching/ }).waitFor();
    await say(mute, mute, 'to myself', { subject: 'news.mine', metadata: { colour: 'red' } });
    await c.get('message').first().waitFor();
    await c.get('message').first().click();
    await c.get('message-detail').first().waitFor();
    await problems('tail');
    await c.go('Chat');
    await c.get('need-user').waitFor();
    await problems('chat without a token');
    await c.signIn(await userToken(name, name));
    await c.chatSays(/^connected/);
    await c.say(agent, 'hello');
    await c.bubble('in', 'hello').waitFor();
    await c.say(`ag::${name}-elsewhere::echo::1`, 'psst');
    await page.locator('[data-testid=bubble][data-state=refused]').waitFor();
    await problems('chat');
    const server = await Agent.enter(name);
    await c.ask(server.address, 'hello');
    const call = await server.turn();
    await call.write('# a\n\n[b](mailto:b@example.com) `c`\n\n> d\n\n```\ne\n```\n\n| f |\n| - |\n| g |');
    await call.data('{}', { mediaType: 'application/json' });
    await call.ask('h?');
    await c.get('question').waitFor();
    await problems('calls');
    // The other theme is a press away, and is remembered.
    const scheme = () => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme + getComputedStyle(document.body).backgroundColor);
    const before = await scheme();
    await c.get('theme').click();
    assert.notEqual(await scheme(), before);
    const after = await scheme();
    await page.reload();
    await c.view('chat');
    assert.equal(await scheme(), after);
  });
}
