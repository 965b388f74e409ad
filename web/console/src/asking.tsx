import { type OpenQuestion, type Question, toolApprovalOf } from "@aether-gateway/sdk";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { QuestionData } from "./content.tsx";
import { type Agent, agentName } from "./directory.ts";
import { line } from "./format.ts";
import { Markdown } from "./markdown.tsx";
import { Field, Name, Trouble } from "./ui.tsx";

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
  const reply = (text: string): void => {
    setSent(true);
    question.reply(text).then(done, (e: Error) => {
      setError(`The reply failed: ${e.message}`);
      setSent(false);
    });
  };
  return (
    <details class="request" data-testid="request">
      <summary><Name text={agentName(agents, question.target)} /> asks you: <Name class="excerpt" text={line(question.text)} /></summary>
      <Markdown text={question.text} />
      <Subject asked={question} />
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
