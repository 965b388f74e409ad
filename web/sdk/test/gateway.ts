import type { MessageInitShape } from "@bufbuild/protobuf";
import { create } from "@bufbuild/protobuf";
import type { HandlerContext, Transport } from "@connectrpc/connect";
import { Code, ConnectError, createRouterTransport } from "@connectrpc/connect";
import type { BrowserSend, BrowserSubscribe } from "../src/gen/aether/v1/browser_pb.js";
import { AetherBrowser, BrowserReplySchema } from "../src/gen/aether/v1/browser_pb.js";
import type { ConnectionAckSchema, InitConnection } from "../src/gen/aether/v1/connection_pb.js";
import { NegotiatedExtensionSchema } from "../src/gen/aether/v1/connection_pb.js";
import type { DownstreamMessageSchema, UpstreamMessage } from "../src/gen/aether/v1/gateway_pb.js";
import type { SendMessage } from "../src/gen/aether/v1/messaging_pb.js";
import { SendReceipt_Status } from "../src/gen/aether/v1/messaging_pb.js";
import { FakeClock, settled } from "./clock.js";
import type { Environment } from "../src/environment.js";
import type { ConnectOptions } from "../src/options.js";
import type { Session } from "../src/session.js";
import { connectIn } from "../src/session.js";

export type Down = NonNullable<MessageInitShape<typeof DownstreamMessageSchema>["payload"]>;

const proxyErrors = new WeakSet<ConnectError>();

/** Returns a status that reaches the client without the gateway's mark, as that of a proxy does. */
export function proxyError(text: string, code: Code): ConnectError {
  const error: ConnectError = new ConnectError(text, code);
  proxyErrors.add(error);
  return error;
}

/** Adds the trailer with which a gateway marks its errors. */
function marked(error: unknown): unknown {
  if (error instanceof ConnectError && !proxyErrors.has(error)) error.metadata.set("aether-gateway", "1");
  return error;
}

/** One stream of the fake gateway. */
export class FakeStream {
  readonly frames: UpstreamMessage["payload"][] = [];
  readonly init: InitConnection;
  aborted = false;
  delivered = 0n;
  #queue: Down[] = [];
  #error: ConnectError | undefined;
  #wake: () => void = () => undefined;
  #ended = false;

  constructor(
    readonly id: string,
    init: InitConnection,
    readonly token: string,
    signal: AbortSignal,
  ) {
    this.init = init;
    signal.addEventListener("abort", () => {
      this.aborted = true;
      this.#wake();
    });
  }

  push(payload: Down): void {
    this.#queue.push(payload);
    this.#wake();
  }

  /** Delivers a message that is to be acknowledged. */
  message(id: string, more: Partial<Delivered> = {}): bigint {
    this.delivered++;
    this.push({ case: "msg", value: { ...from(id), deliveryId: this.delivered, ...more } });
    return this.delivered;
  }

  /** Ends the stream with a status. */
  fail(code: Code, text: string): void {
    this.end(new ConnectError(text, code));
  }

  end(error: ConnectError): void {
    this.#error = error;
    this.#ended = true;
    this.#wake();
  }

  /** As a lost network does. */
  cut(): void {
    this.end(proxyError("network error", Code.Unknown));
  }

  get live(): boolean {
    return !this.#ended && !this.aborted;
  }

  /** The acknowledged ids: cumulative and single ones, and the refused ones. */
  get acks(): { upTo: bigint; ids: bigint[]; nacks: bigint[] } {
    const all = { upTo: 0n, ids: [] as bigint[], nacks: [] as bigint[] };
    for (const f of this.frames) {
      if (f.case !== "ack") continue;
      if (f.value.upTo > all.upTo) all.upTo = f.value.upTo;
      all.ids.push(...f.value.ids);
      all.nacks.push(...f.value.nack.map((n) => n.deliveryId));
    }
    return all;
  }

  async *run(): AsyncGenerator<MessageInitShape<typeof DownstreamMessageSchema>> {
    for (;;) {
      while (this.#queue.length > 0 && !this.aborted) yield { payload: this.#queue.shift() as Down };
      if (this.#error) throw this.#error;
      if (this.aborted) return;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }
}

/** What the fake gateway does with a call of Send, before it would execute the frame; what it throws is the call's end. */
export type Interception = (call: BrowserSend, token: string) => void | Promise<void>;

/** A gateway in this process: streams that tests script, and calls that it executes in order. */
export class FakeGateway {
  readonly streams: FakeStream[] = [];
  readonly stored: SendMessage[] = [];
  /** What ConnectionAck says beside the session's id. */
  ack: MessageInitShape<typeof ConnectionAckSchema> = { heartbeatIntervalMs: 15_000n, maxPayloadBytes: 1_000_000n };
  /** The extensions that it does not accept. */
  lacks: readonly string[] = ["urn:aether:tries"];
  /** Refuses to subscribe. */
  refuse: ((init: InitConnection, token: string) => void | Promise<void>) | undefined;
  intercept: Interception | undefined;
  /** Answers a frame; undefined leaves it to the gateway. */
  answer: ((frame: UpstreamMessage["payload"], stream: FakeStream) => Down[] | undefined) | undefined;
  #sequences = new Map<string, bigint>();
  #answered = new Map<string, Down[]>();
  #waiters: (() => void)[] = [];

  readonly transport: Transport = createRouterTransport(({ service }) => {
    service(AetherBrowser, {
      subscribe: (request, context) => this.subscribe(request, context),
      send: async (request, context) => {
        const replies: Down[] = await this.send(request, context).catch((error: unknown) => Promise.reject(marked(error)));
        return create(BrowserReplySchema, { replies: replies.map((payload) => ({ payload })) });
      },
    });
  });

  /** The last stream. */
  get stream(): FakeStream {
    const last = this.streams.at(-1);
    if (!last) throw new Error("nobody has subscribed");
    return last;
  }

  private async *subscribe(request: BrowserSubscribe, context: HandlerContext): AsyncGenerator<MessageInitShape<typeof DownstreamMessageSchema>> {
    const token = tokenOf(context);
    const init = request.init;
    try {
      if (!init) throw new ConnectError("no init", Code.InvalidArgument);
      await this.refuse?.(init, token);
      const stream = new FakeStream(`session-${this.streams.length + 1}`, init, token, context.signal);
      this.streams.push(stream);
      const negotiatedExtensions = init.extensions.map(({ uri }) => create(NegotiatedExtensionSchema, { uri, supported: !this.lacks.includes(uri) }));
      const value = { ...this.ack, negotiatedExtensions, sessionId: stream.id, resumed: init.resumeSessionId !== "" };
      yield { payload: { case: "connectionAck", value } };
      yield* stream.run();
    } catch (error) {
      throw marked(error);
    }
  }

  private async send(call: BrowserSend, context: HandlerContext): Promise<Down[]> {
    const aborted = new Promise<never>((_, reject) => {
      const abort = () => reject(new ConnectError("aborted", Code.Canceled));
      if (context.signal.aborted) abort();
      context.signal.addEventListener("abort", abort);
    });
    aborted.catch(() => undefined);
    await Promise.race([this.intercept?.(call, tokenOf(context)), aborted]);
    const stream = this.streams.find((s) => s.id === call.sessionId && s.live);
    if (!stream || !call.frame) throw new ConnectError("no such session", Code.NotFound);
    const key = `${stream.id}/${call.sequence}`;
    for (;;) {
      const known = this.#answered.get(key);
      if (known) return known;
      const last = this.#sequences.get(stream.id) ?? 0n;
      if (call.sequence === last + 1n) break;
      await new Promise<void>((resolve) => this.#waiters.push(resolve));
    }
    this.#sequences.set(stream.id, call.sequence);
    const apply = ({ payload }: UpstreamMessage): Down[] => {
      stream.frames.push(payload);
      return this.answer?.(payload, stream) ?? this.execute(payload);
    };
    // The responses to a batch arrive on the stream.
    for (const response of call.frame.batch.flatMap(apply)) stream.push(response);
    const answer = call.frame.batch.length > 0 ? [] : apply(call.frame);
    this.#answered.set(key, answer);
    this.#waiters.splice(0).forEach((f) => f());
    return answer;
  }

  private execute(frame: UpstreamMessage["payload"]): Down[] {
    switch (frame.case) {
      case "send": {
        const { requestId, messageId } = frame.value;
        const duplicate = this.stored.some((s) => s.messageId === messageId && s.targetTopic === frame.value.targetTopic);
        if (!duplicate) this.stored.push(frame.value);
        return [{ case: "receipt", value: { requestId, messageId, duplicate, status: SendReceipt_Status.STORED } }];
      }
      case "heartbeat":
        return [{ case: "heartbeat", value: {} }];
      case "reauthenticate":
        return [{ case: "reauthenticated", value: { expiresAtMs: 5000n } }];
      default:
        return [];
    }
  }
}

function tokenOf(context: HandlerContext): string {
  return (context.requestHeader.get("authorization") ?? "").replace(/^Bearer /, "");
}

/** What tests say of a message. */
export interface Delivered {
  messageId: string;
  sourceTopic: string;
  topic: string;
  payload: Uint8Array;
  workspace: string;
  redelivered: boolean;
  failedAttempts: number;
  metadata: Record<string, string>;
  deliveryId: bigint;
}

/** A message as it comes. */
export function from(id: string): Partial<Delivered> {
  return {
    messageId: id,
    sourceTopic: "ag::demo::greeter::1",
    topic: "us::alice::w",
    payload: new TextEncoder().encode(id),
    workspace: "demo",
  };
}

/** What a test has. */
export interface Bench {
  gateway: FakeGateway;
  clock: FakeClock;
  env: Environment & { wake(): void; leave(): void };
  connect(options?: Partial<ConnectOptions>): Promise<Session>;
}

/** A fake gateway, a clock, and a page. */
export function bench(): Bench {
  const gateway = new FakeGateway();
  const clock = new FakeClock();
  const env = fakePage(clock);
  return {
    gateway,
    clock,
    env,
    async connect(options = {}) {
      const session = await connectIn(env, {
        url: "http://gateway.test",
        user: "alice",
        windowId: "w",
        ...(options.tokenProvider ? {} : { token: "token" }),
        transport: () => gateway.transport,
        onListenerError: () => undefined,
        ...options,
      });
      await settled();
      return session;
    },
  };
}

/** A page without storage and locks, which wakes and leaves as a test says. */
export function fakePage(clock: FakeClock): Bench["env"] {
  const wakes = new Set<() => void>();
  const leaves = new Set<() => void>();
  return {
    clock,
    page: true,
    storage: undefined,
    locks: undefined,
    onWake(f) {
      wakes.add(f);
      return () => wakes.delete(f);
    },
    onLeave(f) {
      leaves.add(f);
      return () => leaves.delete(f);
    },
    wake: () => wakes.forEach((f) => f()),
    leave: () => leaves.forEach((f) => f()),
  };
}
