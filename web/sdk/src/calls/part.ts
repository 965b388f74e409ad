import type { FileRef } from "../gen/aether/v1/file_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { StoredEvent_Kind as Kind } from "../gen/aether/v1/task_pb.js";

/** An event as a worker writes it. */
export type Part = Pick<StoredEvent, "kind" | "name" | "mediaType" | "data" | "step" | "childId" | "childSeq"> & { originSeq?: bigint; files?: FileRef[] };

/** A buffered event. Text stays a string until it is sent, so that joining is cheap. */
export interface Buffered extends Omit<Part, "kind" | "data"> {
  content: string | Uint8Array;
  size: number;
}

export function partOf({ content, size: _, ...fields }: Buffered): Part {
  return { ...fields, ...(typeof content === "string" ? { kind: Kind.TEXT, data: new TextEncoder().encode(content) } : { kind: Kind.DATA, data: content }) };
}
