import type { ModelMessage } from "ai";
import type { Call } from "../call.js";
import { decode, encode } from "./codec.js";

const prefix: string = "ai/";

const padded = (n: number): string => String(n).padStart(6, "0");

/** The messages of a conversation in `call.state`. Each call stores only its own, in chunks with the keys ai/POSITION/CALL/CHUNK. */
export class Memory {
  /** The messages of the earlier calls. */
  readonly messages: ModelMessage[] = [];
  #position: number = 0;
  /** What a run of this call has stored before its worker died. */
  readonly #ownKeys: string[] = [];

  private constructor(private readonly call: Call) {}

  static async load(call: Call): Promise<Memory> {
    const memory: Memory = new Memory(call);
    const chunksByCall = new Map<string, BlobPart[]>();
    for await (const { key, value } of call.state.list(prefix)) {
      const [, , callId = ""] = key.split("/");
      if (callId === call.id) memory.#ownKeys.push(key);
      else chunksByCall.set(callId, [...(chunksByCall.get(callId) ?? []), value as BlobPart]);
    }
    for (const chunks of chunksByCall.values()) {
      const joined: ArrayBuffer = await new Blob(chunks).arrayBuffer();
      memory.messages.push(...decode<ModelMessage[]>(new Uint8Array(joined)));
    }
    memory.#position = chunksByCall.size;
    return memory;
  }

  /** Stores the messages of this call. */
  async save(messages: ModelMessage[], chunkBytes: number): Promise<void> {
    const { id, state } = this.call;
    const data: Uint8Array = encode(messages);
    for (const key of this.#ownKeys) await state.delete(key);
    for (let chunk = 0; chunk * chunkBytes < data.length; chunk++) {
      await state.put(`${prefix}${padded(this.#position)}/${id}/${padded(chunk)}`, data.subarray(chunk * chunkBytes, (chunk + 1) * chunkBytes));
    }
  }
}
