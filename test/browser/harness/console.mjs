// The console, as people use it: by what it says and what its parts are for.

import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { alone, operatorToken, userToken } from './control.mjs';
import { becomes, eventually, patience } from './scenario.mjs';

export class Console {
  constructor(page, gateway = alone) {
    this.page = page;
    this.gateway = gateway;
  }

  /** Opens it at a route, such as "live". */
  async open(route = 'live') {
    await this.page.goto(`${await this.gateway.origin()}/#/${route}`);
    return this;
  }

  /** Opens a view as an operator, and signs in. */
  static async asOperator(page, route = 'live', gateway = alone) {
    const c = await new Console(page, gateway).open(route);
    await c.signIn(await operatorToken());
    await c.view(route);
    return c;
  }

  /** Opens the chat as a user. */
  static async asUser(page, user, workspaces, gateway = alone) {
    const c = await new Console(page, gateway).open('chat');
    await c.signIn(await userToken(user, workspaces));
    await c.view('chat');
    await c.chatSays(/^connected/);
    return c;
  }

  get(id) {
    return this.page.getByTestId(id);
  }

  async signIn(token) {
    const form = this.get('signin');
    await form.getByLabel('Token').fill(token);
    await form.getByRole('button', { name: 'Sign in' }).click();
  }

  async view(name) {
    await this.get(`view-${name}`).waitFor();
  }

  async go(name) {
    await this.page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name }).click();
    const view = this.get(`view-${name.toLowerCase().replace(' ', '-')}`);
    await view.or(this.get(name === 'Chat' ? 'need-user' : 'need-operator')).waitFor();
  }

  /** The row of a table or list that is about this. */
  row(list, id) {
    return this.get(list).locator(`[data-id=${JSON.stringify(id)}]`);
  }

  /** The rows of a table. */
  rows(list) {
    return this.get(list).locator('tbody tr');
  }

  /** Presses a button, fills in its dialog by the fields' labels, and confirms. */
  async act(button, fields = {}, within = this.page.getByRole('main')) {
    await this.dialogClosed();
    await within.getByRole('button', { name: button, exact: true }).click();
    for (const [label, value] of Object.entries(fields)) {
      const field = this.page.getByRole('dialog').getByLabel(label);
      await ((await field.evaluate((e) => e.tagName)) === 'SELECT' ? field.selectOption(value) : field.fill(value));
    }
    await this.get('confirm').click();
  }

  /** Returns the text of a dialog's result, and closes the dialog. */
  async result() {
    const text = await this.get('result').textContent();
    await this.get('result').getByRole('button', { name: 'Close' }).click();
    await this.dialogClosed();
    return text;
  }

  dialogClosed() {
    return this.page.locator('dialog').waitFor({ state: 'detached' });
  }

  /** Waits until a part of the page has this text. */
  async says(id, text) {
    await this.get(id).filter({ hasText: text }).first().waitFor();
  }

  /** Refreshes a list until a part of the page has this text. */
  async refreshUntil(id, text) {
    await eventually(`${text}`, async () => {
      if ((await this.get(id).filter({ hasText: text }).count()) > 0) return true;
      await this.page.getByRole('button', { name: 'Refresh' }).click();
      return false;
    });
  }

  async chatSays(pattern) {
    await this.get('chat-state').filter({ hasText: pattern }).waitFor();
  }

  /** Shows addresses and modes. On a phone the checkbox is in the hidden lists. */
  async useDeveloperTools() {
    await this.page.getByLabel('Developer tools').evaluate((box) => box.checked || box.click());
  }

  /** Follows the chat's notice of open requests. */
  async openInbox() {
    await this.page.getByRole('link', { name: 'for your decision' }).click();
  }

  /** The user's address, as the chat tells it. */
  async me() {
    await this.useDeveloperTools();
    await this.chatSays(/us::/);
    return /us::\S+/.exec(await this.get('chat-state').textContent())[0];
  }

  button(name) {
    return this.get(/^view-(chat|inbox)$/).getByRole('button', { name, exact: true });
  }

  /** The chat's text area. */
  get box() {
    return this.get('view-chat').getByRole('textbox', { name: 'Message' });
  }

  async to(other) {
    await this.useDeveloperTools();
    const address = this.get('view-chat').getByLabel('To', { exact: true });
    // The page may just then put in whom it knows to be there.
    while ((await address.inputValue()) !== other) await address.fill(other);
  }

  type(text) {
    return this.box.fill(text);
  }

  /** Sends a text in the conversation on display. */
  async write(text) {
    await this.type(text);
    await this.box.press('Enter');
  }

  /** Presses a button whenever it is offered, until something appears. */
  pressUntil(name, result) {
    return eventually(`the result of ${name}`, async () => {
      await this.button(name).evaluateAll((all) => all[0]?.click());
      return (await result.count()) > 0;
    });
  }

  async #send(mode, to, text) {
    await this.to(to);
    const button = this.get('view-chat').getByRole('button', { name: mode });
    if ((await button.getAttribute('aria-pressed')) !== 'true') await button.click();
    await this.type(text);
    await this.button('Send').click();
  }

  /** Sends a plain message. */
  say(to, text) {
    return this.#send(/^Messages/, to, text);
  }

  /** Makes a call. */
  ask(to, text) {
    return this.#send(/^Calls/, to, text);
  }

  call({ id }) {
    return this.page.locator(`[data-testid=call][data-id="${id}"]`);
  }

  status(call) {
    return this.call(call).getByTestId('call-status').textContent();
  }

  /** Waits until a call has this status and exactly these texts. */
  async shows(call, status, texts) {
    const read = () => this.call(call).evaluate((e) => [e.dataset.status, ...[...e.querySelectorAll('.bubble > :is(.bubble-text, .markdown)')].map((t) => t.textContent)]);
    await becomes(read, [status, ...texts]);
  }

  /** Waits until the calls of the conversation have these statuses. */
  hasStatuses(...statuses) {
    return becomes(() => this.get('call').evaluateAll((all) => all.map((call) => call.dataset.status)), statuses);
  }

  /** The entry of a conversation in the chat's list. */
  conversation(title) {
    return this.page.getByRole('navigation', { name: 'Conversations' }).getByRole('button', { name: title });
  }

  /** Shows what was said with somebody. */
  async turnTo(other) {
    await this.conversation(other).click();
  }

  /** An entry in the chat's list of agents. */
  agent(name) {
    return this.page.getByRole('navigation', { name: 'Agents' }).getByRole('button', { name });
  }

  /** The texts, tool calls and files of the conversation, in their order. */
  async outline() {
    const texts = await this.get('chat-log').locator('.bubble-text, .markdown, summary, .file .name').allTextContents();
    return texts.map((text) => text.replace(/\s+/g, ' ').trim()).filter(Boolean);
  }

  /** Adds files to the draft: { name, mimeType, buffer }. */
  async attach(...files) {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.button('Attach files').click()]);
    await chooser.setFiles(files);
  }

  /** Returns the bytes of a file in the conversation, or in another part of the page. */
  async download(name, within = 'chat-log') {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.get(within).getByRole('button', { name }).click()]);
    return buffer(await download.createReadStream());
  }

  bubble(direction, text) {
    return this.page.locator(`[data-testid=bubble][data-dir=${direction}]`).filter({ hasText: text });
  }

  /** Waits until a sent message has its receipt. The page may already show a later state. */
  async stored() {
    await this.page.locator('[data-testid=bubble][data-dir=out]:is([data-state=stored], [data-state=delivered], [data-state=acked])').waitFor();
  }

  /** Waits until n messages have come in; returns their texts, in order. */
  async heard(n) {
    const bubbles = this.page.locator('[data-testid=bubble][data-dir=in]');
    await bubbles.nth(n - 1).waitFor({ timeout: patience });
    const texts = await bubbles.locator('.bubble-text').allTextContents();
    assert.ok(texts.length >= n, `${texts.length} bubbles`);
    return texts.map((t) => t.trim());
  }
}
