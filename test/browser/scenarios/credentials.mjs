// The ways into the console and out of it.

import assert from 'node:assert/strict';
import { Console } from '../harness/console.mjs';
import { alone, operatorToken, token, userToken } from '../harness/control.mjs';
import { becomes, matches, scenario } from '../harness/scenario.mjs';

const past = { iat: 1_000_000_000, exp: 1_000_003_600 };

scenario('credentials: the form says why it rejects a cut-off or expired token', async ({ page, name }) => {
  const whole = await userToken(name, name);
  for (const bad of [whole.slice(0, -8), whole.slice(0, 80), await userToken(name, name, past)]) {
    const c = await new Console(page).open('chat');
    await c.signIn(bad);
    await c.says('signin-error', 'incomplete');
    assert.equal(await page.getByLabel('Token').inputValue(), bad);
    await page.reload();
  }
});

scenario('credentials: an expired credential leads to the form, which returns to the URL', async ({ page, name }) => {
  const expired = { operator: await token({ kind: 'operator', workspaces: '*', ...past }), user: await userToken(name, name, past) };
  for (const [role, view, valid] of [['operator', 'tasks', await operatorToken()], ['user', 'inbox', await userToken(name, name)]]) {
    const c = await new Console(page).open(`${view}?workspace=${name}`);
    const url = page.url();
    await page.evaluate(([key, value]) => sessionStorage.setItem(key, value), [`aether.console.${role}`, expired[role]]);
    await page.reload();
    await c.says('signin-error', 'expired');
    await c.signIn(valid);
    await c.view(view);
    assert.equal(page.url(), url);
  }
});

scenario('credentials: a link returns to the URL whose form is open, in that tab or another', async ({ context, page, name }) => {
  for (const target of [await context.newPage(), page]) {
    const c = await new Console(page).open(`tasks?workspace=${name}`);
    await c.get('signin').waitFor();
    const url = page.url();
    await matches(() => page.evaluate(() => JSON.stringify(localStorage)), /#\/tasks/); // the page has stored its URL for the other tabs
    const [code] = /#code=\S+/.exec(await alone.run('console'));
    await target.goto(`${await alone.origin()}/${code}`);
    await target.getByTestId('view-tasks').waitFor();
    await becomes(() => target.url(), url);
  }
});

scenario('credentials: a sign-out ends all tabs of that person, and no other', async ({ context, page, name }) => {
  const first = await Console.asUser(page, name, name);
  const [second, away] = [await Console.asUser(await context.newPage(), name, name), await Console.asUser(await context.newPage(), name, name)];
  const other = await Console.asUser(await context.newPage(), `${name}-other`, name);
  await away.page.goto('about:blank');
  await first.get('signout').click();
  await second.get('signin').waitFor();
  await away.page.goBack();
  await away.get('signin').waitFor();
  for (const tab of [second, away]) assert.doesNotMatch(await tab.page.evaluate(() => JSON.stringify(sessionStorage)), /eyJ/);
  await other.page.reload();
  await other.chatSays(/^connected/);
});

scenario('credentials: the header fits 320 px', { context: { viewport: { width: 320, height: 600 } } }, async ({ page, name }) => {
  await Console.asUser(page, name, name);
  const boxes = await page.locator('.brand, .who > :is(a, button)').evaluateAll((all) => all.map((e) => e.getBoundingClientRect().toJSON()));
  assert.ok(boxes.every((box, i) => box.height < 36 && box.right <= (boxes[i + 1]?.left ?? 312)), JSON.stringify(boxes));
});
