// An approver's inbox. The gateway lists only the questions that this person may answer.
import { type Decision, type OpenQuestion, type Session, withNote } from "@aether-gateway/sdk";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { nameOf } from "./backend";
import { explain } from "./errors";
import { useKept } from "./kept";
import { Arguments, labelOf, toolCallOf, wordingOf } from "./tool";

const pollMs = 2000;

interface Card {
  question: OpenQuestion;
  decision?: Decision;
}

const keyOf = ({ callId, token, id }: OpenQuestion): string => `${callId} ${token ?? id}`;
const isOpen = (decision: Decision | undefined): boolean => !decision || decision.status === "open";

/** A decided card stays in its place and a new one comes last, so that no other button moves under her finger. */
async function update(cards: Map<string, Card>, session: Session): Promise<void> {
  const listed: OpenQuestion[] = [];
  for await (const question of session.questions()) listed.unshift(question);
  for (const question of listed) cards.set(keyOf(question), { question });
  for (const [key, { question, decision }] of cards) {
    if (!listed.includes(question) && isOpen(decision)) cards.set(key, { question, decision: await question.decision() });
  }
}

export function Inbox({ session, user }: { session: Session; user: string }): ReactNode {
  const [cards, setCards] = useState<Card[]>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    const all = new Map<string, Card>();
    let isShown = true;
    async function poll(): Promise<void> {
      await update(all, session).then(() => setError(undefined), setError);
      setCards([...all.values()]);
      if (isShown) setTimeout(() => void poll(), pollMs);
    }
    void poll();
    return () => {
      isShown = false;
    };
  }, [session]);
  return (
    <main className="stack inbox">
      <h1>Inbox</h1>
      {cards?.map((card) => <Request key={keyOf(card.question)} user={user} {...card} />)}
      {!error && cards?.every(({ decision }) => !isOpen(decision)) && <p className="card note">No request is waiting for you.</p>}
      <p role="alert">{explain(error)}</p>
    </main>
  );
}

/** `chosen` is what she has pressed, if anything. */
function describe({ status, by, choice }: Decision, user: string, chosen: string | undefined): string {
  const verb = { approve: "Approved", deny: "Denied" }[choice] ?? (choice ? `"${choice}" chosen` : "Answered");
  const outcome = status === "closed" ? "Withdrawn or expired." : `${verb} by ${by === user ? "you" : nameOf(by)}.`;
  return chosen === undefined || (by === user && choice === chosen) ? outcome : `${outcome} Your reply came too late.`;
}

function Request({ question, decision, user }: Card & { user: string }): ReactNode {
  const [note, setNote] = useKept([user, "note", keyOf(question)]);
  const [chosen, setChosen] = useState<string>();
  const [result, setResult] = useState<Decision>();
  const [error, setError] = useState<Error>();
  const card = useRef<HTMLElement>(null);
  const tool = toolCallOf(question.json);
  const hasChoices = question.choices.length > 0;
  const outcome = [decision, result].find((each) => !isOpen(each));
  async function reply(choice: string): Promise<void> {
    setChosen(choice);
    setError(undefined);
    card.current?.focus({ preventScroll: true }); // The pressed button will disappear.
    try {
      await question.reply(hasChoices ? withNote(choice, note ?? "") : (note ?? ""));
      setResult({ status: "answered", by: user, choice });
    } catch (failure) {
      const found = await question.decision().catch(() => undefined);
      setResult(found);
      if (!isOpen(found)) return;
      setError(failure as Error);
      setChosen(undefined);
    }
  }
  return (
    <article className="card" ref={card} tabIndex={-1}>
      <h2>{tool ? wordingOf(tool.name, question.text) || labelOf(tool.name) : question.text}</h2>
      <p className="note">For {nameOf(question.caller)}, since {question.askedAt.toLocaleString([], { dateStyle: "medium", timeStyle: "short" })}</p>
      {tool && <Arguments values={tool.arguments} />}
      <label>{hasChoices ? "Reason, if you deny it" : "Reply"} <input value={note ?? ""} readOnly={Boolean(outcome)} onChange={(event) => setNote(event.target.value)} /></label>
      <div className="decision" aria-live="polite">
        {outcome ? describe(outcome, user, chosen) : (hasChoices ? question.choices : [""]).map((choice, i) => (
          <button key={choice} type="button" className={i === 0 ? "primary" : ""} disabled={chosen !== undefined} onClick={() => void reply(choice)}>{labelOf(choice || "send")}</button>
        ))}
      </div>
      <p role="alert">{outcome ? "" : explain(error)}</p>
    </article>
  );
}
