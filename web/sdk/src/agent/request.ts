// Turns a call's request into a user message.
import type { FilePart, TextPart, UserContent } from "ai";
import { binaryString, decodeText, isString, sameBytes, textOf } from "../calls/content.js";
import type { StoredFile } from "../calls/files.js";
import { drop } from "../messages/retry.js";
import type { Call } from "../worker/call.js";

/** The bytes of one request's files. They become part of the state, which holds 64 MiB. */
const maxAttached: number = 32 << 20;

/** The binary types that models accept. */
const readable: RegExp = /^(?:application\/pdf|image\/(?:png|jpeg|gif|webp)|(?:audio|video)\/[^;]+)/;

/** How much of a file shows whether it is text. */
const sampleLength: number = 65_536;

type Request = Pick<Call, "mediaType" | "data" | "text" | "files">;
type Part = TextPart | FilePart;

const textPart = (text: string): TextPart => ({ type: "text", text });

/** Text has few control characters, apart from the bells, backspaces and escapes of logs. A database's export may have stray NULs. */
function isText(content: string): boolean {
  const sample: string[] = [...content.slice(0, sampleLength)];
  const controls: string[] = sample.filter((c: string): boolean => c <= "\x06" || (c >= "\x0e" && c <= "\x19"));
  return controls.length * 30 <= sample.length;
}

/** Returns undefined for binary data, and for text that is neither UTF-8 nor in the encoding that it declares. */
function readText(mediaType: string, data: Uint8Array): string | undefined {
  try {
    const text: string = decodeText(mediaType, data, { fatal: true });
    return isText(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

function partOf(filename: string, declaredType: string, data: Uint8Array, heading: string): Part {
  const isPdf: boolean = textOf("", data.subarray(0, 5)) === "%PDF-";
  const text: string | undefined = isPdf ? undefined : readText(declaredType, data);
  if (text !== undefined) return textPart(heading + text);
  const mediaType: string | undefined = isPdf ? "application/pdf" : readable.exec(declaredType)?.[0];
  if (mediaType) return { type: "file", mediaType, filename, data };
  // Windows gives a CSV file the media type of Excel, so the type alone does not show text.
  const wrongEncoding: boolean = declaredType.toLowerCase().startsWith("text/") || isText(binaryString(data.subarray(0, sampleLength)));
  const problem: string = wrongEncoding ? "you cannot read it, because it is not plain text in UTF-8. Ask for it in UTF-8." : "you cannot read its format.";
  return textPart(`The file '${filename}' (${declaredType}, ${data.length} bytes) is attached, but ${problem}`);
}

/** Returns the content without the files, which an A2A request repeats in it. */
function contentParts({ mediaType, data, text, files }: Request): Part[] {
  if (mediaType === "") return text === "" && files.length > 0 ? [] : [textPart(text)];
  if (mediaType === "application/a2a+json") {
    const { message } = JSON.parse(textOf("", data)) as { message: { parts: { text?: string; url?: string; data?: unknown }[] } };
    return message.parts.filter((p) => files.length === 0 || !("raw" in p)).map((p) => textPart(p.text ?? p.url ?? JSON.stringify(p.data ?? p)));
  }
  const withoutCharset: string = mediaType.replace(/;.*/s, "");
  return [partOf("request", isString(data) ? withoutCharset : mediaType, data, "")];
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

/** Applies the option `input`. The model must not answer as if it had got a request's files, so a new call fails if `input` ignores them. */
export async function mapRequest<T>(call: Call, input: (call: Call) => T, isNew: boolean): Promise<Awaited<T>> {
  const { files, data } = call;
  let hasLooked: boolean = false;
  const look = (): readonly StoredFile[] => {
    hasLooked = true;
    return files;
  };
  Object.defineProperty(call, "files", { get: look });
  const request: Awaited<T> = await input(call);
  if (hasLooked || !isNew || files.length === 0) return request;
  const isContent: boolean = files.length === 1 && files[0]?.size === data.length && sameBytes(await files[0].bytes(), data);
  if (!isContent) throw drop("the agent does not accept files, because its `input` ignores `call.files`");
  return request;
}
