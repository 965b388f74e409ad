// A visit: the test's page, connected by the SDK as a user.

import assert from 'node:assert/strict';
import { alone, userToken } from './control.mjs';
import { eventually, known, patience } from './scenario.mjs';

// By default Playwright asks at every animation frame, which makes the browser draw them all.
const waiting = { timeout: patience, polling: 50 };

export class Visit {
  constructor(page, options) {
    this.page = page;
    this.options = options;
  }

  /**
   * Opens the page; options: user, workspaces, gateways, and whatever the SDK's connect takes.
   * `claims` returns further claims for the page's nth token, counted from 0.
   */
  static async open(page, { user, workspaces, gateways = [alone], claims = () => ({}), origin = known, ...rest }) {
    const visit = new Visit(page, { user, ...rest });
    visit.tokens = [];
    const mint = (reason) => {
      const more = claims(visit.tokens.length);
      visit.tokens.push(reason);
      return userToken(user, workspaces, more);
    };
    await page.exposeFunction('freshToken', mint);
    const urls = await Promise.all(gateways.map((g) => g.origin()));
    visit.options.url = urls.length === 1 ? urls[0] : urls;
    visit.options.workspace ??= [workspaces].flat()[0];
    await page.goto(`${origin}/`);
    return visit;
  }

  /** Connects; throws if that is refused. */
  async connect() {
    const result = await this.tryConnect();
    assert.ok(result.address, `connecting: ${result.code}: ${result.message}`);
    Object.assign(this, result);
    return this;
  }

  async tryConnect() {
    await this.page.waitForFunction(() => globalThis.page);
    return this.page.evaluate((o) => globalThis.page.connect(o), this.options);
  }

  send(to, text, options = {}) {
    return this.page.evaluate((a) => globalThis.page.send(...a), [to, text, options]);
  }

  /** Sends what must be stored. */
  async stored(to, ...texts) {
    for (const text of texts) {
      const { value, code, message } = await this.send(to, text);
      assert.equal(value?.status, 'stored', `${text} to ${to}: ${code} ${message}`);
    }
  }

  kept() {
    return this.page.evaluate(() => globalThis.page.kept);
  }

  told() {
    return this.page.evaluate(() => globalThis.page.told);
  }

  state() {
    return this.page.evaluate(() => globalThis.page.state());
  }

  /** Waits until the page has received n messages; returns their texts. */
  async texts(n) {
    await this.page.waitForFunction((n) => globalThis.page?.kept.length >= n, n, waiting);
    return (await this.kept()).map((m) => m.text);
  }

  /** Waits until the session's state is this one. */
  async reaches(state) {
    await this.page.waitForFunction((s) => globalThis.page.state() === s, state, waiting);
  }

  /** Waits until the gateway knows of n sessions of the user. */
  async present(n, gateway = alone) {
    await eventually(`${n} sessions of ${this.options.user}`, async () => (await sessionsOf(this.options.user, gateway)).length === n);
  }
}

/** The sessions of a user, as operators see them. */
export function sessionsOf(user, gateway = alone) {
  return gateway.sessions(`us::${user}::`);
}

export function numbered(from, to, text = 'm') {
  return Array.from({ length: to - from + 1 }, (_, i) => `${text}${from + i}`);
}
