import { toBinary } from "@bufbuild/protobuf";
import type { Interceptor } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import type { Environment } from "../src/environment.js";
import { platform } from "../src/environment.js";
import type { BrowserSend, BrowserSubscribe } from "../src/gen/aether/v1/browser_pb.js";
import type { InitConnection } from "../src/gen/aether/v1/connection_pb.js";
import type { UpstreamMessage } from "../src/gen/aether/v1/gateway_pb.js";
import type { ConnectOptions, Session } from "../src/index.js";
import { connectIn } from "../src/session.js";
import { Gateway } from "./server.js";

/** A gateway in development mode, and the sessions that end with it. */
export class Site {
  readonly #sessions: Session[] = [];

  private constructor(readonly gateway: Gateway) {}

  static async start(settings: Record<string, string> = {}): Promise<Site> {
    return new Site(await Gateway.start(settings));
  }

  async open(options: Partial<ConnectOptions>, env: Environment = platform()): Promise<Session> {
    const defaults = { url: this.gateway.url, connectTimeoutMs: 50_000, maxBackoffMs: 500, onListenerError: (): void => undefined };
    const session: Session = await connectIn(env, { ...defaults, ...options });
    this.#sessions.push(session);
    return session;
  }

  user(user: string): Promise<Session> {
    return this.open({ token: this.gateway.user(user), user, workspace: "demo" });
  }

  agent(implementation: string, options: Partial<ConnectOptions> = {}): Promise<Session> {
    return this.open({ token: this.gateway.agent(implementation), agent: { workspace: "demo", implementation, specifier: "1" }, ...options });
  }

  worker(implementation: string, options: Partial<ConnectOptions> = {}): Promise<Session> {
    return this.open({ token: this.gateway.worker(implementation), worker: { workspace: "demo", implementation }, ...options });
  }

  /** Connects one replica of the pool tb::demo::IMPLEMENTATION. */
  replica(implementation: string, options: Partial<ConnectOptions> = {}, env?: Environment): Promise<Session> {
    return this.open({ token: this.gateway.replicas("agent", implementation), agent: { workspace: "demo", implementation }, ...options }, env);
  }

  async close(): Promise<void> {
    await Promise.all(this.#sessions.map((s: Session) => s.close({ timeoutMs: 1 })));
    await this.gateway.close();
  }
}

/** Changes the init frame of each session. */
export function withInit(change: (init: InitConnection) => void): Interceptor {
  async function* changed<T>(messages: AsyncIterable<T>): AsyncIterable<T> {
    for await (const message of messages) {
      change((message as BrowserSubscribe).init as InitConnection);
      yield message;
    }
  }
  return (next) => (request) => next(request.stream ? { ...request, message: changed(request.message) } : request);
}

export function intercepted(...interceptors: Interceptor[]): Partial<ConnectOptions> {
  return { transport: (baseUrl: string) => createGrpcWebTransport({ baseUrl, interceptors }) };
}

/** Counts the bytes of a session, and keeps the frames that it sends. */
export class Meter {
  sent: number = 0;
  received: number = 0;
  readonly frames: UpstreamMessage["payload"][] = [];

  readonly interceptor: Interceptor = (next) => async (request) => {
    if (!request.stream) {
      const { frame } = request.message as BrowserSend;
      if (frame) this.frames.push(...[frame, ...frame.batch].map((sent) => sent.payload));
      this.sent += toBinary(request.method.input, request.message).length;
    }
    const response = await next(request);
    if (response.stream) return { ...response, message: this.#count(response.message, (message) => toBinary(response.method.output, message)) };
    this.received += toBinary(response.method.output, response.message).length;
    return response;
  };

  async *#count<T>(messages: AsyncIterable<T>, encode: (message: T) => Uint8Array): AsyncIterable<T> {
    for await (const message of messages) {
      this.received += encode(message).length;
      yield message;
    }
  }
}

/** A list whose length a test can wait for. */
export class Log<T> {
  readonly items: T[] = [];
  readonly #waiting: { length: number; resolve(items: T[]): void }[] = [];

  readonly add = (item: T): void => {
    this.items.push(item);
    for (const w of this.#waiting) if (w.length === this.items.length) w.resolve([...this.items]);
  };

  /** Resolves with the first `length` items. */
  first(length: number): Promise<T[]> {
    if (this.items.length >= length) return Promise.resolve(this.items.slice(0, length));
    return new Promise((resolve) => this.#waiting.push({ length, resolve }));
  }
}

/** Collects the items of an iterable. */
export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}
