import { AetherError, type Answer } from "@aether-gateway/sdk";
import { type Failure, failureOf } from "./failure.ts";
import type { Transcript } from "./transcript.ts";

/** The errors with which an answer reports its outcome. Its status event has the same facts. */
const outcomes: ReadonlySet<string> = new Set(["CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED", "CLIENT_NEEDS_INPUT"]);

/** One call, and the reader that keeps its transcript up to date. */
export class FollowedCall {
  /** The worker has lost its connection, and the gateway waits for it. */
  disconnected = false;
  /** Why the call is queued, as of the last listing. */
  queueReason = "";
  /** Why the answer cannot be read. */
  error: Failure | undefined;
  /** Of the last listing or page that had the call. */
  version = "";
  #answer: Answer | undefined;
  /** The fold of the events that were read. It replaces the transcript from a page. */
  readonly #replayed: Transcript;
  #reading = false;
  #stale = false;
  readonly #closed = new AbortController();

  constructor(
    public transcript: Transcript,
    private readonly attach: () => Promise<Answer>,
    private readonly changed: () => void,
  ) {
    this.#replayed = transcript.rewound();
  }

  get id(): string {
    return this.transcript.id;
  }

  /** Reads new events until the call ends or asks a question. */
  async follow(): Promise<void> {
    this.#stale = true;
    if (this.#reading) return;
    this.#reading = true;
    while (this.#stale && !this.#closed.signal.aborted) {
      this.#stale = false;
      await this.#read();
    }
    this.#reading = false;
  }

  async #read(): Promise<void> {
    try {
      const answer = await this.answer();
      this.error = undefined;
      for await (const event of answer.events({ signal: this.#closed.signal })) {
        this.#replayed.apply(event);
        this.transcript = this.#replayed;
        this.changed();
      }
    } catch (e) {
      if (this.#closed.signal.aborted || (e instanceof AetherError && outcomes.has(e.code))) return;
      this.error = failureOf("The answer could not be read.", e);
      this.version = ""; // the next listing retries
    } finally {
      this.changed();
    }
  }

  async answer(): Promise<Answer> {
    const answer = this.#answer ?? (await this.attach());
    this.#answer ??= answer;
    return this.#answer;
  }

  /** Stops the reading. The call continues. */
  close(): void {
    this.#closed.abort();
  }
}
