// An agent that serves calls, and acts only when the scenario gives it a cue.

import assert from 'node:assert/strict';
import { alone, cue, received } from './control.mjs';

export class Agent {
  #seen = 0;

  constructor(address) {
    this.address = address;
  }

  /** Connects an agent of a workspace; does: "serve", or "serve twice" for two attempts. */
  static async enter(workspace, does = 'serve', name = 'agent') {
    return new Agent(await alone.enter(`ag::${workspace}::${name}::1`, does));
  }

  async #next(subject) {
    const event = (await received(this.address, ++this.#seen))[this.#seen - 1];
    assert.equal(event.subject, subject, JSON.stringify(event));
    return event;
  }

  /** Waits for the next turn of a handler, and returns its request and its actions. */
  async turn() {
    const { id, text, metadata } = await this.#next('call');
    const act = (does) => (text = '', options = {}) => cue(this.address, id, { does, text, ...options });
    return {
      id, text, history: Number(metadata.history),
      write: act('write'), data: act('data'), ask: act('ask'), fail: act('fail'), complete: act('complete'),
      standard: (type, value) => act('data')(JSON.stringify(value), { mediaType: `application/vnd.aether.${type}+json` }),
      cancelled: async () => assert.equal((await this.#next('cancelled')).id, id),
    };
  }
}
