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
  maxTasks?: number;

  to: string;
  text: string;
  repeat?: number;
  texts?: string[];
  subject?: string;
  metadata?: Record<string, string>;
  key: string;
  track?: boolean;
  outcome?: string;
  delayMs?: number;
  attempt?: number;

  task: string;
  pool?: string;
  status: string;
  completion?: number;
  old: string;
  number: number;
  context: string;
  kind: string;
  name: string;
  data: string;
  units?: number;
}

/** The fields of a result or an event. */
export type Result = Record<string, unknown>;

export function parse(line: string): Command {
  const spoil = (_: string, value: unknown): unknown => (typeof value === "string" ? value.replaceAll("\uFFFD", "\uDCFF") : value);
  const empty = { reason: "", to: "", text: "", key: "", task: "", status: "", context: "", name: "" };
  const command = { ...empty, ...(JSON.parse(line, spoil) as Partial<Command>) } as Command;
  return { ...command, text: command.text.repeat(command.repeat ?? 1) };
}

export function emit(frame: Result): void {
  process.stdout.write(`${JSON.stringify(frame)}\n`);
}

/** Leaves out the options that a command does not set, so that they keep their defaults. */
export function given<T extends object>(options: T): { [K in keyof T]?: NonNullable<T[K]> } {
  return Object.fromEntries(Object.entries(options).filter(([, value]: [string, unknown]): boolean => Boolean(value))) as { [K in keyof T]?: NonNullable<T[K]> };
}
