import type { UIMessageChunk } from "ai";
import type { Answer, AnswerEvent } from "../calls/answer.js";
import { InputRequired } from "../calls/question.js";
import { AetherError } from "../errors.js";
import { linked } from "./fileparts.js";
import { StreamFold } from "./fold.js";
import { failureMetadata, messageId } from "./parts.js";
import { PartWriter } from "./writer.js";

/** The part of a call that follows its request or a reply. */
export interface Turn {
  answer: Answer;
  /** The number of replies before it. */
  index: number;
  /** The name of the agent's schedule that has made the call. */
  schedule?: string | undefined;
}

const outcomes: readonly string[] = ["CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED", "CLIENT_NEEDS_INPUT"];

/** How long a call is queued before the chat shows that, and how often it then asks for the reason. */
const queuePollMs: number = 1000;

async function settlesWithin(promise: Promise<unknown>, ms: number): Promise<boolean> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<boolean>((resolve): void => {
    timer = setTimeout(resolve, ms, false);
  });
  return Promise.race([Promise.allSettled([promise]).then((): boolean => true), late]).finally((): void => clearTimeout(timer));
}

/** Yields the events of an answer, and between them the changes of its metadata while it stays queued. */
async function* withQueueStatus(answer: Answer, signal: AbortSignal): AsyncGenerator<AnswerEvent | { status: string; queueReason: string }, void> {
  const events: AsyncGenerator<AnswerEvent, void> = answer.events({ signal });
  try {
    for (;;) {
      const next: Promise<IteratorResult<AnswerEvent, void>> = events.next();
      let shown: string = "";
      while (answer.status === "queued") {
        const arrived: boolean = await settlesWithin(next, queuePollMs);
        if (arrived) break;
        const queueReason: string = await answer.queueReason({ signal }).catch((): string => "");
        if (queueReason === "" || queueReason === shown) continue;
        shown = queueReason;
        yield { status: "queued", queueReason };
      }
      const { done, value } = await next;
      if (shown !== "") yield { status: "running", queueReason: "" };
      if (done) return;
      yield value;
    }
  } finally {
    await events.return();
  }
}

/** Yields the assistant message of a turn from its start. If another window has begun a later turn, that one replaces it. */
async function* chunksOf(turn: Promise<Turn>, address: string, signal: AbortSignal): AsyncGenerator<UIMessageChunk, void> {
  const { answer, index, schedule } = await turn;
  const fold: StreamFold = new StreamFold(answer.id, address);
  const writer: PartWriter = new PartWriter();
  const start = (): UIMessageChunk => {
    const { id } = fold.answer("running");
    const marked: boolean = schedule !== undefined && id === messageId(answer.id, 0);
    return { type: "start", messageId: id, messageMetadata: { callId: answer.id, status: "running", ...(marked && { schedule }) } };
  };
  if (index === 0) yield start();
  let replies: number = 0;
  let reason: string = "";
  let paused: boolean = false;
  let held: boolean = false;
  try {
    for await (const e of withQueueStatus(answer, signal)) {
      if ("queueReason" in e) {
        yield { type: "message-metadata", messageMetadata: e };
        continue;
      }
      fold.add(await linked(e));
      if (e.kind === "input" && !e.interjected && ++replies === index) yield start();
      if (replies < index) continue;
      yield* writer.write(fold.answer("running").parts);
      if (held !== answer.held) yield { type: "message-metadata", messageMetadata: { held: answer.held } };
      held = answer.held;
    }
  } catch (e) {
    if (!(e instanceof AetherError && outcomes.includes(e.code))) throw e;
    reason = e.message;
    paused = e instanceof InputRequired && e.id === 0 && answer.status === "waiting_input";
  }
  const { status } = answer;
  const { parts, metadata } = fold.answer(status);
  yield* writer.write(paused ? [...parts, { type: "text", text: reason }] : parts);
  yield* writer.close();
  const failed: boolean = status === "failed" || status === "rejected";
  const messageMetadata = { ...metadata, ...(status === "failed" && failureMetadata(reason)), ...(held && { held: false }), ...(paused && { questionId: answer.question }) };
  yield { type: "finish", finishReason: failed ? "error" : status === "cancelled" ? "other" : "stop", messageMetadata };
  if (failed) yield { type: "error", errorText: reason };
}

/** The chunks of a turn. Aborting or cancelling the stream stops the reading, not the call. */
export function streamOf(turn: Promise<Turn>, address: string, signal: AbortSignal | undefined): ReadableStream<UIMessageChunk> {
  const reading: AbortController = new AbortController();
  if (signal?.aborted) reading.abort();
  signal?.addEventListener("abort", (): void => reading.abort(), { signal: reading.signal });
  const chunks: AsyncGenerator<UIMessageChunk, void> = chunksOf(turn, address, reading.signal);
  return new ReadableStream({
    async pull(controller: ReadableStreamDefaultController<UIMessageChunk>): Promise<void> {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
    cancel(): void {
      reading.abort();
      // It ends the subscription. Not awaited, because the call may still be waiting for a connection.
      void chunks.return();
    },
  });
}
