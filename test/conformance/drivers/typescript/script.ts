import type { Answer, Call, Callback, Schedule, Session, Step } from "@aether-gateway/sdk";
import { AetherError } from "@aether-gateway/sdk";
import type { Command, Result } from "./frame.js";
import { callOptions, complete, decode, given } from "./frame.js";

/** What a script needs of its client. */
interface Stage {
  session: Session;
  version: string;
  /** Replaces each request. */
  code: Partial<Command>[] | undefined;
  /** Settles when the last branch that has asked for the lock has left it. */
  lock?: Promise<unknown>;
  emit(event: string, fields: Result): void;
  hold(text: string): Promise<void>;
}

/** The error of the action "raise". */
class Raised extends Error {}

/** Runs a call's request as a script. Frame.Scripted in frame.go describes the actions. */
export function runScript(call: Call, stage: Stage): Promise<void> {
  stage.emit("run", { task: call.id, attempt: call.attempt, parent: call.parentId, user: call.user, endUser: call.endUser });
  return perform(call, stage.code ?? (JSON.parse(call.text.replaceAll("{version}", stage.version)) as Partial<Command>[] | null), stage);
}

async function perform(call: Call, script: Partial<Command>[] | null | undefined, stage: Stage): Promise<void> {
  for (const action of script ?? []) await call.write(await act(call, complete(action), stage));
}

/** Performs one action, and returns the text to write. */
async function act(call: Call, c: Command, stage: Stage): Promise<string> {
  switch (c.op) {
    case "write":
      return c.text;
    case "hold":
      await stage.hold(c.text);
      return "";
    case "step":
      return runStep(call, c, stage);
    case "ask": {
      const { text } = await call.ask(c.text, { ...(c.data && { data: JSON.parse(c.data) }), ...given({ choices: c.texts, approvers: c.approvers, key: c.key, timeoutMs: c.delayMs }) });
      if (text === "yes") await perform(call, c.next, stage);
      return text;
    }
    case "sleep":
      await call.sleep((c.delayMs ?? 0) * (c.kind === "random" ? Math.random() : 1), { key: c.key });
      return "";
    case "call":
      return callFrom(call, c, stage.session);
    case "send":
      return call.send(c.to, c.text, { key: c.key, subject: c.subject ?? "" }).then((): string => "", codeOfRefusal);
    case "schedule":
      return call.schedule(c.text, { name: c.name, cron: c.kind, timezone: c.subject, at: c.startAtMs ? new Date(c.startAtMs) : undefined }).then(describe, codeOfRefusal);
    case "schedules":
      return call.schedules().then((pending: Schedule[]): string => `[${pending.map(describe).join("")}]`, codeOfRefusal);
    case "unschedule":
      return call.unschedule(c.name).then(String, codeOfRefusal);
    case "report":
      await call.report(c.completion ?? 0, c.text);
      return "";
    case "remember": {
      const value: string = decode(await call.state.get(c.key)) + c.text;
      await perform(call, c.script, stage);
      await call.state.put(c.key, value);
      return value;
    }
    case "receive":
      return receive(call, c, stage);
    case "trigger":
      return originOf(call.trigger);
    case "messages":
      return `[${(await call.messages({ wait: c.kind === "wait" })).map(({ text, trigger }): string => text + originOf(trigger)).join(",")}]`;
    case "fill":
      await call.state.put(c.key, new Uint8Array(c.number));
      return "";
    case "measure":
      return String((await call.state.get(c.key))?.length);
    case "block":
      await perform(call, c.script, stage);
      return "";
    case "lock":
      stage.lock = Promise.resolve(stage.lock).then((): Promise<void> => perform(call, c.script, stage));
      await stage.lock;
      return "";
    case "all":
      await Promise.all(startBranches(call, c, stage));
      return "";
    case "first": {
      const winner: string = await Promise.race(startBranches(call, c, stage));
      await perform(call, c.next, stage);
      return winner;
    }
    case "try":
      return tryScript(call, c, stage);
    case "raise":
      throw new Raised(c.text);
    case "compensate":
    case "cleanUp":
      return compensate(call, c, stage);
    case "limit":
      await call.timeout(c.delayMs ?? 0, (): Promise<void> => perform(call, c.script, stage));
      return "";
    case "version":
      return String(call.version);
    default:
      throw new Error(`unknown action ${c.op}`);
  }
}

function codeOfRefusal(e: unknown): string {
  if (e instanceof AetherError && e.code.startsWith("ERR_")) return e.code;
  throw e;
}

function describe({ text, next, cron, timezone, contextId }: Schedule): string {
  return `(${text} ${next?.getTime()} ${cron} ${timezone} ${contextId})`;
}

async function compensate(call: Call, c: Command, stage: Stage): Promise<string> {
  try {
    await perform(call, c.script, stage);
    return "";
  } catch (error: unknown) {
    if (c.op === "cleanUp" || error instanceof Raised || (error instanceof AetherError && error.code === "CLIENT_STEP_FAILED")) await perform(call, c.next, stage);
    throw error;
  }
}

function parseWiderRecord(stored: { text: string; currency: string }): { text: string } {
  if (typeof stored.currency !== "string") throw new TypeError("the record has no currency");
  return stored;
}

async function receive(call: Call, c: Command, stage: Stage): Promise<string> {
  const callback: Callback = await call.callback(c.name, { repeats: c.kind === "repeats" });
  stage.emit("callback", { text: callback.url });
  try {
    return (await callback.wait(given({ timeoutMs: c.delayMs }))).text;
  } catch (error: unknown) {
    if (error instanceof AetherError && error.code === "CLIENT_TIMEOUT") return "expired";
    throw error;
  }
}

async function runStep(call: Call, c: Command, stage: Stage): Promise<string> {
  const returning = <T>(result: T): ((step: Step) => Promise<T>) => {
    return async ({ key }: Step): Promise<T> => {
      stage.emit("effect", { task: call.id, name: c.name, key });
      await perform(call, c.script, stage);
      return result;
    };
  };
  if (c.kind === "unstorable") return String(await call.step(c.name, returning(1n)));
  if (c.kind === "record") return (await call.step(c.name, returning({ text: c.text }))).text;
  if (c.kind === "widerRecord") return (await call.step({ name: c.name, parse: parseWiderRecord }, returning({ text: c.text, currency: "EUR" }))).text;
  if (c.kind !== "date") return call.step(c.name, returning(c.text));
  const date: Date = await call.step({ name: c.name, parse: (stored: unknown): Date => new Date(String(stored)) }, returning(new Date(c.text)));
  return String(date.getUTCFullYear());
}

/** Each promise resolves to the name of its action. */
function startBranches(call: Call, c: Command, stage: Stage): Promise<string>[] {
  return (c.script ?? []).map(async (action: Partial<Command>): Promise<string> => {
    await perform(call, [action], stage);
    return action.name ?? "";
  });
}

async function tryScript(call: Call, c: Command, stage: Stage): Promise<string> {
  try {
    await perform(call, c.script, stage);
    return "";
  } catch (error: unknown) {
    if (!(error instanceof AetherError) || call.released) throw error;
    stage.emit("caught", { reason: error.message, kind: error.details["type"] });
    await perform(call, c.next, stage);
    return c.kind === "quiet" ? "" : `${error.code} `;
  }
}

async function callFrom(call: Call, c: Command, session: Session): Promise<string> {
  if (c.kind === "plain") return (await session.call(c.to, c.text, callOptions(c))).text({ signal: call.signal });
  const [relay, detached, afterEnd] = [c.kind === "relay", c.kind === "detached", c.kind === "afterEnd"];
  const answer: Answer = await call.call(c.to, c.text, { ...callOptions(c), relay, detached, afterEnd });
  if (detached || afterEnd) return "";
  for (const message of c.texts ?? []) await answer.send(message);
  const text: string = await (c.delayMs ? call.timeout(c.delayMs, (signal: AbortSignal): Promise<string> => answer.text({ signal })) : answer.text());
  return relay ? "" : text;
}

function originOf(trigger: Call["trigger"]): string {
  return trigger ? `(${trigger.name} ${trigger.source} ${trigger.subject} ${trigger.id} ${trigger.timestamp?.getTime()})` : "";
}
