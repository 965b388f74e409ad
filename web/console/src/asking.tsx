import { type OpenQuestion, type Question, toolApprovalOf, withNote } from "@aether-gateway/sdk";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { QuestionData } from "./content.tsx";
import { type Agent, agentName } from "./directory.ts";
import { line } from "./format.ts";
import { Markdown } from "./markdown.tsx";
import { Field, Name, Time, Trouble } from "./ui.tsx";

/** Returns a question's text without the tool call that LangChain appends to it, because {@link Subject} shows that. */
export function wordingOf(asked: Question): string {
  return toolApprovalOf(asked) ? asked.text.replace(/\n\nTool: \S+\nArgs: \{.*\}$/, "") : asked.text;
}

/** Shows the subject of a question: the tool call to approve, or its data. */
export function Subject({ asked }: { asked: Question }): JSX.Element | null {
  const tool = toolApprovalOf(asked);
  if (!tool) return asked.data === undefined ? null : <QuestionData data={asked.data} />;
  return <><p class="note">Tool: <code><Name text={line(tool.name)} /></code></p><QuestionData data={tool.arguments} /></>;
}

/** Shows a button for each choice. `choose` is absent while no reply can be sent. */
export function Choices({ asked, choose }: { asked: Question; choose: ((choice: string) => void) | undefined }): JSX.Element | null {
  if (asked.choices.length === 0) return null;
  const approval: boolean = toolApprovalOf(asked) !== undefined;
  return (
    <fieldset class={approval ? "buttons choices approval" : "buttons choices"} aria-label="Choices">
      {[...new Set(asked.choices)].map((choice) => (
        <button key={choice} type="button" class={approval && choice === "approve" ? "primary" : undefined} disabled={!choose} onClick={() => choose?.(choice)}>
          <bdi>{line(choice, 256)}</bdi>
        </button>
      ))}
    </fieldset>
  );
}

/** Shows a question from outside the user's conversations, such as one that names the user as an approver. */
export function Request({ question, agents, done }: { question: OpenQuestion; agents: readonly Agent[] | undefined; done: () => void }): JSX.Element {
  const [sent, setSent] = useState(false);
  const [error, setError] = useState("");
  const [note, setNote] = useState("");
  const reply = (text: string): void => {
    setSent(true);
    question.reply(note.trim() === "" ? text : withNote(text, note.trim())).then(done, (e: Error) => {
      setError(`The reply failed: ${e.message}`);
      setSent(false);
    });
  };
  return (
    <details class="request" data-testid="request">
      <summary>
        <Name text={agentName(agents, question.target)} /> asks you{question.caller ? <> on behalf of <Name text={line(question.caller, 400)} /></> : null}
        <span class="note"> · <Time ms={question.askedAt.getTime()} /> </span><Name class="excerpt" text={line(question.text)} />
      </summary>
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
    </details>
  );
}
