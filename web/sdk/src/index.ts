/**
 * Talk to agents from a browser or Node, through an Aether Gateway.
 *
 * @packageDocumentation
 */
export { connect, Session } from "./session.js";
export type { CloseOptions, SessionEvents } from "./session.js";
export type { AgentIdentity, ConnectOptions, ServiceIdentity, TokenProvider, TokenReason, WorkerIdentity } from "./options.js";
export { AetherError } from "./errors.js";
export type { AetherErrorInit, ClientCode } from "./errors.js";
export { Answer } from "./answer.js";
export type { AnswerEvent, ReadOptions } from "./answer.js";
export { denyForMessage, mayReply, withNote } from "./approvals.js";
export type { Content } from "./content.js";
export type { AskOptions, EndUserOptions, Priority, WhenBusy } from "./create.js";
export type { CallRecord, ChatMessage, ConversationPage } from "./history.js";
export type { Conversation, ConversationOptions, OpenQuestion } from "./conversations.js";
export type { Callback, CallbackBody, CallbackWaitOptions, MessagesOptions } from "./input.js";
export { InputRequired, Reply } from "./question.js";
export type { Question, QuestionOptions, WaitOptions } from "./question.js";
export { Call } from "./call.js";
export type { CallHandler } from "./call.js";
export type { McpToolOptions, McpToolResult } from "./mcptool.js";
export { CallState } from "./callstate.js";
export type { ChildOptions } from "./children.js";
export type { Step, StepOptions, Stored, TypedStepOptions } from "./steps.js";
export type { CallServer, ServeOptions } from "./serve.js";
export { run } from "./main.js";
export type { RunOptions } from "./main.js";
export type { Card, Skill } from "./card.js";
export { launchOptions } from "./launch.js";
export { standardEventOf, toolApprovalOf } from "./toolevents.js";
export type { StandardEvent, ToolInvocation, ToolOutcome } from "./toolevents.js";
export { Keys } from "./keys.js";
export type { Comparison, KeySpace, Scope, WriteOptions } from "./keys.js";
export { Checkpoints } from "./checkpoints.js";
export type { Checkpoint } from "./checkpoints.js";
export type { AssignedTask, TaskSpec } from "./taskops.js";
export type { Report } from "./progress.js";
export type { CallOptions } from "./calls.js";
export type { CredentialChange, State, StateChange } from "./connection.js";
export type { Filter } from "./filters.js";
export type { Handler } from "./inbox.js";
export { Message } from "./message.js";
export type { MessageKind } from "./message.js";
export { drop, retryAfter } from "./retry.js";
export type { DeadLetter, Gap, Progress, SignalNotice } from "./notices.js";
export type { Receipt, SendOptions } from "./send.js";
export type { Unsubscribe } from "./events.js";
export type { Frame } from "./uplink.js";
export type { DownstreamMessage } from "./gen/aether/v1/gateway_pb.js";
export type { MessageStatus } from "./gen/aether/v1/messaging_pb.js";
export type { TaskInfo } from "./gen/aether/v1/task_pb.js";
export { TaskStatus } from "./gen/aether/v1/task_pb.js";
export { version } from "./version.js";
export type { Attachment, FileOptions, FilesOptions } from "./files.js";
export { StoredFile } from "./files.js";
