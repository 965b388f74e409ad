import type { UIMessageChunk } from "ai";
import type { Answer, AnswerEvent } from "../answer.js";
import { textOf } from "../content.js";
import { AetherError } from "../errors.js";
import { InputRequired } from "../question.js";
import type { CallMetadata } from "./parts.js";
import { dataPart, messageId, NamedOutputs, questionMetadata, reasoning } from "./parts.js";

/** One turn of a call, which is one assistant message. */
export interface Turn {
  answer: Answer;
  /** The number of replies before it. */
  index: number;
}

/** Converts the output between two resets into the chunks of message parts. */
class PartWriter {
  readonly #named: NamedOutputs = new NamedOutputs();
  #open: { type: "text" | "reasoning"; id: string } | undefined;
  #count: number = 0;

  *event(e: AnswerEvent): Generator<UIMessageChunk> {
    if (e.kind === "data") {
      yield* this.close();
      yield dataPart(e) as UIMessageChunk;
    } else if (e.kind === "text") {
      if (e.name === "") yield* this.text("text", e.text);
      else if (e.name === reasoning) yield* this.text("reasoning", textOf("", e.data));
      else yield this.#named.add(e) as UIMessageChunk;
    }
  }

  *text(type: "text" | "reasoning", delta: string): Generator<UIMessageChunk> {
    if (this.#open?.type !== type) {
      yield* this.close();
      this.#open = { type, id: String(this.#count++) };
      yield { type: `${type}-start`, id: this.#open.id };
    }
    yield { type: `${type}-delta`, id: this.#open.id, delta };
  }

  *close(): Generator<UIMessageChunk> {
    if (this.#open) yield { type: `${this.#open.type}-end`, id: this.#open.id };
    this.#open = undefined;
  }
}

const outcomes: readonly string[] = ["CLIENT_CALL_FAILED", "CLIENT_CALL_CANCELLED", "CLIENT_NEEDS_INPUT"];

/** Yields a turn from its start. If another window has begun a later turn, that one replaces it. */
async function* chunksOf(turn: Promise<Turn>, signal: AbortSignal): AsyncGenerator<UIMessageChunk, void> {
  const { answer, index } = await turn;
  yield { type: "start", messageId: messageId(answer.id, index), messageMetadata: { callId: answer.id, status: "running" } satisfies CallMetadata };
  let writer: PartWriter = new PartWriter();
  let replies: number = 0;
  let replied: number = 0; // the seq of the last reply
  let reason: string = "";
  let question: Partial<CallMetadata> = {};
  try {
    for await (const e of answer.events({ signal })) {
      if (e.kind === "input") {
        replies++;
        replied = e.seq;
      }
      // Repeated output from before the reply belongs to an earlier message.
      if (replies < index || (e.originSeq ?? e.seq) < replied) continue;
      if (e.kind === "reset" || e.kind === "input") {
        writer = new PartWriter();
        yield { type: "reset-step" };
      }
      yield* writer.event(e);
    }
  } catch (e) {
    if (!(e instanceof AetherError && outcomes.includes(e.code))) throw e;
    reason = e.message;
    if (e instanceof InputRequired && answer.status === "waiting_input") question = { ...questionMetadata(e), questionId: answer.question };
  }
  const { status } = answer;
  yield* writer.close();
  if (status === "waiting_input") yield* [...writer.text("text", reason), ...writer.close()];
  const failed: boolean = status === "failed" || status === "rejected";
  const messageMetadata: CallMetadata = { callId: answer.id, status, ...question };
  yield { type: "finish", finishReason: failed ? "error" : status === "cancelled" ? "other" : "stop", messageMetadata };
  if (failed) yield { type: "error", errorText: reason };
}

/** The chunks of a turn. Aborting or cancelling the stream stops the reading, not the call. */
export function streamOf(turn: Promise<Turn>, signal: AbortSignal | undefined): ReadableStream<UIMessageChunk> {
  const reading: AbortController = new AbortController();
  if (signal?.aborted) reading.abort();
  signal?.addEventListener("abort", (): void => reading.abort(), { signal: reading.signal });
  const chunks: AsyncGenerator<UIMessageChunk, void> = chunksOf(turn, reading.signal);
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
