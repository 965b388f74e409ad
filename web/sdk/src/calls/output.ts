import { byteLength, wellFormed } from "../base/text.js";
import { sleep } from "../clock.js";
import { afterPass } from "../connection/batch.js";
import type { Deferred } from "../events.js";
import { deferred, Waker } from "../events.js";
import type { FileRef } from "../gen/aether/v1/file_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import { bytesOf, textOf } from "./content.js";
import type { Attachment, FileOptions } from "./files.js";
import { Files } from "./files.js";
import { LiveWriter } from "./live.js";
import type { Buffered, Part } from "./part.js";
import { partOf } from "./part.js";
import type { Rpc } from "./rpc.js";
import type { StepCopy } from "./stepcopy.js";
import type { Destination } from "./transfer.js";

/** The least time between two appends of a call that keeps up. */
const coalesceMs: number = 50;
/** The least time between two appends while all readers get the text live, and so need no append. */
const relaxedMs: number = 500;
/** Beyond this many buffered bytes a write waits. */
const maxBuffered: number = 1 << 20;
/** The gateway's limit of events in one request. */
const maxAppended: number = 256;
/** What an event counts against the buffer beside its data. */
const eventCost: number = 64;

/** The step or the child from which output comes. */
type Source = { step: string } | { childId: string };

/** What the sender does at a barrier. It resolves with the events that take this place. */
type Act = (signal: AbortSignal) => Promise<Buffered[]>;

/** A place in the buffer. The sender passes it when the earlier events are stored. */
interface Barrier {
  passed: Deferred<void>;
  act?: Act;
  /** Stores the events around this place, instead of an append. */
  carry?: (events: Part[]) => Promise<void>;
}

/** One write outside steps: a text, a part, or with neither a file. */
export interface Piece {
  name: string;
  text?: string;
  part?: { mediaType: string; data: Uint8Array };
  /** Buffers it, without the first bytes of a text. */
  write(skippedBytes: number): void;
}

/** Decides which writes of a resumable call are new. */
export interface OutputFilter {
  add(piece: Piece): void;
  /** Precedes the output of a step or a child. */
  settle(): void;
  /** A write outside steps waits for the gateway. */
  blocked(until: Promise<void>): void;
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
  filter: OutputFilter | undefined;
  /** The seq of the last event that was relayed, by child id. */
  readonly relayed = new Map<string, bigint>();
  /** The steps that have valid output from this turn. An empty text or a failed upload is none. */
  readonly writers = new Set<string>();
  /** What each running step has written, in a call with an order. */
  readonly copies = new Map<string, StepCopy>();
  /** The handler has written to the main output outside steps, or has reached a stored step with output. */
  handlerWrote: boolean = false;
  readonly #events: (Buffered | Barrier)[] = [];
  readonly #partial = new Map<string, string>(); // by step and output: a high surrogate whose pair is to come
  readonly #waker: Waker = new Waker();
  #buffered: number = 0;
  #room: Deferred<void> | undefined; // set while the buffer is full
  #pause: AbortController | undefined; // set from the first append on
  #linger: AbortController | undefined; // ends the wait for relaxedMs
  readonly #live: LiveWriter;
  #check: boolean = false;
  /** What `publish` will buffer. */
  #withheld: (() => void)[] | undefined;
  #closed: { reason: unknown } | undefined;

  constructor(
    private readonly rpc: Rpc,
    private readonly taskId: string,
    private readonly turn: bigint,
  ) {
    this.files = new Files(rpc);
    this.#live = new LiveWriter(rpc, taskId, turn);
  }

  /** Whether the call has output that may be its answer. A replay knows only whether a step has written, and not to which output. */
  get hasAnswer(): boolean {
    return this.handlerWrote || this.relayed.size > 0 || [...this.writers].some((step: string): boolean => step !== "");
  }

  /** Keeps further output, and changes of the stored output, in memory until {@link publish}. */
  withhold(): void {
    this.#withheld = [];
  }

  publish(): void {
    const withheld: (() => void)[] = this.#withheld ?? [];
    this.#withheld = undefined;
    for (const buffer of withheld) buffer();
  }

  /** Whether an output of a step ends inside a character. "" means the output outside steps, here and in the writes. */
  incomplete(step: string): boolean {
    return [...this.#partial.keys()].some((key: string): boolean => key.startsWith(`${step}\0`));
  }

  text(name: string, text: string, step: string): Promise<void> {
    checkLabel("the output's name", name);
    if (typeof text !== "string") throw invalid("the text is not a string");
    if (this.#closed && !this.copies.has(step)) return this.room();
    const key: string = `${step}\0${name}`;
    text = (this.#partial.get(key) ?? "") + text;
    const cut: number = /[\uD800-\uDBFF]/.test(text.slice(-1)) ? text.length - 1 : text.length;
    if (!wellFormed(text.slice(0, cut))) throw invalid("the text has a lone surrogate, which UTF-8 cannot encode");
    this.#partial.delete(key);
    if (cut < text.length) this.#partial.set(key, text.slice(cut));
    const whole: string = text.slice(0, cut);
    if (whole === "") return this.room();
    return this.write(step, { name, text: whole, write: (skippedBytes) => this.addText(name, whole, step, skippedBytes) });
  }

  private write(step: string, piece: Piece): Promise<void> {
    this.handlerWrote ||= step === "" && piece.name === "";
    if (this.#closed) {
      if (this.copies.has(step) && (piece.text || piece.part)) piece.write(0);
    } else if (this.filter && step === "") {
      this.filter.add(piece);
      if (this.#buffered >= maxBuffered) this.filter.blocked(this.room());
    } else {
      this.filter?.settle();
      piece.write(0);
    }
    return this.room();
  }

  private addText(name: string, text: string, step: string, skippedBytes: number): void {
    if (skippedBytes > 0) text = text.slice(new TextEncoder().encodeInto(text, new Uint8Array(skippedBytes)).read);
    const limit: number = Math.max(this.rpc.maxPayload, 4);
    while (text !== "") {
      const { read, written } = new TextEncoder().encodeInto(text, new Uint8Array(Math.min(limit, 3 * text.length)));
      this.add({ name, mediaType: "", content: text.slice(0, read), size: written, step, childId: "", childSeq: 0n });
      text = text.slice(read);
    }
  }

  data(name: string, mediaType: string, data: Uint8Array | string, step: string): Promise<void> {
    const content: Uint8Array = bytesOf("the content", data);
    checkLabel("the output's name", name);
    checkLabel("the media type", mediaType);
    if (mediaType === "") throw invalid("the media type is empty");
    if (content.length > this.rpc.maxPayload) return this.upload(name, step, async (to) => (await this.files.spill({ mediaType, data: content }, to)).files);
    const write = (): void => this.add({ name, mediaType, content, size: content.length, step, childId: "", childSeq: 0n });
    return this.write(step, { name, part: { mediaType, data: content }, write });
  }

  file(file: Attachment, options: FileOptions, step: string): Promise<void> {
    return this.upload("", step, async (to) => [await this.files.store(file, { ...options, ...to })]);
  }

  /** Adds a part that is a file, in the order of the writes. A failure that the handler does not wait for fails the attempt. */
  private upload(name: string, step: string, store: (to: Destination) => Promise<FileRef[]>): Promise<void> {
    let uploaded: Promise<void> | undefined;
    const write = (): void => {
      uploaded = this.addUpload(name, step, store);
    };
    const room: Promise<void> = this.write(step, { name, write });
    return uploaded ?? room;
  }

  private addUpload(name: string, step: string, store: (to: Destination) => Promise<FileRef[]>): Promise<void> {
    const passed: Deferred<void> = deferred();
    const result: Watched = new Watched((resolve) => resolve(passed.promise));
    result.catch((): void => undefined);
    result.watched = false;
    const files: FileRef[] = [];
    const event: Buffered = { name, mediaType: "", content: new Uint8Array(), size: 0, step, childId: "", childSeq: 0n, files };
    this.copies.get(step)?.add(event);
    const upload = async (signal: AbortSignal): Promise<Buffered[]> => {
      try {
        files.push(...(await store({ taskId: this.taskId, signal, patient: true })));
        this.#buffered += eventCost;
        this.writers.add(step);
        return [event];
      } catch (e) {
        if (!result.watched) throw e;
        passed.reject(e);
        return [];
      }
    };
    this.#events.push({ passed, act: this.#withheld ? this.withholdResult(upload) : upload });
    if (step === "") this.filter?.blocked(passed.promise);
    this.#waker.wake();
    return result;
  }

  /** The handler may wait for an upload, so that runs at once. Only its event waits for {@link publish}. */
  private withholdResult(upload: Act): Act {
    const events: Buffered[] = [];
    this.#withheld?.push(() => void this.enqueue({ act: async () => events }));
    return async (signal) => {
      events.push(...(await upload(signal)));
      return [];
    };
  }

  /** Copies an output event of a child. */
  relay(childId: string, { kind, name, mediaType, data, seq, originSeq, files }: StoredEvent): Promise<void> {
    const content: string | Uint8Array = kind === Kind.TEXT ? textOf("", data) : data.slice();
    this.filter?.settle();
    this.relayed.set(childId, seq);
    if (!this.#closed) this.add({ name, mediaType, content, size: data.length, step: "", childId, childSeq: seq, originSeq, files });
    return this.room();
  }

  /** Resolves when the output so far is stored. */
  flush(): Promise<void> {
    return this.enqueue({});
  }

  /** Resolves when the output so far is stored. To save a request, `carry` stores the last events together with its own data. No append is in flight meanwhile. */
  flushWith(carry: (events: Part[]) => Promise<void>): Promise<void> {
    return this.enqueue({ carry });
  }

  /** Voids the output so far of a step or a child. Later output follows it. */
  withdraw(source: Source): Promise<void> {
    for (const key of this.#partial.keys()) if ("step" in source && key.startsWith(`${source.step}\0`)) this.#partial.delete(key);
    const value = { taskId: this.taskId, turn: this.turn, ...source };
    return this.changeStored((signal) => {
      if ("step" in source) this.writers.delete(source.step);
      return this.rpc.request({ case: "voidOutput", value }, "callDone", { patient: true, signal });
    });
  }

  /** Appends the output that a step or a child last had, or without a source voids all output. */
  repair(restore: Source | undefined): void {
    void this.changeStored((signal) => {
      const value = { taskId: this.taskId, turn: this.turn, offset: this.offset, ...(restore && { restore }) };
      return this.rpc.request({ case: "repairOutput", value }, "callDone", { patient: true, signal });
    });
  }

  /** Stores the output so far, and delays later output until `resume`. */
  pause(): { flushed: Promise<void>; resume: () => void } {
    const [flushed, resumed] = [this.flush(), deferred<void>()];
    void this.barrier(() => resumed.promise);
    return { flushed, resume: resumed.resolve };
  }

  private changeStored(request: (signal: AbortSignal) => Promise<unknown>): Promise<void> {
    if (!this.#withheld) return this.barrier(request);
    this.#withheld.push(() => void this.barrier(request));
    return Promise.resolve();
  }

  private barrier(work: (signal: AbortSignal) => Promise<unknown>): Promise<void> {
    return this.enqueue({ act: (signal) => work(signal).then(() => []) });
  }

  private enqueue(barrier: Omit<Barrier, "passed">): Promise<void> {
    if (this.#closed) return this.room();
    const passed: Deferred<void> = deferred();
    this.#events.push({ passed, ...barrier });
    this.#pause?.abort();
    this.#waker.wake();
    return passed.promise;
  }

  /** Makes the sender ask the gateway whether this worker still owns the turn. */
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
      if (first && "passed" in first && !first.carry) {
        this.#events.splice(0, 1, ...(first.act ? await first.act(signal) : []));
        first.passed.resolve();
        continue;
      }
      // A handler or a step that returns in this pass needs no append.
      if ((!this.#pause || this.filter) && !this.#closed) await new Promise<void>(afterPass);
      const { events, carriers } = this.take();
      if (carriers.length > 0) {
        await this.carry(events, carriers);
        continue;
      }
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

  /** The carriers begin together, so that they share a write. A reader would otherwise see one step's last output before its result is stored. */
  private async carry(events: Part[], carriers: Barrier[]): Promise<void> {
    this.#live.beginAppend();
    try {
      await Promise.all(carriers.map(({ carry }, index) => carry?.(index === 0 ? events : [])));
    } catch (e) {
      for (const { passed } of carriers) passed.reject(e);
      throw e;
    }
    this.offset += BigInt(events.length);
    for (const { passed } of carriers) passed.resolve();
  }

  private show({ name, mediaType, content, size, originSeq }: Buffered, joined: boolean): void {
    this.#live.add(name, typeof content === "string" && mediaType === "" && !originSeq ? content : undefined, size, joined);
    if (!this.#live.relaxed) this.#linger?.abort();
  }

  /** Buffers an event. Text joins the text before it, if both have the same output and source and neither is repeated. */
  private add(event: Buffered): void {
    if (this.#withheld) {
      this.#withheld.push(() => this.add(event));
      return;
    }
    const copy: StepCopy | undefined = this.copies.get(event.step);
    copy?.add(event);
    if (copy && this.#closed) return;
    this.writers.add(event.step);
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

  /** Removes the events of the next request, and the barriers among them that can carry them. */
  private take(): { events: Part[]; carriers: Barrier[] } {
    const carriers: Barrier[] = [];
    const parts: Part[] = [];
    let size: number = 0;
    for (const event of this.#events) {
      if ("passed" in event) {
        if (!event.carry) break;
        carriers.push(event);
        continue;
      }
      if (parts.length === maxAppended || (parts.length > 0 && size + event.size > this.rpc.maxPayload)) break;
      size += event.size;
      parts.push(partOf(event));
    }
    this.#events.splice(0, parts.length + carriers.length);
    this.#buffered -= size + parts.length * eventCost;
    this.#check = false;
    if (this.#buffered < maxBuffered) {
      this.#room?.resolve();
      this.#room = undefined;
    }
    return { events: parts, carriers };
  }
}
