// The staff's page of docs/guide/page.md and docs/guide/approval.md. test/packages runs this scenario.

import { scenario } from '../harness/scenario.mjs';

const { APP: app, GATEWAY_URL: gateway } = process.env;

async function lookUp(page, user, shown) {
  await page.goto(`${app}/staff.html?customer=${user}`);
  await page.getByLabel('Customer').fill('alice');
  await page.getByRole('button', { name: 'Look up' }).click();
  await page.getByRole('status').getByText(shown).waitFor();
}

const gateways = [app, gateway].map((url) => ({ origin: () => url }));

scenario('desk: only staff look up a customer, approve her refund, and watch her import', { gateways }, async ({ page }) => {
  await lookUp(page, 'bob', /only staff may ask the desk/);
  await lookUp(page, 'sam', /^5 EUR$/);

  const question = page.getByText('Refund 5 EUR to alice? The import failed.');
  await question.getByRole('button', { name: 'yes' }).click();
  await question.waitFor({ state: 'detached' });

  await page.getByRole('link', { name: 'taxes: alice, bob' }).click();
  await page.getByRole('status').getByText('Imported 20 of 20 invoices').waitFor();
});
