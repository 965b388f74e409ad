import type { CallStep, EndedWait, WrittenOutput } from "./gen/aether/v1/application_pb.js";
import type { Run } from "./run.js";

/** What the earlier turns of a resumable call have stored. The gateway's limits on a call bound it. */
export class Journal {
  /** By name. */
  readonly steps = new Map<string, CallStep>();
  readonly written: WrittenOutput[] = [];
  /** The seq of the last event that was relayed, by child id. */
  readonly relayed = new Map<string, bigint>();
  readonly #waits = new Map<string, EndedWait[]>(); // by key, oldest first

  /** Reads all pages. */
  async read(run: Run): Promise<void> {
    let pageToken: string = "";
    do {
      const page = await run.request({ case: "readJournal", value: { ...run.fence, pageToken } }, "journal");
      for (const step of page.steps) this.steps.set(step.name, step);
      for (const [child, seq] of Object.entries(page.relayed)) this.relayed.set(child, seq);
      for (const wait of page.waits) {
        if (!this.#waits.get(wait.key)?.push(wait)) this.#waits.set(wait.key, [wait]);
      }
      this.written.push(...page.written);
      pageToken = page.nextPageToken;
    } while (pageToken !== "");
  }

  /** Removes and returns the oldest wait with a key. */
  takeWait(key: string): EndedWait | undefined {
    return this.#waits.get(key)?.shift();
  }
}

/** The SHA-256 of a text, in base64url. */
export async function digest(text: string): Promise<string> {
  const hash: Uint8Array = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text)));
  return btoa(String.fromCharCode(...hash)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
