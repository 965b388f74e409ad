// The page of examples/shop, with a stand-in for its backend.

import assert from 'node:assert/strict';
import { alone, userToken } from './control.mjs';
import { eventually, known } from './scenario.mjs';

/** Sends a message in the shop's chat. Send is disabled while an answer streams, and a reminder can begin one during a click. */
export async function sendIn(page, text) {
  const box = page.getByLabel('Message');
  await box.fill(text);
  await eventually('the message leaves the form', async () => {
    await page.getByRole('button', { name: 'Send', exact: true }).click(); // an empty form sends nothing
    return (await box.inputValue()) === '';
  });
}

export async function accountOf(user, agent) {
  return { user, agent, company: 'Acme', suggestions: [], url: await alone.origin(), token: await userToken(user, agent.split('::')[1]) };
}

export class ReactChat {
  constructor(page) {
    this.page = page;
  }

  /** Opens it as a user. Without `account`, the backend then reports that she is signed out. */
  static async open(page, user, agent, query = '') {
    const chat = new ReactChat(page);
    chat.account = await accountOf(user, agent);
    await page.route('**/api/session', (route) => route.fulfill({ json: { account: chat.account } }));
    await page.goto(`${known}/shop/${query}`);
    return chat;
  }

  /** Returns a user who has only `api`. */
  static async withoutPage(user, agent) {
    return Object.assign(new ReactChat(), { account: await accountOf(user, agent) });
  }

  button(name) {
    return this.page.getByRole('button', { name, exact: true });
  }

  get box() {
    return this.page.getByLabel('Message');
  }

  send(text) {
    return sendIn(this.page, text);
  }

  /** Waits until no answer streams. Buttons move and change at that moment. */
  idle() {
    return this.button('Send').and(this.page.locator(':enabled')).waitFor();
  }

  /** Waits until the nth answer has a text. */
  async answers(n, text) {
    await this.page.locator('.assistant').nth(n - 1).getByText(text).waitFor();
    assert.equal(await this.page.getByRole('alert').textContent(), '');
  }

  /** Uses the HTTP API in her name, as another device would. */
  async api(method, path, body) {
    const { url, agent, token } = this.account;
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const response = await fetch(`${url}/v1/ws/${agent.split('::')[1]}/${path}`, { method, headers, body: body && JSON.stringify(body) });
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text || 'null');
  }

  /** Makes the page poll now, as it does when it becomes visible. */
  poll() {
    return this.page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  }
}
