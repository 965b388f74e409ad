// An approver's inbox. The gateway lists only the questions that this person may answer.
import { type OpenQuestion, type Session, withNote } from "@aether-gateway/sdk";
import { type ReactNode, useEffect, useState } from "react";
import { nameOf } from "./backend";
import { Arguments, labelOf, toolCallOf, wordingOf } from "./tool";

const pollMs = 2000;

export function Inbox({ session }: { session: Session }): ReactNode {
  const [questions, setQuestions] = useState<OpenQuestion[]>();
  const [error, setError] = useState<Error>();
  useEffect(() => {
    let isShown = true;
    async function load(): Promise<void> {
      const open: OpenQuestion[] = [];
      // The oldest comes first, so that a new request moves no button.
      for await (const question of session.questions()) open.unshift(question);
      setQuestions(open);
      setError(undefined);
    }
    function poll(): void {
      if (isShown) void load().catch(setError).then(() => setTimeout(poll, pollMs));
    }
    poll();
    return () => {
      isShown = false;
    };
  }, [session]);
  return (
    <main className="stack">
      <h1 id="inbox" tabIndex={-1}>Inbox</h1>
      <p role="alert">{error?.message}</p>
      {questions?.length === 0 && <p className="card note">No request is waiting for you.</p>}
      {questions?.map((question) => <Request key={`${question.callId} ${question.id}`} question={question} />)}
    </main>
  );
}

function Request({ question }: { question: OpenQuestion }): ReactNode {
  const [note, setNote] = useState("");
  const [isSent, setSent] = useState(false);
  const [error, setError] = useState<Error>();
  const tool = toolCallOf(question.data);
  const hasChoices = question.choices.length > 0;
  function reply(choice: string): void {
    setSent(true);
    document.getElementById("inbox")?.focus(); // The pressed button will disappear.
    question.reply(hasChoices ? withNote(choice, note) : note).catch((failure: Error) => {
      setError(failure);
      setSent(false);
    });
  }
  return (
    <article className="card">
      <h2>{tool ? wordingOf(tool.name, question.text) || labelOf(tool.name) : question.text}</h2>
      <p className="note">For {nameOf(question.caller)}, since {question.askedAt.toLocaleString([], { dateStyle: "medium", timeStyle: "short" })}</p>
      {tool && <Arguments values={tool.arguments} />}
      <label>{hasChoices ? "Reason, if you deny it" : "Reply"} <input value={note} onChange={(event) => setNote(event.target.value)} /></label>
      <div className="row">
        {(hasChoices ? question.choices : ["send"]).map((choice, i) => (
          <button key={choice} type="button" className={i === 0 ? "primary" : ""} disabled={isSent} onClick={() => reply(choice)}>{labelOf(choice)}</button>
        ))}
      </div>
      <p role="alert">{error?.message}</p>
    </article>
  );
}
