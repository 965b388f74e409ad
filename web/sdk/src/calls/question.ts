import { maxDiagnostic } from "../base/text.js";
import { AetherError } from "../errors.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import { invalid } from "../options.js";
import { bytesOf, bytesType, decodeValue, jsonType, textOf } from "./content.js";
import type { Files, StoredFile } from "./files.js";
import type { Trigger } from "./trigger.js";
import { triggerOf } from "./trigger.js";

/** A question of a call. */
export interface Question {
  /** Names the question in a reply. */
  readonly id: number;
  /**
   * A random text that only this question has, whereas another question can get its id after the database has lost commits.
   * Keep both to reply later. It is undefined if the question was stored without one.
   */
  readonly token?: string | undefined;
  readonly text: string;
  /** Parsed JSON, or a Uint8Array of another media type; undefined if the question has none. */
  readonly data: unknown;
  /** The text of `data` if that is JSON. Show `parseExact(json)` to a person, because `data` has large numbers rounded. */
  readonly json?: string | undefined;
  /** The valid replies; empty if any reply is valid. */
  readonly choices: readonly string[];
  /** The users who may reply; empty if the caller replies. */
  readonly approvers: readonly string[];
}

/** The options of a question, a sleep and a timeout. */
export interface WaitOptions {
  /** Names the wait, so that it keeps its reply or its time when a deploy changes the code before it. A reply still belongs to its question's content. */
  key?: string;
  /** Withdraws the wait, for example after it has lost a race. A release loses the timer of `AbortSignal.timeout`, so use `call.timeout` for time limits. */
  signal?: AbortSignal;
}

/** The options of `call.ask`. */
export interface QuestionOptions extends WaitOptions {
  /** The subject of the question: a JSON value or a Uint8Array, of at most 256 KiB. */
  data?: unknown;
  /** The gateway rejects any other reply. 1 to 64 texts, of 256 bytes each. */
  choices?: readonly string[];
  /** Only these users may reply; 1 to 64 user ids, or end users such as "sv::web#maria". */
  approvers?: readonly string[];
  /** After this time `ask` throws CLIENT_QUESTION_EXPIRED; default 7 days. */
  timeoutMs?: number;
}

/** The error with which an answer reports a question. Its code is CLIENT_NEEDS_INPUT. `id` is 0 if the call is only paused. */
export class InputRequired extends AetherError implements Question {
  readonly id: number;
  readonly token: string | undefined;
  readonly text: string;
  readonly data: unknown;
  readonly json: string | undefined;
  readonly choices: readonly string[];
  readonly approvers: readonly string[];

  /** @internal */
  constructor(text: string, question: Question | undefined) {
    super("CLIENT_NEEDS_INPUT", text);
    this.id = question?.id ?? 0;
    this.token = question?.token;
    this.text = text;
    this.data = question?.data;
    this.json = question?.json;
    this.choices = question?.choices ?? [];
    this.approvers = question?.approvers ?? [];
  }
}

/** The reply to a question. */
export class Reply {
  /** The reply, if it is text. */
  readonly text: string;
  readonly data: Uint8Array;
  /** "" for plain text. */
  readonly mediaType: string;
  /** Who replied: a user's id, an approver's name, or the identity of another principal. */
  readonly by: string;
  /** The comment on a choice, from a reply such as `withNote("deny", "Later.")`; otherwise "". */
  readonly note: string;
  readonly files: readonly StoredFile[];
  /** Set if this is an event that `call.messages` has read. */
  readonly trigger?: Trigger | undefined;

  /** @internal */
  constructor({ mediaType, data, by, note, files, trigger }: StoredEvent, source: Files) {
    this.text = textOf(mediaType, data);
    this.data = data;
    this.mediaType = mediaType;
    this.by = by;
    this.note = note;
    this.trigger = triggerOf(trigger);
    this.files = source.wrap(files);
  }

  /** Parses the reply as JSON. */
  json(): unknown {
    return JSON.parse(textOf("", this.data));
  }
}

/** The question that a status event asks. */
export function questionOf({ seq, data: text, question, questionToken }: StoredEvent): Question {
  const data: unknown = question?.mediaType ? decodeValue(question.mediaType, question.data) : undefined;
  const json = question?.mediaType === jsonType && { json: textOf("", question.data) };
  return { id: Number(seq), ...(questionToken && { token: questionToken }), text: textOf("", text), data, ...json, choices: question?.choices ?? [], approvers: question?.approvers ?? [] };
}

/** A validated question, as a worker sends it. */
export interface Asking {
  mediaType: string;
  data: Uint8Array;
  choices: string[];
  approvers: string[];
}

const maxData: number = 256 << 10;
const maxListed: number = 64;
const maxListedBytes: number = 256;

/** Validates a question. A long text is an error, because the user would approve a truncated one. */
export function encodeQuestion(text: string, o: QuestionOptions): Asking {
  if (typeof text !== "string") throw invalid("the question is not a string");
  bytesOf("the question", text, maxDiagnostic);
  const choices: string[] = checkedList("choices", o.choices);
  const approvers: string[] = checkedList("approvers", o.approvers).sort();
  const binary: Uint8Array | undefined = o.data instanceof Uint8Array ? o.data : undefined;
  const json: string = binary || o.data === undefined ? "" : sortedJson(o.data);
  const data: Uint8Array = bytesOf("the question's data", binary ?? json, maxData);
  const mediaType: string = binary ? bytesType : json && jsonType;
  return { mediaType, data, choices, approvers };
}

/** An empty list is an error, because it would lift the restriction. */
function checkedList(what: string, list: readonly string[] | undefined): string[] {
  if (list === undefined) return [];
  if (!Array.isArray(list) || list.length === 0 || list.length > maxListed) throw invalid(`${what} must be a list of 1 to ${maxListed} strings`);
  for (const item of list) {
    if (typeof item !== "string" || item === "") throw invalid(`${what} must be strings that are not empty`);
    bytesOf(`one of the ${what}`, item, maxListedBytes);
  }
  return [...list];
}

/** Is equal for equal JSON values. @internal */
export function sortedJson(value: unknown): string {
  const sorted = (_: string, v: unknown): unknown =>
    typeof v === "object" && v !== null && !Array.isArray(v) ? Object.fromEntries(Object.entries(v).sort(([a], [b]): number => (a < b ? -1 : 1))) : v;
  try {
    return JSON.stringify(JSON.parse(JSON.stringify(value), sorted));
  } catch {
    throw invalid("the question's data is neither a JSON value nor a Uint8Array");
  }
}
