import { StateLossSchema } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { ConnectError } from "@connectrpc/connect";
import type { ComponentChildren, JSX } from "preact";
import { Action, NeedsConsent, type Values } from "../action.tsx";
import type { Operator } from "../admin.ts";

/** The attempt of a task or a call that a view shows. */
export interface ShownAttempt {
  noun: "task" | "call";
  id: string;
  attempt: number;
}

/**
 * Says how a task has changed if it has another attempt by now. The gateway checks that too, but one of 1.0.0
 * does not.
 */
export async function otherAttempt(admin: Operator, { noun, id, attempt }: ShownAttempt): Promise<string | false> {
  const { task } = await admin.getTask({ taskId: id });
  return task !== undefined && task.attempt !== attempt && `The ${noun} has been retried meanwhile: attempt ${task.attempt} is ${task.status.replaceAll("_", " ")}.`;
}

interface RetryProps {
  admin: Operator;
  shown: ShownAttempt;
  question: string;
  small?: boolean;
  children: ComponentChildren;
}

/** The button that retries the attempt which a view shows. */
export function Retry({ admin, shown, question, small, children }: RetryProps): JSX.Element {
  const retry = async (value: Values): Promise<undefined> => {
    try {
      await admin.moveTask({ taskId: shown.id, action: "retry", ifAttempt: shown.attempt, acceptStateLoss: value("consent") !== "" });
    } catch (e: unknown) {
      const [loss] = ConnectError.from(e).findDetails(StateLossSchema);
      throw loss ? new NeedsConsent(`The call was not retried: ${loss.reason}.`, "Retry it all the same, and accept that loss") : e;
    }
    return undefined;
  };
  return (
    <Action label="Retry" confirm={`Retry the ${shown.noun}`} question={question} small={small} changed={() => otherAttempt(admin, shown)} run={retry}>
      {children}
    </Action>
  );
}
