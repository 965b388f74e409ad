// The members of each object of options. Plain JavaScript would ignore a misspelled one, such as `idempotencyKey` for `key`.
import { AetherError } from "../errors.js";

/** Has 0 for each member. For a member that is an object of options, or a list of them, it has that object's members. */
type Members = { readonly [name: string]: 0 | Members };

type Item<T> = T extends readonly (infer Element)[] ? Element : T;

/** Is `Known` if that names exactly the members of `T`. */
type Exactly<T, Known> = {
  [Name in keyof Required<T> | keyof Known]: Name extends keyof T ? (Name extends keyof Known ? (Known[Name] extends 0 ? 0 : Exactly<Item<NonNullable<T[Name]>>, Known[Name]>) : 0) : never;
};

/** Rejects options that have an unknown member. It compiles only if `known` has exactly the members of the options' type. */
export function check<T extends object, const Known extends Members>(options: T | undefined, known: Known & NoInfer<Exactly<T, Known>>): void {
  if (options !== undefined && typeof options !== "object") throw new AetherError("ERR_INVALID_ARGUMENT", `the options are a ${typeof options}, not an object`);
  checkMembers(options, known, "");
}

function checkMembers(options: unknown, known: Members, path: string): void {
  if (typeof options !== "object" || options === null) return; // the reader of the option checks its type
  for (const [name, value] of Object.entries(options)) {
    const members: 0 | Members | undefined = Object.hasOwn(known, name) ? known[name] : undefined;
    if (members === undefined) throw new AetherError("ERR_INVALID_ARGUMENT", `there is no option ${path}${name}; the options are ${Object.keys(known).join(", ")}`);
    if (members) for (const item of [value].flat()) checkMembers(item, members, `${path}${name}.`);
  }
}

/** Returns the members of options that are a message of the protocol. */
export function fieldsOf(schema: { readonly field: object }): Record<string, 0> {
  return Object.fromEntries(["$typeName", "$unknown", ...Object.keys(schema.field)].map((name: string): [string, 0] => [name, 0]));
}

export const callOptions = { timeoutMs: 0, signal: 0 } as const;

export const filter = { prefix: 0, subjects: 0, fair: 0 } as const;
const identity = { workspace: 0, implementation: 0, specifier: 0 } as const;
const skill = { id: 0, name: 0, description: 0, tags: 0, examples: 0 } as const;
const card = { name: 0, description: 0, version: 0, skills: skill, inputModes: 0, outputModes: 0, inputSchema: 0, maxAttempts: 0, public: 0 } as const;
export const connectOptions = {
  url: 0, token: 0, tokenProvider: 0, tokenTimeoutMs: 0,
  user: 0, agent: identity, worker: identity, service: { implementation: 0, specifier: 0 }, windowId: 0, workspace: 0, card, name: 0,
  durable: 0, concurrency: 0, unordered: 0, inOrder: 0, filters: filter, echo: 0, recover: 0, ack: 0, maxUnacked: 0, sharedBuffer: 0, maxTasks: 0, proofOfLife: 0,
  failFast: 0, waitForLog: 0, maxPending: 0, pendingBytes: 0,
  connectTimeoutMs: 0, closeTimeoutMs: 0, attemptTimeoutMs: 0, minBackoffMs: 0, maxBackoffMs: 0, signal: 0, transport: 0, onListenerError: 0,
} as const;

export const sendOptions = {
  ...callOptions, type: 0, subject: 0, metadata: 0, messageId: 0, agentScopedId: 0, requestKey: 0, hops: 0, ttlMs: 0, wait: 0, waitMs: 0, failFast: 0, grantId: 0,
} as const;
export const metric = { entries: { name: 0, qty: 0, kind: 0 }, metadata: 0, traceId: 0 } as const;
export const writeOptions = { ...callOptions, ttlMs: 0 } as const;

export const taskSpec = {
  to: 0, pool: 0, type: 0, payload: 0, metadata: 0, workspace: 0, key: 0, attempts: 0, backoffMs: 0, launchParams: 0, separateLaunch: 0,
  reportTimeoutMs: 0, viewer: 0, watchers: 0, notify: 0, startAt: 0,
} as const;
export const attemptOptions = { ...callOptions, attempt: 0 } as const;
export const completeOptions = { ...attemptOptions, result: 0 } as const;
export const waitTaskOptions = { signal: 0 } as const;
export const reportOfRun = { state: 0, summary: 0, completion: 0, step: { name: 0, detail: 0, sequence: 0, total: 0, type: 0 }, recipient: 0, metadata: 0, kind: 0 } as const;
export const report = { ...reportOfRun, taskId: 0, attempt: 0 } as const;

export const endUserOptions = { ...callOptions, endUser: 0 } as const;
export const conversationOptions = { ...endUserOptions, workspace: 0 } as const;
/** The options of a call that a chat's transport passes on. */
export const turnOptions = { attempts: 0, metadata: 0, deadlineMs: 0, whenBusy: 0, priority: 0, endUser: 0, live: 0 } as const;
export const askOptions = { ...callOptions, ...turnOptions, contextId: 0, key: 0, replaces: 0, lastSeen: 0, traceparent: 0, files: 0 } as const;
export const readOptions = { signal: 0, onQueued: 0 } as const;
export const replyOptions = { ...callOptions, files: 0, question: 0, questionToken: 0 } as const;
export const followUpOptions = { ...callOptions, files: 0, key: 0 } as const;

/** The options of `serve` that an adapter passes on. */
export const adapterOptions = { concurrency: 0, attempts: 0, strict: 0, version: 0, oldest: 0, whenBusy: 0, messages: 0 } as const;
export const serveOptions = { ...adapterOptions, resumable: 0, onError: 0, keepState: 0, ordered: 0 } as const;
export const outputOptions = { name: 0 } as const;
export const fileOptions = { name: 0, mediaType: 0 } as const;
export const waitOptions = { key: 0, signal: 0 } as const;
export const toolOptions = { ...waitOptions, deadlineMs: 0 } as const;
