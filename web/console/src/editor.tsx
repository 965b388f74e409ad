import type { JSX } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";

interface Props {
  text: string;
  setText: (text: string) => void;
  /** What the replacement does not undo, or withdraws; "" if there is nothing. */
  warning: string;
  /** Sends the changed request. It is absent while nothing can be sent. */
  save: ((text: string) => void) | undefined;
  cancel: () => void;
}

/** Changes an earlier request. It stays after a failure, and disappears with its call otherwise. */
export function Editor({ text, setText, warning, save, cancel }: Props): JSX.Element {
  const box = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => box.current?.focus(), []);
  const note: string = useId();
  const ready = save !== undefined && text.trim() !== "";
  const submit = (e: Event): void => {
    e.preventDefault();
    if (ready) save(text);
  };
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.isComposing) return;
    if (e.key === "Escape") cancel();
    if (e.key === "Enter" && !e.shiftKey) submit(e);
  };
  return (
    <form class="editor" onSubmit={submit}>
      <textarea ref={box} aria-label="Edited request" aria-describedby={note} value={text} onInput={(e) => setText(e.currentTarget.value)} onKeyDown={onKeyDown} />
      <p id={note} class={warning ? "banner tone-amber" : "note"}>This removes the answer and all that follows. {warning || "It does not undo what the agent has done."}</p>
      <div class="buttons">
        <button type="button" class="small" onClick={cancel}>Cancel</button>
        <button type="submit" class="small primary" disabled={!ready}>Send again</button>
      </div>
    </form>
  );
}
