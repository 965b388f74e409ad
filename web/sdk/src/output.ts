import { sleep } from "./clock.js";
import type { Deferred } from "./events.js";
import { deferred, Waker } from "./events.js";
import { StoredEvent_Kind as Kind } from "./gen/aether/v1/task_pb.js";
import { invalid } from "./options.js";
import type { Rpc } from "./rpc.js";
import { byteLength, wellFormed } from "./text.js";

/** The least time between two appends of a call that keeps up. */
const coalesceMs: number = 50;
/** Beyond this many buffered bytes a write waits. */
const maxBuffered: number = 1 << 20;
/** The gateway's limit of events in one request. */
const maxAppended: number = 256;
/** What an event counts against the buffer beside its data. */
const eventCost: number = 64;

/** An event as a worker writes it. */
export interface Part {
  kind: Kind;
  name: string;
  mediaType: string;
  data: Uint8Array;
}

/** A buffered event. Text stays a string until it is sent, so that joining is cheap. */
interface Buffered {
  name: string;
  mediaType: string;
  content: string | Uint8Array;
  size: number;
}

function checkLabel(what: string, text: string): void {
  if (typeof text !== "string" || !wellFormed(text) || text.includes("\0") || byteLength(text) > 256) {
    throw invalid(`${what} must be a well-formed string of at most 256 bytes, without NUL`);
  }
}

/** Buffers what a handler writes, and appends it with one request in flight. */
export class Output {
  /** The number of stored events. */
  offset: bigint = 0n;
  readonly #events: Buffered[] = [];
  readonly #partial = new Map<string, string>(); // by output: a high surrogate whose pair is to come
  readonly #waker: Waker = new Waker();
  #buffered: number = 0;
  #room: Deferred<void> | undefined; // set while the buffer is full
  #pause: AbortController | undefined;
  #check: boolean = false;
  #closed: { reason: unknown } | undefined;

  constructor(
    private readonly rpc: Rpc,
    private readonly taskId: string,
    private readonly turn: bigint,
  ) {}

  /** Whether an output ends inside a character. */
  get incomplete(): boolean {
    return this.#partial.size > 0;
  }

  text(name: string, text: string): Promise<void> {
    checkLabel("the output's name", name);
    if (typeof text !== "string") throw invalid("the text is not a string");
    if (this.#closed) return this.room();
    text = (this.#partial.get(name) ?? "") + text;
    const cut: number = /[\uD800-\uDBFF]/.test(text.slice(-1)) ? text.length - 1 : text.length;
    if (!wellFormed(text.slice(0, cut))) throw invalid("the text has a lone surrogate, which UTF-8 cannot encode");
    this.#partial.delete(name);
    if (cut < text.length) this.#partial.set(name, text.slice(cut));
    const limit: number = Math.max(this.rpc.maxPayload, 4);
    for (text = text.slice(0, cut); text !== ""; ) {
      const { read, written } = new TextEncoder().encodeInto(text, new Uint8Array(Math.min(limit, 3 * text.length)));
      const last: Buffered | undefined = this.#events.at(-1);
      if (typeof last?.content === "string" && last.name === name && last.size + written <= limit) {
        last.content += text.slice(0, read);
        last.size += written;
        this.#buffered += written;
      } else {
        this.add({ name, mediaType: "", content: text.slice(0, read), size: written });
      }
      text = text.slice(read);
    }
    return this.room();
  }

  data(name: string, mediaType: string, data: Uint8Array): Promise<void> {
    checkLabel("the output's name", name);
    checkLabel("the media type", mediaType);
    if (mediaType === "") throw invalid("the media type is empty");
    if (!this.#closed) this.add({ name, mediaType, content: data, size: data.length });
    return this.room();
  }

  /** Makes the sender ask the gateway whether the turn still holds. */
  recheck(): void {
    this.#check = true;
    this.#waker.wake();
  }

  /** Rejects further writes, and lets {@link send} finish. */
  close(reason: unknown): void {
    this.#closed ??= { reason };
    this.#room?.reject(reason);
    this.#pause?.abort();
    this.#waker.wake();
  }

  /** Appends the output until it is closed, and returns the events that are left for the turn's last operation. */
  async send(signal: AbortSignal): Promise<Part[]> {
    for (;;) {
      while (this.#events.length === 0 && !this.#check && !this.#closed) await this.#waker.next();
      const events: Part[] = this.take();
      const more: boolean = this.#events.length > 0;
      if (this.#closed && !more) return events;
      this.#pause = new AbortController();
      const paced: Promise<void> = sleep(this.rpc.clock, coalesceMs, this.#pause.signal);
      if (more) this.#pause.abort();
      const value = { taskId: this.taskId, turn: this.turn, offset: this.offset, events };
      await this.rpc.request({ case: "appendTaskEvents", value }, "appendTaskEvents", { patient: true, signal });
      this.offset += BigInt(events.length);
      await paced;
    }
  }

  private add(event: Buffered): void {
    this.#events.push(event);
    this.#buffered += eventCost + event.size;
    this.#waker.wake();
  }

  /** Resolves when the buffer has room. A program need not await it, so its rejection may go unheard. */
  private room(): Promise<void> {
    if (!this.#closed && this.#buffered < maxBuffered) return Promise.resolve();
    this.#room ??= deferred();
    if (this.#closed) this.#room.reject(this.#closed.reason);
    this.#pause?.abort();
    return this.#room.promise;
  }

  /** Removes the events of the next request. */
  private take(): Part[] {
    const parts: Part[] = [];
    let size: number = 0;
    for (const { name, mediaType, content, size: own } of this.#events) {
      if (parts.length === maxAppended || (parts.length > 0 && size + own > this.rpc.maxPayload)) break;
      size += own;
      parts.push({ name, mediaType, ...(typeof content === "string" ? { kind: Kind.TEXT, data: new TextEncoder().encode(content) } : { kind: Kind.DATA, data: content }) });
    }
    this.#events.splice(0, parts.length);
    this.#buffered -= size + parts.length * eventCost;
    this.#check = false;
    if (this.#buffered < maxBuffered) {
      this.#room?.resolve();
      this.#room = undefined;
    }
    return parts;
  }
}
