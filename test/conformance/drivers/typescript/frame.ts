import type { AskOptions, WhenBusy } from "@aether-gateway/sdk";

/** The fields of a command. A command has those that it needs. */
export interface Command {
  op: string;
  id: number;
  client: string;
  handle?: number;
  reason: string;

  identity: string;
  workspace?: string;
  urls: string[];
  token?: string;
  taskToken?: string;
  tokenSource?: boolean;
  durable?: boolean;
  concurrency?: number;
  unordered?: boolean;
  inOrder?: boolean;
  explicitAcks?: boolean;
  maxTasks?: number;
  taskHandler?: boolean;

  to: string;
  text: string;
  repeat?: number;
  texts?: string[];
  roles?: readonly string[];
  subject?: string;
  metadata?: Record<string, string>;
  key: string;
  track?: boolean;
  outcome?: string;
  delayMs?: number;
  attempt?: number;

  task: string;
  pool?: string;
  startAtMs?: number;
  reportTimeoutMs?: number;
  viewer?: string;
  watchers?: string[];
  notify?: boolean;
  includeViewed?: boolean;
  status: string;
  completion?: number;
  old: string;
  number: number;
  context: string;
  kind: string;
  name: string;
  data: string;
  units?: number;

  resumable?: boolean;
  versionZero?: boolean;
  oldest?: number;
  onError?: "fail" | "hold";
  messages?: boolean;
  whenBusy?: WhenBusy;
  replaces?: string;
  lastSeen?: string;
  deadlineMs?: number;
  user?: string;
  endUser?: string;
  finished?: boolean;
  scripted?: boolean;
  script?: Partial<Command>[];
  next?: Partial<Command>[];
  approvers?: string[];
}

/** The fields of a result or an event. */
export type Result = Record<string, unknown>;

export function parse(line: string): Command {
  const spoil = (_: string, value: unknown): unknown => (typeof value === "string" ? value.replaceAll("\uFFFD", "\uDCFF") : value);
  return complete(JSON.parse(line, spoil) as Partial<Command>);
}

/** Adds the texts that a command omits because they are empty. */
export function complete(fields: Partial<Command>): Command {
  const command = { reason: "", to: "", text: "", key: "", task: "", status: "", context: "", name: "", ...fields } as Command;
  return { ...command, text: command.text.repeat(command.repeat ?? 1) };
}

export function decode(data: Uint8Array | undefined): string {
  return new TextDecoder().decode(data);
}

export function callOptions(c: Command): AskOptions {
  return given({ contextId: c.context, key: c.key, attempts: c.attempt, whenBusy: c.whenBusy, replaces: c.replaces, lastSeen: c.lastSeen, deadlineMs: c.deadlineMs, endUser: c.endUser });
}

export function emit(frame: Result): void {
  process.stdout.write(`${JSON.stringify(frame)}\n`);
}

/** Leaves out the options that a command does not set, so that they keep their defaults. */
export function given<T extends object>(options: T): { [K in keyof T]?: NonNullable<T[K]> } {
  return Object.fromEntries(Object.entries(options).filter(([, value]: [string, unknown]): boolean => Boolean(value))) as { [K in keyof T]?: NonNullable<T[K]> };
}
