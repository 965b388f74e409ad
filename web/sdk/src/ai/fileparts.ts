import type { FileUIPart, TextUIPart, UIMessage } from "ai";
import type { AnswerEvent } from "../calls/answer.js";
import { isGone, type StoredFile } from "../calls/files.js";
import { invalid } from "../options.js";
import type { Session } from "../session.js";

/** An event with a part for each of its files. A file that is gone becomes its name. */
export interface LinkedEvent extends AnswerEvent {
  readonly fileParts: readonly (FileUIPart | TextUIPart)[];
}

/** Gets a download link for each file of an event. The AI SDK's stream drops `filename`, so only a user's files have one. */
export async function linked(e: AnswerEvent): Promise<LinkedEvent> {
  const fileParts: (FileUIPart | TextUIPart)[] = [];
  for (const file of e.files ?? []) {
    const { id, callId, name, mediaType, size } = file;
    const url: string | undefined = await file.link().catch((error: unknown): undefined => {
      if (!isGone(error)) throw error;
    });
    if (url === undefined) {
      fileParts.push({ type: "text", text: `[${name || "file"}]`, state: "done" });
      continue;
    }
    fileParts.push({ type: "file", mediaType, url, ...(e.kind === "input" && { filename: name }), providerMetadata: { aether: { id, callId, name, size } } });
  }
  return { ...e, fileParts };
}

async function fileOf(session: Session, { url, mediaType, filename, providerMetadata }: FileUIPart, endUser: string | undefined): Promise<File | StoredFile> {
  const { id, callId } = providerMetadata?.["aether"] ?? {};
  if (typeof id === "string" && typeof callId === "string") return session.file(id, { callId, ...(endUser !== undefined && { endUser }) });
  // A transport on a server must not fetch the URLs that its users name.
  if (!/^(?:data|blob):/.test(url)) throw invalid("a file part needs a data: or blob: URL");
  const response: Response = await fetch(url).catch((): never => {
    throw invalid("the URL of a file part is malformed or revoked");
  });
  return new File([await response.blob()], filename ?? "", { type: mediaType });
}

/** Returns the files of a user message. Those from the history are not uploaded again. */
export function filesOf(session: Session, { parts }: UIMessage, endUser: string | undefined): Promise<(File | StoredFile)[]> {
  return Promise.all(parts.filter((part) => part.type === "file").map((part: FileUIPart) => fileOf(session, part, endUser)));
}
