import { type OpenQuestion, withNote } from "@aether-gateway/sdk";
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { Choices, Subject, wordingOf } from "./asking.tsx";
import { type Agent, agentName, type Directory, personName } from "./directory.ts";
import { line } from "./format.ts";
import { Markdown } from "./markdown.tsx";
import { age, Page } from "./page.tsx";
import { Empty, Field, Name, Time, Trouble } from "./ui.tsx";

interface Props {
  agents: readonly Agent[] | undefined;
  /** Notifies the directory and the other tabs of a change. */
  announce: () => void;
}

/** Lists the questions from outside the user's conversations. The oldest is first, so that a new one moves no button. */
export function Inbox({ directory, agents, announce, children }: Props & { directory: Directory | undefined; children: ComponentChildren }): JSX.Element {
  const requests = (directory?.requests ?? []).toSorted((a, b) => a.askedAt.getTime() - b.askedAt.getTime());
  return (
    <Page id="inbox" title="Inbox" about="Requests that wait for your decision, oldest first.">
      {children}
      {directory?.hasMoreRequests ? <button type="button" class="earlier" onClick={() => { directory.extend(); announce(); }}>Show older requests</button> : null}
      {requests.length === 0 ? <Empty title={directory?.ready ? "No request waits for you." : "Loading…"} /> : null}
      {requests.map((q) => <Request key={`${q.callId} ${q.id} ${q.token}`} question={q} agents={agents} announce={announce} />)}
    </Page>
  );
}

function Request({ question, agents, announce }: Props & { question: OpenQuestion }): JSX.Element {
  const [sent, setSent] = useState(false);
  const [error, setError] = useState("");
  const [note, setNote] = useState("");
  const reply = (text: string): void => {
    setSent(true);
    question.reply(note.trim() === "" ? text : withNote(text, note.trim())).then(announce, (e: Error) => {
      setError(`The reply failed: ${e.message}`);
      setSent(false);
    });
  };
  const askedAt: number = question.askedAt.getTime();
  // Two services can each have an end user of this name, so an approver needs both.
  const service: string | undefined = /^sv::([^#]*)#/.exec(question.caller ?? "")?.[1];
  return (
    <article class="panel request" data-testid="request">
      <header>
        <h2><Name text={line(personName(question.caller || question.target), 400)} />{service ? <Name class="note" text={` (user of ${service})`} /> : null}</h2>
        <p class="note">Asked by <Name text={agentName(agents, question.target)} /> at <Time ms={askedAt} />, {age(BigInt(askedAt))} ago</p>
      </header>
      <Markdown text={wordingOf(question)} />
      <Subject asked={question} />
      {question.choices.length > 0 ? <Field label="Note for the caller (optional)" value={note} maxLength={1000} onInput={(e) => setNote(e.currentTarget.value)} /> : null}
      <Choices asked={question} choose={sent ? undefined : reply} />
      {question.choices.length > 0 ? null : (
        <form class="bar-form" onSubmit={(e) => { e.preventDefault(); reply(String(new FormData(e.currentTarget).get("reply"))); }}>
          <Field label="Your reply" name="reply" required />
          <button type="submit" disabled={sent}>Send reply</button>
        </form>
      )}
      <Trouble text={error} />
    </article>
  );
}
