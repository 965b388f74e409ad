// Turns a call's request into a user message.
import type { FilePart, TextPart, UserContent } from "ai";
import { textOf } from "../calls/content.js";
import type { StoredFile } from "../calls/files.js";
import { drop } from "../messages/retry.js";
import type { Call } from "../worker/call.js";

/** The bytes of one request's files. They become part of the state, which holds 64 MiB. */
const maxAttached: number = 32 << 20;

/** The binary types that models accept. */
const readable: RegExp = /^(?:application\/pdf|image\/(?:png|jpeg|gif|webp)|(?:audio|video)\/[^;]+)/;

type Request = Pick<Call, "mediaType" | "data" | "text" | "files">;
type Part = TextPart | FilePart;

const textPart = (text: string): TextPart => ({ type: "text", text });

/** Tries a byte order mark, UTF-8, the declared charset and Windows-1252. Returns undefined for binary data. */
function decodeText(mediaType: string, data: Uint8Array): string | undefined {
  const marks: Record<string, string> = { "255,254": "utf-16le", "254,255": "utf-16be" };
  const declared: string | undefined = /charset="?([\w-]+)/i.exec(mediaType)?.[1];
  // ISO 2022 is also valid UTF-8, so it goes first.
  const escaped: string | undefined = declared?.includes("2022") ? declared : undefined;
  for (const encoding of [marks[data.subarray(0, 2).join()], escaped, "utf-8", declared, "windows-1252"].filter(Boolean)) {
    try {
      // Without streaming, some releases of Node read Windows-1252 as Latin-1.
      const decoder = new TextDecoder(encoding, { fatal: true });
      const text: string = decoder.decode(data, { stream: true }) + decoder.decode();
      if (!text.includes("\0")) return text;
    } catch {
      // The next encoding may fit.
    }
  }
  return undefined;
}

function partOf(filename: string, declaredType: string, data: Uint8Array, heading: string): Part {
  const isPdf: boolean = textOf("", data.subarray(0, 5)) === "%PDF-";
  const text: string | undefined = isPdf ? undefined : decodeText(declaredType, data);
  if (text !== undefined) return textPart(heading + text);
  const mediaType: string | undefined = isPdf ? "application/pdf" : readable.exec(declaredType)?.[0];
  if (mediaType) return { type: "file", mediaType, filename, data };
  return textPart(`The file '${filename}' (${declaredType}, ${data.length} bytes) is attached, but you cannot read its format.`);
}

/** Returns the content without the files, which an A2A request repeats in it. */
function contentParts({ mediaType, data, text, files }: Request): Part[] {
  if (mediaType === "") return text === "" && files.length > 0 ? [] : [textPart(text)];
  if (mediaType === "application/a2a+json") {
    const { message } = JSON.parse(textOf("", data)) as { message: { parts: { text?: string; url?: string; data?: unknown }[] } };
    return message.parts.filter((p) => files.length === 0 || !("raw" in p)).map((p) => textPart(p.text ?? p.url ?? JSON.stringify(p.data ?? p)));
  }
  return [partOf("request", mediaType, data, "")];
}

export async function readRequest(request: Request, limit: number = maxAttached): Promise<UserContent> {
  const size: number = request.files.reduce((sum: number, file: StoredFile): number => sum + file.size, 0);
  if (size > limit) throw drop(`the agent accepts at most ${limit >> 20} MiB of files in a request`);
  const fileParts: Part[] = [];
  let contentIsFile: boolean = false;
  for (const file of request.files) {
    const data: Uint8Array = await file.bytes();
    contentIsFile ||= data.length === request.data.length && data.every((byte: number, i: number): boolean => byte === request.data[i]);
    fileParts.push(partOf(file.name, file.mediaType, data, `The file '${file.name}':\n`));
  }
  return contentIsFile ? fileParts : [...contentParts(request), ...fileParts];
}
