import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";

interface Props {
  request: string;
  /** Sends the changed request. It is absent while nothing can be sent. */
  save: ((text: string) => void) | undefined;
  cancel: () => void;
}

/** Changes an earlier request. It keeps the draft after a failure, and disappears with its call otherwise. */
export function Editor({ request, save, cancel }: Props): JSX.Element {
  const [text, setText] = useState(request);
  const box = useRef<HTMLTextAreaElement>(null);
  useEffect(() => box.current?.focus(), []);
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
      <textarea ref={box} aria-label="Edited request" value={text} onInput={(e) => setText(e.currentTarget.value)} onKeyDown={onKeyDown} />
      <p class="note">This removes the answer and all that follows. It does not undo what the agent has done.</p>
      <div class="buttons">
        <button type="button" class="small" onClick={cancel}>Cancel</button>
        <button type="submit" class="small primary" disabled={!ready}>Send again</button>
      </div>
    </form>
  );
}
