import { Stop } from "../base/stop.js";
import type { Clock } from "../clock.js";
import { sleep } from "../clock.js";

/** The timeout of a request without the time for its bytes. The gateway answers within 10 s. */
const baseTimeoutMs: number = 20_000;
/** The gateway's lowest rate for a request's body. */
const minBytesPerMs: number = 4096 / 1000;
/** Frames above this size occupy a slow link for long. */
export const largeBytes: number = 32 << 10;
/** Frames up to this size never wait, so that a worker's heartbeats keep arriving. */
const tinyBytes: number = 1 << 10;
const pollMs: number = 50;

/** The requests that carry one frame to the gateway. */
export class Upload {
  /** One of its requests has failed or has come too early. */
  retried: boolean = false;
  #request: AbortController | undefined;
  readonly #stop: Stop = new Stop();

  constructor(
    private readonly clock: Clock,
    private readonly bytes: number,
  ) {}

  /** Whether no further request may begin. */
  get stopped(): boolean {
    return this.#stop.stopped;
  }

  /** Ends the upload and its current request. */
  abort(): void {
    this.#stop.stop();
    this.#request?.abort();
  }

  /** Ends the upload for a sender that has given up. A small request may finish, because it has probably arrived. */
  abandon(): void {
    if (this.bytes > largeBytes) this.abort();
    else this.#stop.stop();
  }

  /**
   * Whether it must wait for the earlier ones of `all`. Uploads run in parallel until one needs a retry. Then they take
   * turns, because on a slow link they would keep each other below the lowest rate.
   */
  mustWait(all: Iterable<Upload>): boolean {
    if (this.bytes <= tinyBytes) return false;
    let bytesAhead: number = 0;
    let congested: boolean = false;
    for (const upload of all) {
      congested ||= upload.retried;
      if (upload === this) break;
      bytesAhead += upload.bytes;
    }
    return congested && bytesAhead > largeBytes;
  }

  pause(ms: number = pollMs): Promise<void> {
    return sleep(this.clock, ms, this.#stop.signal);
  }

  /** Runs one request. Fetch does not report an upload's progress, so the timeout allows for its size. Bytes of the response extend it. */
  async request<T>(run: (signal: AbortSignal, received: () => void) => Promise<T>): Promise<T> {
    const request: AbortController = new AbortController();
    this.#request = request;
    let progressed: boolean = false;
    const expire = (): void => {
      if (progressed) cancelTimer = this.clock.after(baseTimeoutMs, expire);
      else request.abort();
      progressed = false;
    };
    let cancelTimer: () => void = this.clock.after(baseTimeoutMs + this.bytes / minBytesPerMs, expire);
    try {
      return await run(request.signal, (): void => {
        progressed = true;
      });
    } finally {
      cancelTimer();
    }
  }
}
