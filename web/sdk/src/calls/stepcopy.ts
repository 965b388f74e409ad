import type { FileRef } from "../gen/aether/v1/file_pb.js";
import type { Buffered, Part } from "./part.js";
import { partOf } from "./part.js";

/** The gateway's limit of a call's output. */
const maxBytes: number = 16 << 20;
const partBytes: number = 64;

/**
 * All that one try of a step has written, because Stop may end the call before that is stored. It also has the writes
 * that Stop has rejected, which a step need not await. Beyond the limit it stops, and the gateway then rejects it.
 */
export class StepCopy {
  readonly #events: Buffered[] = [];
  #size: number = 0;

  constructor(private readonly maxPayload: number) {}

  add(event: Buffered): void {
    if (this.#size > maxBytes) return;
    this.#size += event.size;
    const last: Buffered | undefined = this.#events.at(-1);
    if (typeof last?.content === "string" && typeof event.content === "string" && last.name === event.name && last.size + event.size <= this.maxPayload) {
      last.content += event.content;
      last.size += event.size;
    } else {
      this.#events.push({ ...event });
      this.#size += partBytes;
    }
  }

  /** Omits the files whose upload has not ended. */
  parts(): Part[] {
    return this.#events.filter(({ files }: { files?: FileRef[] }): boolean => files?.length !== 0).map(partOf);
  }
}
