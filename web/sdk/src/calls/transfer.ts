import { fromJsonString } from "@bufbuild/protobuf";
import type { Place } from "../base/context.js";
import { asyncStorage } from "../base/context.js";
import { Backoff, sleep } from "../clock.js";
import { rejection } from "../connection/responses.js";
import { AetherError, messageOf } from "../errors.js";
import type { FileRef, FileResponse } from "../gen/aether/v1/file_pb.js";
import { FileRequest_OpType as Op, UploadResponseSchema } from "../gen/aether/v1/file_pb.js";
import type { Rpc, RpcOptions } from "./rpc.js";

/** The failures in a row that end a transfer. */
const maxTries: number = 5;

/** Where an upload goes: to a workspace, or to that of a call. */
export interface Destination extends RpcOptions {
  workspace?: string;
  taskId?: string;
}

type Description = Partial<Omit<FileRef, "$typeName" | "$unknown">>;

/** Moves the bytes of files over HTTP, with tickets that the session obtains. `timeoutMs` covers only the ticket. */
export class Transfers {
  constructor(
    readonly rpc: Rpc,
    private readonly endUser: string = "",
  ) {}

  /** Returns a file with the URL of its download. */
  ticket({ id = "", taskId = "" }: Description, o: RpcOptions): Promise<FileResponse> {
    return this.#request(Op.DOWNLOAD, { id, taskId }, o);
  }

  async discard(id: string, o: RpcOptions): Promise<void> {
    await this.#request(Op.DISCARD, { id }, o);
  }

  /** Tries to delete an upload that no call contains. Otherwise the upload expires. */
  abandon(id: string): Promise<void> {
    return this.discard(id, { timeoutMs: 5000 }).catch((): void => undefined);
  }

  /** Stores a file. After a lost connection it starts again. */
  async upload(body: Blob, name: string, mediaType: string, to: Destination): Promise<FileRef> {
    const retry = this.#retries(to);
    for (;;) {
      const { url, file } = await this.#request(Op.UPLOAD, { name, mediaType, size: BigInt(body.size), taskId: to.taskId ?? "" }, to);
      try {
        const response: Response = await exchange(url, { method: "PUT", body }, to.signal);
        return fromJsonString(UploadResponseSchema, await response.text(), { ignoreUnknownFields: true }).file as FileRef;
      } catch (e) {
        await this.abandon((file as FileRef).id);
        await retry(e);
      }
    }
  }

  /** Yields the bytes of a file. After a lost connection it continues. */
  async *download(file: FileRef, o: RpcOptions): AsyncGenerator<Uint8Array, void> {
    let retry = this.#retries(o);
    for (let offset: number = 0; offset < file.size; ) {
      const { url } = await this.ticket(file, o);
      let reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
      try {
        const response: Response = await exchange(url, offset > 0 ? { headers: { range: `bytes=${offset}-` } } : {}, o.signal);
        reader = (response.body as ReadableStream<Uint8Array>).getReader();
        if (offset > 0 && response.status !== 206) throw new ProxyRejection("a proxy has ignored the range");
        for (let next = await reader.read(); !next.done; next = await reader.read()) {
          offset += next.value.length;
          retry = this.#retries(o);
          yield next.value;
        }
        if (offset < file.size) throw new Error("the download ended early");
      } catch (e) {
        await retry(e);
      } finally {
        await reader?.cancel().catch((): void => undefined);
      }
    }
  }

  async #request(op: Op, file: Description, o: Destination): Promise<FileResponse> {
    const value = { op, file, workspace: o.workspace ?? "", endUser: this.endUser };
    const response: FileResponse = await this.rpc.request({ case: "fileRequest", value }, "file", o);
    return { ...response, url: `${this.rpc.url.replace(/\/$/, "")}/files/${response.ticket}` };
  }

  /** Returns a function that waits before the next try, or throws the failure. */
  #retries({ signal, patient = false }: RpcOptions): (cause: unknown) => Promise<void> {
    const pauses: Backoff = new Backoff(this.rpc.clock, 100, 2000);
    let failures: number = 0;
    return async (cause: unknown): Promise<void> => {
      signal?.throwIfAborted();
      const e: AetherError = cause instanceof AetherError ? cause : new AetherError("CLIENT_CONNECTION", `the transfer of a file failed: ${messageOf(cause)}`, { retryable: true, cause });
      if (!e.retryable) throw e;
      // A handler outlasts an outage of the file store, as it outlasts one of the database.
      const handlerWaits: boolean = !(cause instanceof ProxyRejection) && (await inActiveHandler());
      const waits: boolean = handlerWaits || e.code === "ERR_RATE_LIMITED" || (patient && e.code === "ERR_UNAVAILABLE");
      if (!waits) failures++;
      if (failures === maxTries) throw e;
      await sleep(this.rpc.clock, pauses.next(e.retryAfterMs), signal);
    };
  }
}

/** A failure that waiting does not repair. */
class ProxyRejection extends Error {}

/** Whether the running code belongs to a handler whose worker still owns the turn. A browser cannot tell. */
async function inActiveHandler(): Promise<boolean> {
  const run: Place["run"] | undefined = (await asyncStorage())?.getStore()?.run;
  return run !== undefined && !run.over && !run.life.signal.aborted;
}

async function exchange(url: string, init: RequestInit, signal: AbortSignal | undefined): Promise<Response> {
  // If a redirect were possible, Node would keep a copy of the whole body.
  const response: Response = await globalThis.fetch(url, { ...init, credentials: "omit", redirect: "error", window: null, signal: signal ?? null });
  if (response.ok) return response;
  const text: string = (await response.text()).trim();
  if (text.startsWith("ERR_")) throw rejection(text);
  if (response.status === 413) throw new AetherError("ERR_PAYLOAD_TOO_LARGE", "a proxy in front of the gateway has rejected the size of the file");
  const reason: string = `HTTP status ${response.status}`;
  throw response.status < 500 ? new ProxyRejection(reason) : new Error(reason);
}
