import { afterPass } from "./batch.js";
import { sleep } from "./clock.js";
import { bytesOf, textOf } from "./content.js";
import type { Deferred } from "./events.js";
import { deferred, Waker } from "./events.js";
import type { Attachment, FileOptions } from "./files.js";
import { Files } from "./files.js";
import type { WrittenOutput } from "./gen/aether/v1/application_pb.js";
import type { FileRef } from "./gen/aether/v1/file_pb.js";
import type { StoredEvent } from "./gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind } from "./gen/aether/v1/task_pb.js";
import { LiveWriter } from "./live.js";
import { invalid } from "./options.js";
import type { Rpc } from "./rpc.js";
import { byteLength, wellFormed } from "./text.js";
import type { Destination } from "./transfer.js";

/** The least time between two appends of a call that keeps up. */
const coalesceMs: number = 50;
/** The same while {@link LiveWriter.relaxed} holds. */
const relaxedMs: number = 500;
/** Beyond this many buffered bytes a write waits. */
const maxBuffered: number = 1 << 20;
/** The gateway's limit of events in one request. */
const maxAppended: number = 256;
/** What an event counts against the buffer beside its data. */
const eventCost: number = 64;

/** An event as a worker writes it. */
export type Part = Pick<StoredEvent, "kind" | "name" | "mediaType" | "data" | "step" | "childId" | "childSeq"> & { originSeq?: bigint; files?: FileRef[] };

/** A buffered event. Text stays a string until it is sent, so that joining is cheap. */
interface Buffered extends Omit<Part, "kind" | "data"> {
  content: string | Uint8Array;
  size: number;
}

/** The step or the child from which output comes. */
type Source = { step: string } | { childId: string };

/** A place in the buffer. The sender passes it when the earlier events are stored. */
interface Barrier {
  passed: Deferred<void>;
  /** The output that the sender withdraws there. */
  source: Source | undefined;
  /** Uploads the event that takes this place. It resolves with none after a failure that the handler has got. */
  upload?: (signal: AbortSignal) => Promise<Buffered[]>;
}

/** A promise that knows whether the program waits for it. */
class Watched extends Promise<void> {
  watched: boolean = false;

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  override then<A, B>(done?: ((value: undefined) => A | PromiseLike<A>) | null, failed?: ((reason: unknown) => B | PromiseLike<B>) | null): Promise<A | B> {
    this.watched = true;
    return super.then(done as () => A, failed);
  }
}

/** Validates a name that the gateway stores. */
export function checkLabel(what: string, text: string): void {
  if (typeof text !== "string" || !wellFormed(text) || text.includes("\0") || byteLength(text) > 256) {
    throw invalid(`${what} must be a well-formed string of at most 256 bytes, without NUL`);
  }
}

/** Buffers what a handler writes, and appends it with one request in flight. */
export class Output {
  /** The number of stored events. */
  offset: bigint = 0n;
  readonly files: Files;
  readonly #events: (Buffered | Barrier)[] = [];
  readonly #partial = new Map<string, string>(); // by step and output: a high surrogate whose pair is to come
  readonly #stored = new Map<string, { textBytes: number; parts: number }>(); // by output: what a replay has yet to skip
  readonly #waker: Waker = new Waker();
  #buffered: number = 0;
  #room: Deferred<void> | undefined; // set while the buffer is full
  #pause: AbortController | undefined; // set from the first append on
  #linger: AbortController | undefined; // ends the wait for relaxedMs
  readonly #live: LiveWriter;
  #check: boolean = false;
  #closed: { reason: unknown } | undefined;

  constructor(
    private readonly rpc: Rpc,
    private readonly taskId: string,
    private readonly turn: bigint,
  ) {
    this.files = new Files(rpc);
    this.#live = new LiveWriter(rpc, taskId, turn);
  }

  /** Whether an output of a step ends inside a character. "" means the output outside steps, here and in the writes. */
  incomplete(step: string): boolean {
    return [...this.#partial.keys()].some((key: string): boolean => key.startsWith(`${step}\0`));
  }

  /** Drops the beginning of the output outside steps, which earlier turns have stored. */
  skip(written: readonly WrittenOutput[]): void {
    for (const { name, textBytes, parts } of written) this.#stored.set(name, { textBytes: Number(textBytes), parts: Number(parts) });
  }

  text(name: string, text: string, step: string): Promise<void> {
    checkLabel("the output's name", name);
    if (typeof text !== "string") throw invalid("the text is not a string");
    if (this.#closed) return this.room();
    const key: string = `${step}\0${name}`;
    text = (this.#partial.get(key) ?? "") + text;
    const cut: number = /[\uD800-\uDBFF]/.test(text.slice(-1)) ? text.length - 1 : text.length;
    if (!wellFormed(text.slice(0, cut))) throw invalid("the text has a lone surrogate, which UTF-8 cannot encode");
    this.#partial.delete(key);
    if (cut < text.length) this.#partial.set(key, text.slice(cut));
    text = text.slice(0, cut);
    const stored = step === "" ? this.#stored.get(name) : undefined;
    if (stored?.textBytes) {
      const { read, written } = new TextEncoder().encodeInto(text, new Uint8Array(Math.min(stored.textBytes, 3 * text.length)));
      stored.textBytes = read < text.length ? 0 : stored.textBytes - written;
      text = text.slice(read);
    }
    const limit: number = Math.max(this.rpc.maxPayload, 4);
    while (text !== "") {
      const { read, written } = new TextEncoder().encodeInto(text, new Uint8Array(Math.min(limit, 3 * text.length)));
      this.add({ name, mediaType: "", content: text.slice(0, read), size: written, step, childId: "", childSeq: 0n });
      text = text.slice(read);
    }
    return this.room();
  }

  data(name: string, mediaType: string, data: Uint8Array | string, step: string): Promise<void> {
    const content: Uint8Array = bytesOf("the content", data, this.rpc.maxContent);
    checkLabel("the output's name", name);
    checkLabel("the media type", mediaType);
    if (mediaType === "") throw invalid("the media type is empty");
    if (content.length > this.rpc.maxPayload) return this.upload(name, step, async (to) => (await this.files.spill({ mediaType, data: content }, to)).files);
    const stored = step === "" ? this.#stored.get(name) : undefined;
    if (stored?.parts) stored.parts--;
    else if (!this.#closed) this.add({ name, mediaType, content, size: content.length, step, childId: "", childSeq: 0n });
    return this.room();
  }

  file(file: Attachment, options: FileOptions, step: string): Promise<void> {
    return this.upload("", step, async (to) => [await this.files.store(file, { ...options, ...to })]);
  }

  /** Adds a part that is a file, in the order of the writes. A failure that the handler does not wait for fails the attempt. */
  private upload(name: string, step: string, store: (to: Destination) => Promise<FileRef[]>): Promise<void> {
    const stored = step === "" ? this.#stored.get(name) : undefined;
    if (stored?.parts) {
      stored.parts--;
      return this.room();
    }
    if (this.#closed) return this.room();
    const passed: Deferred<void> = deferred();
    const result: Watched = new Watched((resolve) => resolve(passed.promise));
    result.catch((): void => undefined);
    result.watched = false;
    const upload = async (signal: AbortSignal): Promise<Buffered[]> => {
      try {
        const files: FileRef[] = await store({ taskId: this.taskId, signal, patient: true });
        this.#buffered += eventCost;
        return [{ name, mediaType: "", content: new Uint8Array(), size: 0, step, childId: "", childSeq: 0n, files }];
      } catch (e) {
        if (!result.watched) throw e;
        passed.reject(e);
        return [];
      }
    };
    this.#events.push({ passed, source: undefined, upload });
    this.#waker.wake();
    return result;
  }

  /** Copies an output event of a child. */
  relay(childId: string, { kind, name, mediaType, data, seq, originSeq, files }: StoredEvent): Promise<void> {
    const content: string | Uint8Array = kind === Kind.TEXT ? textOf("", data) : data.slice();
    if (!this.#closed) this.add({ name, mediaType, content, size: data.length, step: "", childId, childSeq: seq, originSeq, files });
    return this.room();
  }

  /** Resolves when the output so far is stored. */
  flush(): Promise<void> {
    return this.barrier(undefined);
  }

  /** Voids the output so far of a step or a child. Later output follows it. */
  withdraw(source: Source): Promise<void> {
    return this.barrier(source);
  }

  private barrier(source: Source | undefined): Promise<void> {
    if (this.#closed) return this.room();
    const passed: Deferred<void> = deferred();
    this.#events.push({ passed, source });
    this.#pause?.abort();
    this.#waker.wake();
    return passed.promise;
  }

  /** Makes the sender ask the gateway whether the turn still holds. */
  recheck(): void {
    this.#check = true;
    this.readerJoined();
    this.#waker.wake();
  }

  readerJoined(): void {
    this.#live.forgetAudience();
    this.#linger?.abort();
  }

  /** Rejects further writes, and lets {@link send} finish. */
  close(reason: unknown): void {
    if (!this.#closed && !this.#pause) this.rpc.pieces?.drop(this.taskId); // the last operation carries all the output
    this.#closed ??= { reason };
    this.#room?.reject(reason);
    this.#pause?.abort();
    this.#waker.wake();
  }

  /** Appends the output until it is closed, and returns the events that are left for the turn's last operation. */
  async send(signal: AbortSignal): Promise<Part[]> {
    try {
      return await this.append(signal);
    } catch (e) {
      this.close(e);
      for (const event of this.#events) if ("passed" in event) event.passed.reject(e);
      throw e;
    }
  }

  private async append(signal: AbortSignal): Promise<Part[]> {
    for (;;) {
      while (this.#events.length === 0 && !this.#check && !this.#closed) await this.#waker.next();
      const [first] = this.#events;
      if (first && "passed" in first) {
        const value = { taskId: this.taskId, turn: this.turn, ...first.source };
        if (first.source) await this.rpc.request({ case: "voidOutput", value }, "callDone", { patient: true, signal });
        this.#events.splice(0, 1, ...(first.upload ? await first.upload(signal) : []));
        first.passed.resolve();
        continue;
      }
      // A handler that returns in this pass needs no append.
      if (!this.#pause && !this.#closed) await new Promise<void>(afterPass);
      const events: Part[] = this.take();
      const more: boolean = this.#events.length > 0;
      if (this.#closed && !more) return events;
      this.#pause = new AbortController();
      const paced: Promise<void> = sleep(this.rpc.clock, coalesceMs, this.#pause.signal);
      if (more) this.#pause.abort();
      const value = { taskId: this.taskId, turn: this.turn, offset: this.offset, events };
      this.#live.beginAppend();
      const { audience } = await this.rpc.request({ case: "appendTaskEvents", value }, "appendTaskEvents", { patient: true, signal });
      this.#live.endAppend(audience);
      this.offset += BigInt(events.length);
      await paced;
      if (this.#live.relaxed && !this.#pause.signal.aborted) {
        this.#linger = this.#pause;
        await sleep(this.rpc.clock, relaxedMs - coalesceMs, this.#linger.signal);
      }
    }
  }

  private show({ name, mediaType, content, size, originSeq }: Buffered, joined: boolean): void {
    this.#live.add(name, typeof content === "string" && mediaType === "" && !originSeq ? content : undefined, size, joined);
    if (!this.#live.relaxed) this.#linger?.abort();
  }

  /** Buffers an event. Text joins the text before it, if both have the same output and source and neither is repeated. */
  private add(event: Buffered): void {
    const last: Buffered | Barrier | undefined = this.#events.at(-1);
    if (last && "content" in last && typeof last.content === "string" && typeof event.content === "string" && last.size + event.size <= this.rpc.maxPayload) {
      if (last.name === event.name && last.mediaType === event.mediaType && last.step === event.step && last.childId === event.childId && !last.originSeq && !event.originSeq) {
        last.content += event.content;
        last.size += event.size;
        last.childSeq = event.childSeq;
        this.#buffered += event.size;
        this.show(event, true);
        return;
      }
    }
    this.#events.push(event);
    this.#buffered += eventCost + event.size;
    this.show(event, false);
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
    for (const event of this.#events) {
      if ("passed" in event) break;
      const { content, size: own, ...fields } = event;
      if (parts.length === maxAppended || (parts.length > 0 && size + own > this.rpc.maxPayload)) break;
      size += own;
      parts.push({ ...fields, ...(typeof content === "string" ? { kind: Kind.TEXT, data: new TextEncoder().encode(content) } : { kind: Kind.DATA, data: content }) });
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
