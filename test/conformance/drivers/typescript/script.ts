import type { Answer, Call, Session, Step } from "@aether-gateway/sdk";
import type { Command, Result } from "./frame.js";
import { callOptions, complete, decode, given } from "./frame.js";

/** What a script needs of its client. */
interface Stage {
  session: Session;
  emit(event: string, fields: Result): void;
  hold(text: string): Promise<void>;
}

/** Runs a call's request as a script. Frame.Scripted in frame.go describes the actions. */
export function runScript(call: Call, stage: Stage): Promise<void> {
  stage.emit("run", { task: call.id, attempt: call.attempt, parent: call.parentId, user: call.user, endUser: call.endUser });
  return perform(call, JSON.parse(call.text) as Partial<Command>[] | null, stage);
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
      return call.step(c.name, async ({ key }: Step): Promise<string> => {
        stage.emit("effect", { task: call.id, name: c.name, key });
        await perform(call, c.script, stage);
        return c.text;
      });
    case "ask":
      return (await call.ask(c.text, { ...(c.data && { data: JSON.parse(c.data) }), ...given({ choices: c.texts, approvers: c.approvers }) })).text;
    case "sleep":
      await call.sleep(c.delayMs ?? 0);
      return "";
    case "call":
      return callFrom(call, c, stage.session);
    case "remember": {
      const value: string = decode(await call.state.get(c.key)) + c.text;
      await call.state.put(c.key, value);
      return value;
    }
    default:
      throw new Error(`unknown action ${c.op}`);
  }
}

async function callFrom(call: Call, c: Command, session: Session): Promise<string> {
  if (c.kind === "plain") return (await session.call(c.to, c.text, callOptions(c))).text({ signal: call.signal });
  const [relay, detached] = [c.kind === "relay", c.kind === "detached"];
  const answer: Answer = await call.call(c.to, c.text, { ...callOptions(c), relay, detached });
  if (detached) return "";
  const text: string = await answer.text();
  return relay ? "" : text;
}
