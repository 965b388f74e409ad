// The gateway and the OpenID Connect provider that test/infra/oidc has started.

import { Console } from './console.mjs';

export const gateway = { origin: () => process.env.GATEWAY_URL };

/** Opens the console, and leaves it for the provider's page. */
export async function toProvider(page, watch, fragment = '') {
  watch.allowed.add(process.env.ISSUER);
  watch.expected.push(/a request has a credential in its URL/); // the authorization code, which is useless without the verifier
  await page.goto(gateway.origin() + fragment);
  await page.getByRole('button', { name: 'Sign in with Acme' }).click();
  return new Console(page, gateway);
}

/** Fills in the provider's forms. */
export async function signInAs(page, watch, name, fragment = '') {
  const c = await toProvider(page, watch, fragment);
  await page.locator('[name=login]').fill(name);
  await page.locator('[name=password]').fill('any');
  await page.getByRole('button', { name: 'Sign-in' }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  return c;
}
