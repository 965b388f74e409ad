import type { Deferred } from "../events.js";
import { deferred } from "../events.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import type { Frame, Uplink } from "../uplink.js";

/** The gateway's limits of a batch. A larger frame travels alone. */
const maxFrames: number = 64;
const maxBytes: number = 32 << 10;

const { setImmediate } = globalThis as { setImmediate?: (run: () => void) => unknown };

/** Runs a function after this pass of the event loop. A browser uses a microtask, because a closing page has no further pass. */
export function afterPass(run: () => void): void {
  (setImmediate ?? queueMicrotask)(run);
}

/** Sends the frames of one pass of the event loop in one request. */
export class Batcher {
  #frames: Frame[] = [];
  #bytes: number = 0;
  #sent: Deferred<DownstreamMessage[]> = deferred();

  constructor(private readonly uplink: Pick<Uplink, "send">) {}

  /** Queues a frame of at most `size` bytes. Unless it travels alone, the result is empty and the response arrives on the stream. */
  post(frame: Frame, size: number): Promise<DownstreamMessage[]> {
    if (this.#frames.length === maxFrames || this.#bytes + size > maxBytes) this.flush();
    if (this.#frames.push(frame) === 1) afterPass((): void => this.flush());
    this.#bytes += size;
    return this.#sent.promise;
  }

  /** Sends the queued frames now. */
  flush(): void {
    const frames: Frame[] = this.#frames;
    if (!frames[0]) return;
    const bytes: number = this.#bytes;
    const { resolve, reject } = this.#sent;
    this.#frames = [];
    this.#bytes = 0;
    this.#sent = deferred();
    this.uplink.send(frames.length === 1 ? frames[0] : frames, bytes).then(resolve, reject);
  }
}
