// The world around the page: what only somebody outside of the browser can do. Each
// call is done when it returns, and throws where it failed.

const address = process.env.CONTROL;

/** Asks the Go test for one action, and returns its result. */
export async function ask(verb, body) {
  const reply = await fetch(`${address}/${verb}`, { method: 'POST', body: JSON.stringify({ gateway: 'alone', ...body }) });
  const text = await reply.text();
  if (!reply.ok) throw new Error(text.trim());
  return JSON.parse(text);
}

/**
 * A gateway: "alone", "demo" and "operated" (dev mode, HTTP/1.1), or "a" and "b" of one deployment (TLS, HTTP/2).
 * "demo" plays the demo. "operated" dead-letters a message after two attempts.
 */
export class Gateway {
  constructor(name) {
    this.name = name;
  }

  #ask(verb, body) {
    return ask(verb, { gateway: this.name, ...body });
  }

  /** Where pages reach it: through a link that can be broken. */
  async origin() {
    return (await this.#ask('gateway')).origin;
  }

  /** Returns its gRPC address and its program. */
  describe() {
    return this.#ask('gateway');
  }

  /** Runs `gateway ...args` with an operator's credential; returns what it prints. */
  run(...args) {
    return this.#ask('run', { args });
  }

  /** Waits until the gateway has logged what fits the regular expression; returns that. */
  log(fits) {
    return this.#ask('log', { fits });
  }

  start() {
    return this.#ask('start');
  }

  /**
   * Starts it and returns the sign-in link that it prints, as pages reach it. The link expires
   * after five minutes, so a scenario cannot use that of an earlier start.
   */
  async startWithLink() {
    await this.start();
    const line = await this.log('console +http://\\S+#code=\\S+');
    return `${await this.origin()}/${line.slice(line.indexOf('#'))}`;
  }

  /** Ends it by SIGTERM. */
  stop() {
    return this.#ask('stop');
  }

  /** Ends it by SIGKILL. */
  kill() {
    return this.#ask('kill');
  }

  /** "cut": connections break and none comes about; "break": they break; "hole": silence; "mute": no responses; "none". */
  network(fault) {
    return this.#ask('network', { fault });
  }

  /** How many connections pages have. */
  connections() {
    return this.#ask('connections');
  }

  /** Connects an agent, task or worker; does: "echo", "work", "serve", "serve twice", "repeat", "fail" or "". Returns its address. */
  enter(as, does = '', card = undefined) {
    return this.#ask('enter', { as, does, card });
  }

  /** The addresses of who is connected, of those that begin so. */
  sessions(prefix) {
    return this.#ask('sessions', { prefix });
  }
}

export const alone = new Gateway('alone');
export const demo = new Gateway('demo');
/** It has search, and the path /ai/desk in its public URL. */
export const desk = new Gateway('desk');
export const operated = new Gateway('operated');
export const a = new Gateway('a');
export const b = new Gateway('b');

/** Makes a token of these claims; it is good for an hour, unless they say otherwise. */
export function token(claims) {
  return ask('token', { claims });
}

export function userToken(user, workspaces, claims = {}) {
  return token({ kind: 'user', user, workspaces: [workspaces].flat(), ...claims });
}

export function operatorToken() {
  return token({ kind: 'operator', workspaces: '*' });
}

/** Disconnects somebody who was connected by enter. */
export function leave(as) {
  return ask('leave', { as });
}

/** Sends as a principal; options: subject, metadata, times. Returns the (last) id when it is stored. */
export function say(as, to, text, options = {}) {
  return ask('say', { as, to, text, ...options });
}

/** Sends one after the other as somebody. */
export async function says(as, to, texts) {
  for (const text of texts) await say(as, to, text);
}

/** Waits until somebody has got n messages, or tasks, and returns all of them. */
export function received(as, n) {
  return ask('received', { as, n });
}

/** Creates a task as somebody; {pool} or {for}. Returns its id. */
export function createTask(as, options) {
  return ask('create', { as, ...options });
}

/** Reports on a task as who works on it: {completion, summary, recipient}, or {does: "claim" | "complete" | "fail"}. */
export function report(as, task, options) {
  return ask('report', { as, task, ...options });
}

/** Gives a cue to the handler of a call: {does, text, name, mediaType}. See agent.mjs. */
export function cue(as, call, options) {
  return ask('cue', { as, call, ...options });
}
