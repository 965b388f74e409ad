// The folder's page of docs/guide/page.md. test/packages runs this scenario.

import { scenario } from '../harness/scenario.mjs';

const { APP: app, GATEWAY_URL: gateway } = process.env;

const open = (page, user) => page.goto(`${app}/folder.html?name=taxes&customer=${user}`);
const shows = (page, text) => page.getByRole('status').getByText(text).waitFor();

const gateways = [app, gateway].map((url) => ({ origin: () => url }));

scenario('folder: its members watch an import together', { gateways }, async ({ page }) => {
  await open(page, 'dana');
  await shows(page, /you are not a member of this folder/);

  await open(page, 'bob');
  await shows(page, 'Imported 2 of 2 invoices');

  const alicesPage = await page.context().newPage();
  await open(alicesPage, 'alice');
  await alicesPage.getByRole('button', { name: 'Import 20 invoices' }).click();
  await shows(page, 'Imported 20 of 20 invoices');
  await shows(alicesPage, 'Imported 20 of 20 invoices');
});
