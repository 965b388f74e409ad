// The sign-in at a real provider. test/infra/oidc runs these scenarios.

import assert from 'node:assert/strict';
import { usableEverywhere } from '../harness/looks.mjs';
import { gateway, signInAs, toProvider } from '../harness/provider.mjs';
import { becomes, scenario } from '../harness/scenario.mjs';

scenario('a user signs in, outlasts a token, and signs out for the next user', { gateways: [gateway] }, async ({ page, watch }) => {
  const c = await signInAs(page, watch, 'Jo Doe');
  await c.useDeveloperTools();
  await c.chatSays(/^connected as us::Jo%20Doe::/);
  assert.doesNotMatch(page.url(), /code|state/);
  await page.getByText('This workspace has no agents yet.').waitFor();

  // The page replaces a token that the gateway no longer accepts.
  await page.evaluate(() => sessionStorage.setItem('aether.console.user', sessionStorage.getItem('aether.console.user').replace(/^.*/, 'outdated')));
  await page.reload();
  await c.chatSays(/^connected/);

  await c.get('signout').click();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /eyJ|refresh/);
  await signInAs(page, watch, 'kim');
  await c.useDeveloperTools();
  await c.chatSays(/^connected as us::kim::/);
});

scenario('a sign-in returns to its URL, and a denied refresh leads to the form and keeps the draft', { gateways: [gateway] }, async ({ page, watch }) => {
  const c = await signInAs(page, watch, 'ida', '/#/inbox');
  await c.view('inbox');
  await page.getByRole('link', { name: 'Chat' }).click();
  await c.type('half a message');
  await page.evaluate(() => {
    const stored = sessionStorage.getItem('aether.console.user');
    sessionStorage.setItem('aether.console.user', stored.replace(/^.*/, 'outdated').replace(/"refresh":"/, '$&withdrawn'));
  });
  await page.reload();
  await c.says('signin-error', 'expired');
  await page.getByRole('button', { name: 'Sign in with Acme' }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await c.chatSays(/^connected/);
  await becomes(() => c.box.inputValue(), 'half a message');
});

scenario('a cancelled sign-in, a foreign response and a rejected token say why', { gateways: [gateway] }, async ({ page, watch }) => {
  const c = await toProvider(page, watch);
  await page.getByRole('link', { name: 'Cancel' }).click();
  await c.says('signin-error', 'The provider did not sign you in');
  await usableEverywhere(page, 'signin');

  await toProvider(page, watch);
  await page.locator('[name=login]').waitFor();
  await page.goto(`${gateway.origin()}/?code=x&state=another`);
  await c.says('signin-error', 'did not begin in this tab');

  await signInAs(page, watch, 'mallory');
  await c.says('signin-error', 'it may assert user, not operator');
});
