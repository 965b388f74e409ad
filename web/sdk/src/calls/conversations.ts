import * as known from "../base/known.js";
import type { CallOptions } from "../calls.js";
import type { OpenQuestion as WireQuestion } from "../gen/aether/v1/application_pb.js";
import { ConversationOperation_OpType as ConversationOp } from "../gen/aether/v1/application_pb.js";
import type { StoredEvent } from "../gen/aether/v1/task_pb.js";
import type { Content } from "./content.js";
import type { EndUserOptions } from "./create.js";
import { endUserOf } from "./create.js";
import type { Decision } from "./decision.js";
import { readDecision } from "./decision.js";
import type { FilesOptions } from "./files.js";
import { Files } from "./files.js";
import { checkLabel } from "./output.js";
import type { Question } from "./question.js";
import { questionOf } from "./question.js";
import type { Rpc } from "./rpc.js";

/** Selects the conversations or questions of a principal. `timeoutMs` covers each request. */
export interface ConversationOptions extends EndUserOptions {
  /** The workspace of the called agents. For conversations it defaults to the principal's, so a service must set it. */
  workspace?: string;
}

/** A question that waits for its reply. */
export interface OpenQuestion extends Question {
  readonly callId: string;
  /** Who has made the call, or the root of its tree: a user's id, an end user such as "sv::web#ann", or an address. */
  readonly caller: string;
  /** The address to which the call went. */
  readonly target: string;
  readonly workspace: string;
  /** "" unless this principal made the call. */
  readonly contextId: string;
  readonly askedAt: Date;
  /** Answers this question and no other. It throws if the question is closed or the reply is not among its choices; `Answer.reply` lists the codes. */
  reply(content: Content, options?: CallOptions & FilesOptions): Promise<void>;
  /** Reads what has become of the question, for example which colleague has decided first. It makes one try. */
  decision(options?: CallOptions): Promise<Decision>;
}

/** An entry in the list of conversations. */
export interface Conversation {
  readonly contextId: string;
  readonly workspace: string;
  /** The start of the first request, until the conversation is renamed. */
  readonly title: string;
  /** The address of its last call. */
  readonly target: string;
  readonly lastUsed: Date;
  /** Its newest open question. */
  readonly question: OpenQuestion | undefined;
}

/** The gateway's largest page. */
const limit: number = 100;

function scopeOf(rpc: Rpc, o: ConversationOptions): { workspace: string; endUser: string } {
  known.check(o, known.conversationOptions);
  return { workspace: o.workspace ?? "", endUser: endUserOf(rpc, o) };
}

function openQuestionOf(rpc: Rpc, { taskId, caller, event, target, workspace, contextId }: WireQuestion, endUser: string): OpenQuestion {
  const asked = event as StoredEvent;
  const reply = async (content: Content, options: CallOptions & FilesOptions = {}): Promise<void> => {
    known.check(options, { ...known.callOptions, files: 0 });
    return new Files(rpc, endUser).reply({ taskId, question: asked.seq, questionToken: asked.questionToken, endUser }, content, { ...options, workspace });
  };
  const decision = async (options: CallOptions = {}): Promise<Decision> => {
    known.check(options, known.callOptions);
    return readDecision(rpc, { workspace, callId: taskId, id: Number(asked.seq), token: asked.questionToken, endUser }, options);
  };
  return { ...questionOf(asked), callId: taskId, caller, target, workspace, contextId, askedAt: new Date(Number(asked.atMs)), reply, decision };
}

export async function* listQuestions(rpc: Rpc, o: ConversationOptions): AsyncGenerator<OpenQuestion, void> {
  const scope = scopeOf(rpc, o);
  let pageToken: string = "";
  do {
    const page = await rpc.request({ case: "listQuestions", value: { ...scope, limit, pageToken } }, "questionList", o);
    for (const question of page.questions) yield openQuestionOf(rpc, question, scope.endUser);
    pageToken = page.nextPageToken;
  } while (pageToken !== "");
}

export async function* listConversations(rpc: Rpc, o: ConversationOptions): AsyncGenerator<Conversation, void> {
  const scope = scopeOf(rpc, o);
  let pageToken: string = "";
  do {
    const page = await rpc.request({ case: "listConversations", value: { ...scope, limit, pageToken } }, "conversationList", o);
    for (const { contextId, workspace, title, target, lastUsedMs, question } of page.conversations) {
      yield { contextId, workspace, title, target, lastUsed: new Date(Number(lastUsedMs)), question: question && openQuestionOf(rpc, question, scope.endUser) };
    }
    pageToken = page.nextPageToken;
  } while (pageToken !== "");
}

export function renameConversation(rpc: Rpc, contextId: string, title: string, o: ConversationOptions): Promise<void> {
  return change(rpc, ConversationOp.RENAME, contextId, title, o);
}

export function deleteConversation(rpc: Rpc, contextId: string, o: ConversationOptions): Promise<void> {
  return change(rpc, ConversationOp.DELETE, contextId, "", o);
}

async function change(rpc: Rpc, op: ConversationOp, contextId: string, title: string, o: ConversationOptions): Promise<void> {
  checkLabel("the title", title);
  await rpc.request({ case: "conversationOp", value: { ...scopeOf(rpc, o), op, contextId, title } }, "callDone", o);
}
