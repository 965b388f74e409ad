import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import { AetherError } from "../errors.js";
import type { FileRef } from "../gen/aether/v1/file_pb.js";
import { StoredEvent_Kind as Kind, TaskOperation_OpType as Op } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import type { Content } from "./content.js";
import { bytesType, encodeContent, textOf } from "./content.js";
import type { Operation, RpcOptions } from "./rpc.js";
import type { Destination } from "./transfer.js";
import { Transfers } from "./transfer.js";

const maxFiles: number = 32;

/** A file to upload, or one that the gateway has. A `File` supplies its name. In Node, `fs.openAsBlob` streams from the disk. */
export type Attachment = Blob | StoredFile;

/** The option of a request or a reply with files. */
export interface FilesOptions {
  /** At most 32. `timeoutMs` does not cover their upload. */
  files?: readonly Attachment[] | undefined;
}

/** Overrides the name and the type of a Blob. */
export interface FileOptions {
  name?: string;
  mediaType?: string;
}

/** Content as the protocol has it. */
export interface WireContent {
  mediaType: string;
  data: Uint8Array;
  files: FileRef[];
}

/** A file that the gateway has. Attaching it to another call copies nothing. */
export class StoredFile implements AsyncIterable<Uint8Array> {
  readonly id: string;
  /** The call through which this principal reads it; "" for an own upload. */
  readonly callId: string;
  /** Text that the uploader chose. It can have slashes, but does not leave a folder to which you join it. */
  readonly name: string;
  readonly mediaType: string;
  readonly size: number;
  readonly #ref: FileRef;
  readonly #transfers: Transfers;

  /** @internal */
  constructor(ref: FileRef, transfers: Transfers) {
    this.id = ref.id;
    this.callId = ref.taskId;
    this.name = ref.name;
    this.mediaType = ref.mediaType || "text/plain";
    this.size = Number(ref.size);
    this.#ref = { ...ref, content: false };
    this.#transfers = transfers;
  }

  /** @internal */
  get ref(): FileRef {
    return this.#ref;
  }

  /** Returns a URL that downloads the file as an attachment, without a credential, for ten minutes. */
  async link(options: CallOptions = {}): Promise<string> {
    known.check(options, known.callOptions);
    return (await this.#transfers.ticket(this.#ref, options)).url;
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return this.#transfers.download(this.#ref, {});
  }

  /** Streams the bytes, across reconnects. */
  stream(options: CallOptions = {}): ReadableStream<Uint8Array> {
    known.check(options, known.callOptions);
    const chunks: AsyncGenerator<Uint8Array, void> = this.#transfers.download(this.#ref, options);
    return new ReadableStream<Uint8Array>({
      async pull(controller): Promise<void> {
        const next = await chunks.next();
        if (next.done) controller.close();
        else controller.enqueue(next.value);
      },
      async cancel(): Promise<void> {
        await chunks.return();
      },
    });
  }

  async bytes(options: CallOptions = {}): Promise<Uint8Array> {
    known.check(options, known.callOptions);
    return readAll(this.#transfers, this.#ref, options);
  }

  async blob(options: CallOptions = {}): Promise<Blob> {
    return new Blob([(await this.bytes(options)) as BlobPart], { type: this.mediaType });
  }

  async text(options: CallOptions = {}): Promise<string> {
    return textOf("", await this.bytes(options));
  }

  /** Deletes an own upload, unless a call contains it. */
  async discard(options: CallOptions = {}): Promise<void> {
    known.check(options, known.callOptions);
    return this.#transfers.discard(this.id, options);
  }
}

/** Converts between the content of a program and that of the protocol. */
export class Files extends Transfers {
  wrap(refs: readonly FileRef[]): StoredFile[] {
    return refs.map((ref: FileRef): StoredFile => new StoredFile(ref, this));
  }

  async find(id: string, taskId: string, o: RpcOptions): Promise<StoredFile> {
    return new StoredFile((await this.ticket({ id, taskId }, o)).file as FileRef, this);
  }

  /** Returns content with the bytes that have travelled as a file in place of their placeholder. */
  async fetch<T extends WireContent>(content: T, o: RpcOptions): Promise<T> {
    const [first, ...files] = content.files;
    return first?.content ? { ...content, mediaType: first.mediaType, data: await readAll(this, { ...first, content: false }, o), files } : content;
  }

  /** Uploads a file, unless the gateway has it. */
  async store(file: Attachment, o: Destination & FileOptions): Promise<FileRef> {
    if (file instanceof StoredFile) return file.ref;
    if (!(file instanceof Blob)) throw invalid("a file must be a Blob, a File or a StoredFile");
    return this.upload(file, o.name ?? (file as File).name ?? "", o.mediaType || file.type || bytesType, o);
  }

  /** Uploads content if it exceeds the payload limit. */
  async spill({ mediaType, data }: Omit<WireContent, "files">, to: Destination): Promise<WireContent> {
    if (data.length <= this.rpc.maxPayload) return { mediaType, data, files: [] };
    const ref: FileRef = await this.upload(new Blob([data as BlobPart]), "", mediaType, to);
    return { mediaType: "", data: new Uint8Array(), files: [{ ...ref, content: true }] };
  }

  /** Uploads the files of a request or a reply, runs `send`, and discards the uploads that no call has taken. */
  async attach<T>(content: Content, to: Destination & FilesOptions, send: (content: WireContent) => Promise<T>): Promise<T> {
    const { files = [] } = to;
    if (!(files.length <= maxFiles)) throw invalid(`files must be a list of at most ${maxFiles}`);
    const encoded = encodeContent(content);
    if (files.length === 0 && encoded.data.length <= this.rpc.maxPayload) return send({ ...encoded, files: [] });
    const attached: Attachment[] = [...files];
    const wire: WireContent = await this.spill(encoded, to);
    const uploads: FileRef[] = [...wire.files];
    try {
      for (const file of attached) {
        const ref: FileRef = await this.store(file, to);
        wire.files.push(ref);
        if (file instanceof Blob) uploads.push(ref);
      }
      return await send(wire);
    } finally {
      await Promise.all(uploads.map((ref: FileRef): Promise<void> => this.abandon(ref.id)));
    }
  }

  /** Answers the question that an operation names. */
  reply(operation: Operation, content: Content, to: Destination & FilesOptions): Promise<void> {
    return this.attach(content, to, (input: WireContent): Promise<void> => this.rpc.operate({ ...operation, op: Op.RESUME, events: [{ kind: Kind.INPUT, ...input }] }, to));
  }
}

/** Reports whether an error means that a file was erased or lost. @internal */
export function isGone(error: unknown): boolean {
  return error instanceof AetherError && error.code === "ERR_NOT_FOUND";
}

async function readAll(transfers: Transfers, ref: FileRef, options: RpcOptions): Promise<Uint8Array> {
  const all: Uint8Array = new Uint8Array(Number(ref.size));
  let offset: number = 0;
  for await (const chunk of transfers.download(ref, options)) {
    all.set(chunk, offset);
    offset += chunk.length;
  }
  return all;
}
