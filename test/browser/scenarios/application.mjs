// The page of `gateway new --template app`, as docs/guide/install.md describes it. test/packages runs this scenario.

import assert from 'node:assert/strict';
import path from 'node:path';
import { pressEnterOn } from '../harness/access.mjs';
import { usableOnSmallPhones } from '../harness/looks.mjs';
import { becomes, keepPagesInHistory, scenario } from '../harness/scenario.mjs';

keepPagesInHistory();

const { APP: app, GATEWAY_URL: gateway, BROWSER_PICTURES: pictures } = process.env;

const row = (page, title) => page.getByRole('listitem').filter({ has: page.getByRole('heading', { name: title }) });
const shows = (page, title, text) => row(page, title).getByText(text).waitFor();
const hasTitles = (page, titles) => becomes(() => page.getByRole('heading', { level: 3 }).allInnerTexts(), titles);
const isEmpty = (page) => page.getByText('You have no imports').waitFor();

async function submit(page, title, invoices, broken = false) {
  await page.getByLabel('Name').fill(title);
  await page.getByLabel('Number of invoices').fill(String(invoices));
  await page.getByLabel('Include a broken invoice').setChecked(broken);
  await page.getByRole('button', { name: 'Start import' }).click();
}

/** Submits an order, and waits until the gateway has stored it. A reload before that would leave it unconfirmed. */
async function start(page, title, invoices, broken) {
  await submit(page, title, invoices, broken);
  await row(page, title).and(page.locator(':not([data-status=sending])')).first().waitFor();
}

/** Runs in the page. Its list lacks all tasks, as if they were too old, and its agent acknowledges the order "Unwanted" without a task. */
async function loseTasks() {
  const { prototype } = (await import('/aether.js')).Session;
  const { send } = prototype;
  prototype.tasks = async () => [];
  prototype.send = function (to, payload, options) {
    return payload.includes('Unwanted') ? send.call(this, to, '{}', { ...options, subject: 'order.labels' }) : send.call(this, to, payload, options);
  };
}

function blockStorage() {
  Object.defineProperty(window, 'localStorage', {
    get() {
      throw new DOMException('Access is denied', 'SecurityError');
    },
  });
}

const options = { gateways: [app, gateway].map((url) => ({ origin: () => url })), context: { viewport: { width: 1100, height: 560 } } };

scenario('app: tasks survive a reload and a lost connection, and stay with their customer and workspace', options, async ({ context, page }) => {
  const carol = await context.newPage();
  await carol.addInitScript(blockStorage);
  await carol.goto(`${app}/?customer=carol`);
  await carol.evaluate(loseTasks);
  await start(carol, 'Unwanted', 1);
  await submit(carol, 'Unlisted', 1);

  await page.bringToFront();
  await page.goto(app);
  await start(page, 'January invoices', 8);
  await start(page, 'February invoices', 6, true);
  await start(page, 'March invoices', 1000);
  await page.reload();
  await shows(page, 'January', 'Imported 8 of 8 invoices');
  await shows(page, 'January', 'completed');
  await shows(page, 'February', 'invoice 4 has no amount');
  await shows(page, 'March', /Imported \d+ of 1000/);
  await becomes(() => page.getByRole('listitem').count(), 3);
  await usableOnSmallPhones(page, 'app');
  if (pictures) {
    await shows(page, 'March', /Imported \d{3} of/);
    await page.screenshot({ path: path.join(pictures, 'app.png') });
  }

  const other = await context.newPage();
  await other.goto(`${app}/?customer=bob`);
  await isEmpty(other);
  await other.getByLabel('Customer').selectOption('alice');
  await shows(other, 'March', 'running');

  await page.getByLabel('Workspace').selectOption('sandbox');
  await isEmpty(page);
  await start(page, '<b>Trial</b>', 1);
  await shows(page, '<b>Trial</b>', 'completed');
  await page.getByLabel('Workspace').selectOption('live');
  await shows(page, 'March', 'running');
  await becomes(() => page.getByRole('listitem').count(), 3);

  await page.route(`${gateway}/**`, (route) => route.abort());
  await page.evaluate(() => window.stop()); // ends the session's stream
  await page.getByText('reconnecting').waitFor();
  await other.getByRole('button', { name: 'Cancel March' }).click();
  await shows(other, 'March', 'You cancelled this task');
  await page.unrouteAll();
  await shows(page, 'March', 'You cancelled this task');

  // The agent cannot decode this order, so its message becomes a dead letter.
  await page.getByLabel('Number of invoices').evaluate((field) => field.setAttribute('type', 'text'));
  await start(page, 'April invoices', 'many');
  await page.reload();
  await shows(page, 'April', 'could not be started');
  const later = await context.newPage();
  await later.goto(app);
  await shows(later, 'April', 'could not be started');

  await row(carol, 'Unlisted').waitFor({ state: 'detached' });
  await shows(carol, 'Unwanted', 'could not be started');
});

scenario('app: a double click starts one import', options, async ({ page }) => {
  await page.clock.setFixedTime(new Date()); // both clicks fall into one moment
  await page.goto(`${app}/?customer=dana`);
  await start(page, 'Once', 1);
  await shows(page, 'Once', 'completed');
  await page.getByRole('button', { name: 'Start import' }).click();
  await start(page, 'Next', 1);
  await shows(page, 'Next', 'completed');
  await hasTitles(page, ['Next', 'Once']);
});

scenario('app: Back shows the customer of the list, and a reload keeps her form', options, async ({ page }) => {
  await page.goto(`${app}/?customer=fay`);
  await start(page, 'Hers', 1);
  await page.getByLabel('Name').fill('Typed');
  await page.getByLabel('Customer').selectOption('bob');
  await isEmpty(page);
  assert.equal(await page.getByLabel('Name').inputValue(), 'March invoices');
  await page.evaluate(() => void setTimeout(() => history.back()));
  await shows(page, 'Hers', 'completed');
  await becomes(() => page.getByLabel('Customer').inputValue(), 'fay');
  await page.reload();
  assert.equal(await page.getByLabel('Name').inputValue(), 'Typed');
});

scenario('app: an order stays in the list during a network cut, and Retry starts it once', options, async ({ context, page }) => {
  await page.clock.install();
  await page.goto(`${app}/?customer=eve`);
  await isEmpty(page);
  await page.route(`${gateway}/**`, (route) => route.abort());
  await page.evaluate(() => window.stop());
  await page.getByText('offline').waitFor();
  await submit(page, 'May invoices', 1);
  await shows(page, 'May', 'sending');
  await page.clock.fastForward(61_000);
  await shows(page, 'May', 'This may not have arrived');
  await becomes(() => page.getByRole('alert').textContent(), 'The service cannot be reached at the moment.');
  await usableOnSmallPhones(page, 'app-offline');

  // Her other tab retries first, but this one never learns of that, as after a lost response.
  const other = await context.newPage();
  await other.goto(`${app}/?customer=eve`);
  await shows(other, 'May', 'This may not have arrived');
  await page.evaluate(() => {
    const stale = localStorage.getItem('orders eve');
    Object.defineProperty(window, 'localStorage', { value: { getItem: () => stale, setItem() {} } });
  });
  await submit(other, 'May invoices', 1); // the same order again is a retry too
  await shows(other, 'May', 'completed');
  await page.unrouteAll();
  await pressEnterOn(page.getByRole('button', { name: 'Retry May' }));
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await row(page, 'May').getByText('sending').waitFor({ state: 'detached' });
  await start(other, 'June invoices', 1);
  await shows(other, 'June', 'completed');
  await hasTitles(other, ['June invoices', 'May invoices']);
});
