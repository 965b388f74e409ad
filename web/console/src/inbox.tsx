import { type Content, type Decision, withNote } from "@aether-gateway/sdk";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Choices, Subject, wordingOf } from "./asking.tsx";
import { type Card, Cards } from "./cards.ts";
import { type Agent, agentName, type Directory, personName } from "./directory.ts";
import { changeDraft, draftKey, dropDraft, useDraft } from "./drafts.ts";
import { line, plain } from "./format.ts";
import { age, Page } from "./page.tsx";
import { Empty, Field, Name, Time } from "./ui.tsx";

interface Props {
  user: string;
  agents: readonly Agent[] | undefined;
  directory: Directory | undefined;
  /** Notifies the directory and the other tabs of a change. */
  announce: () => void;
  /** Notices. They follow the cards, so that they move none. */
  children: ComponentChildren;
}

/** Lists the questions from outside the user's conversations. */
export function Inbox({ user, directory, agents, announce, children }: Props): JSX.Element {
  const [, redraw] = useState(0);
  const cards: Cards = useMemo(() => new Cards(user, () => redraw((n) => n + 1)), [user]);
  useLayoutEffect(() => {
    if (directory?.listed) void cards.sync(directory.requests);
  }, [directory?.requests]);
  const removeClosed = (): void => {
    cards.removeClosed();
    document.querySelector("main")?.focus({ preventScroll: true }); // the button is now disabled
  };
  const remove = <button type="button" class="small" disabled={!cards.list.some((c) => c.decision)} onClick={removeClosed}>Remove closed requests</button>;
  return (
    <Page id="inbox" title="Inbox" about="Requests that wait for your decision, oldest first." actions={remove}>
      {cards.list.length === 0 ? <Empty title={directory?.listed ? "No request waits for you." : "Loading…"} /> : null}
      {cards.list.map((card) => <Request key={card.key} card={card} user={user} agents={agents} reply={(choice, content) => void cards.reply(card, choice, content).then(announce)} />)}
      {cards.isFull ? <p class="note">To see further requests, remove the closed ones.</p> : null}
      {directory?.hasMoreRequests ? <button type="button" class="earlier" onClick={() => { directory.extend(); announce(); }}>Show older requests</button> : null}
      <div class="inbox-notices">{children}</div>
    </Page>
  );
}

function decisionText({ status, by, choice }: Decision, user: string): string {
  if (status === "closed") return "This request was withdrawn or reassigned, or has expired.";
  const who: string = by === user ? "you" : line(personName(by));
  if (choice === "approve" || choice === "deny") return `${choice === "approve" ? "Approved" : "Denied"} by ${who}.`;
  return choice === "" ? `Answered by ${who}.` : `Answered by ${who}: ${line(choice, 256)}.`;
}

function statusOf({ decision, sending, rejected, error }: Card, user: string): string {
  if (decision) return `${decisionText(decision, user)}${rejected ? " Your reply had no effect." : ""}`;
  return sending ? "Sending…" : error;
}

interface RequestProps extends Pick<Props, "user" | "agents"> {
  card: Card;
  reply: (choice: string, content: Content) => void;
}

/** Shows a request. Its height is the same in each state. */
function Request({ card, user, agents, reply }: RequestProps): JSX.Element {
  const { question, decision } = card;
  const key: string = draftKey(user, card.key);
  const { text } = useDraft(key);
  const status = useRef<HTMLParagraphElement>(null);
  useEffect(() => () => card.decision && dropDraft(key), [card, key]);
  const locked: boolean = card.sending || decision !== undefined;
  const send = (choice: string, content: Content): void => {
    status.current?.focus({ preventScroll: true }); // the button becomes disabled
    reply(choice, content);
  };
  const field = { value: text, readOnly: locked, onInput: (e: JSX.TargetedEvent<HTMLInputElement>) => changeDraft(key, { text: e.currentTarget.value }) };
  const askedAt: number = question.askedAt.getTime();
  // Two services can each have an end user of this name, so an approver needs both.
  const service: string | undefined = /^sv::([^#]*)#/.exec(question.caller ?? "")?.[1];
  return (
    <article class="panel request" data-testid="request" data-status={decision?.status ?? "open"}>
      <header>
        <h2><Name text={line(personName(question.caller || question.target), 400)} />{service ? <Name class="note" text={` (user of ${service})`} /> : null}</h2>
        <p class="note">Asked by <Name text={agentName(agents, question.target)} /> at <Time ms={askedAt} />, <span class="age">{age(BigInt(askedAt))} ago</span></p>
      </header>
      <p class="bubble-text"><bdi>{plain(wordingOf(question))}</bdi></p>
      <Subject asked={question} />
      {question.choices.length > 0 ? (
        <>
          <Field label="Note for the caller (optional)" maxLength={1000} {...field} />
          <Choices asked={question} choose={locked ? undefined : (choice) => send(choice, text.trim() === "" ? choice : withNote(choice, text.trim()))} />
        </>
      ) : (
        <form class="bar-form" onSubmit={(e) => { e.preventDefault(); send("", text); }}>
          <Field label="Your reply" required {...field} />
          <button type="submit" disabled={locked}>Send reply</button>
        </form>
      )}
      <p ref={status} class={card.error && (card.rejected || !decision) ? "outcome bad-text" : "outcome"} role="status" tabIndex={-1} data-testid="outcome">{statusOf(card, user)}</p>
    </article>
  );
}
