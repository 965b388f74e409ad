import type { MessageInitShape } from "@bufbuild/protobuf";
import { create } from "@bufbuild/protobuf";
import type { HandlerContext, Transport } from "@connectrpc/connect";
import { Code, ConnectError, createRouterTransport } from "@connectrpc/connect";
import type { BrowserSend, BrowserSubscribe } from "../src/gen/aether/v1/browser_pb.js";
import { AetherBrowser, BrowserReplySchema } from "../src/gen/aether/v1/browser_pb.js";
import type { ConnectionAckSchema, InitConnection } from "../src/gen/aether/v1/connection_pb.js";
import type { DownstreamMessageSchema, UpstreamMessage } from "../src/gen/aether/v1/gateway_pb.js";
import type { SendMessage } from "../src/gen/aether/v1/messaging_pb.js";
import { SendReceipt_Status } from "../src/gen/aether/v1/messaging_pb.js";
import { FakeClock, settled } from "./clock.js";
import type { Environment } from "../src/environment.js";
import { extensions } from "../src/connection/extensions.js";
import type { ConnectOptions } from "../src/options.js";
import type { Session } from "../src/session.js";
import { connectIn } from "../src/session.js";

export type Down = NonNullable<MessageInitShape<typeof DownstreamMessageSchema>["payload"]>;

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
  ) {
    this.init = init;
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
    this.#error = new ConnectError(text, code);
    this.#ended = true;
    this.#wake();
  }

  /** As a lost network does. */
  cut(): void {
    this.fail(Code.Unknown, "network error");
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

  async *run(signal: AbortSignal): AsyncGenerator<MessageInitShape<typeof DownstreamMessageSchema>> {
    signal.addEventListener("abort", () => {
      this.aborted = true;
      this.#wake();
    });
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
  ack: MessageInitShape<typeof ConnectionAckSchema> = { heartbeatIntervalMs: 15_000n, maxPayloadBytes: 1000n };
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
      send: async (request, context) => create(BrowserReplySchema, { replies: (await this.send(request, context)).map((payload) => ({ payload })) }),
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
    if (!init) throw new ConnectError("no init", Code.InvalidArgument);
    await this.refuse?.(init, token);
    const stream = new FakeStream(`session-${this.streams.length + 1}`, init, token);
    this.streams.push(stream);
    yield { payload: { case: "connectionAck", value: { ...this.ack, sessionId: stream.id, resumed: init.resumeSessionId !== "" } } };
    yield* stream.run(context.signal);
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
    const frame = call.frame.payload;
    stream.frames.push(frame);
    const answer = this.answer?.(frame, stream) ?? this.execute(frame);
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

/** A {@link bench} whose gateway accepts all extensions. */
export function extendedBench(): Bench {
  const b: Bench = bench();
  b.gateway.ack = { heartbeatIntervalMs: 15_000n, negotiatedExtensions: extensions.map((uri) => ({ uri, supported: true })) };
  return b;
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
