// The other ways to send a message: again after a failure, and with an edited text.
import type { AetherChatTransport, CallMessage } from "@aether-gateway/sdk/ai";
import type { Chat } from "@ai-sdk/react";
import { type FormEvent, type KeyboardEvent, type ReactNode, useState } from "react";
import { Notice } from "./errors";
import { keep, useKept } from "./kept";

/** What the parts of the chat page share. */
export interface Page {
  chat: Chat<CallMessage>;
  transport: AetherChatTransport;
  user: string;
  busy: boolean;
  /** Shows the error of an action. */
  run: (action: Promise<void>) => void;
}

/** The handler finds the body in call.metadata["ai.body"]. */
export const sendOptions = { body: { language: navigator.language, timezone: Intl.DateTimeFormat().resolvedOptions().timeZone } };

export function textOf(message: CallMessage | undefined): string {
  return message?.parts.find((part) => part.type === "text")?.text ?? "";
}

export function submitOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== "Enter" || event.shiftKey || event.nativeEvent.isComposing) return;
  event.preventDefault();
  event.currentTarget.form?.requestSubmit();
}

/** A message that is pending or has failed. The transport fails only a message that it has not sent. */
export function Unsent({ message, page: { chat, busy, run }, takeBack }: { message: CallMessage; page: Page; takeBack: (text: string) => void }): ReactNode {
  function moveTo(destination: (text: string) => void): void {
    chat.messages = chat.messages.filter(({ id }) => id !== message.id);
    chat.clearError();
    destination(textOf(message));
  }
  return (
    <article className="user">
      <p>{textOf(message)}</p>
      {busy && message.id === chat.lastMessage?.id ? <span className="note">Sending…</span> : (
        <div className="row">
          <span className="note failed">Not sent.</span>
          <button type="button" className="small" disabled={busy} onClick={() => moveTo((text) => run(chat.sendMessage({ text }, sendOptions)))}>Retry</button>
          <button type="button" className="small" onClick={() => moveTo(takeBack)}>Edit</button>
        </div>
      )}
    </article>
  );
}

/** Edits the request of a call. The edit takes the place of that turn and all later ones. */
export function Edit({ message, callId, page: { chat, transport, user, busy, run } }: { message: CallMessage; callId: string; page: Page }): ReactNode {
  const key = [user, "edit", callId];
  const [text, setText] = useKept(key);
  const [isSaving, setSaving] = useState(false);
  async function save(text: string): Promise<void> {
    const lastId = chat.lastMessage?.id;
    const { hasRunTool, withdrawsRequest } = await transport.previewEdit(chat.id, message.id);
    if (chat.lastMessage?.id !== lastId) throw new Notice("This chat has changed. Read it, and save your edit again.");
    if (hasRunTool && !confirm("The assistant has already used a tool, and an edit cannot undo that. Send your text as a new message?")) return;
    if (withdrawsRequest && !confirm("This edit withdraws your open request. Continue?")) return;
    const before = chat.messages;
    setText(null);
    await chat.sendMessage({ text, messageId: message.id }, sendOptions);
    if (chat.lastMessage?.id !== message.id) return;
    // It has failed, so the turns return, and so does this form.
    keep(key, text);
    chat.messages = before;
  }
  function submit(event: FormEvent): void {
    event.preventDefault();
    if (busy || isSaving || !text) return;
    setSaving(true);
    run(save(text).finally(() => setSaving(false)));
  }
  if (text === null) return <button type="button" className="small" disabled={busy} onClick={() => setText(textOf(message))}>Edit</button>;
  return (
    <form className="stack" onSubmit={submit}>
      {/* biome-ignore lint/a11y/noAutofocus: it replaces the button that she has just pressed */}
      <textarea value={text} onChange={(event) => setText(event.target.value)} onKeyDown={submitOnEnter} aria-label="Edited text" readOnly={isSaving} autoFocus required />
      <div className="row">
        <button type="submit" className="primary" disabled={busy || isSaving}>Save</button>
        <button type="button" disabled={isSaving} onClick={() => setText(null)}>Cancel</button>
      </div>
    </form>
  );
}
