import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { reasonOf } from "./admin.ts";
import { plain } from "./format.ts";
import { Field, Trouble } from "./ui.tsx";

/** A field of an action's dialog. */
export interface Input {
  name: string;
  label: string;
  hint?: string;
  required?: boolean;
  /** Makes it a choice. The first option is the default. */
  options?: readonly string[];
}

interface ActionProps {
  /** The button's label. */
  label: string;
  /** The dialog's heading. */
  question: string;
  /** The label of the dialog's button; the default is `label`. */
  confirm?: string;
  /** The action cannot be undone. */
  destructive?: boolean;
  /** The operator must type this text first. */
  typed?: string;
  inputs?: readonly Input[];
  small?: boolean;
  disabled?: boolean;
  /** Performs the action. The dialog shows an element that it returns, and closes otherwise. */
  run: (value: (name: string) => string) => Promise<JSX.Element | undefined>;
  /** Called when the dialog closes after a success. */
  done?: () => void;
  /** The consequences. */
  children?: ComponentChildren;
}

/** A button that asks in a dialog before it changes anything. */
export function Action(props: ActionProps): JSX.Element {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class={`${props.small ? "small" : ""} ${props.destructive ? "destructive" : ""}`} disabled={props.disabled} onClick={() => setOpen(true)}>{props.label}</button>
      {open ? <Dialog {...props} closed={() => setOpen(false)} /> : null}
    </>
  );
}

function InputField({ name, label, hint, required, options }: Input): JSX.Element {
  if (!options) return <Field name={name} label={label} hint={hint} required={required} />;
  return <label class="field"><span class="label">{label}</span><select name={name}>{options.map((o) => <option key={o}>{o}</option>)}</select></label>;
}

function Dialog({ label, question, confirm = label, destructive, typed, inputs = [], run, done, children, closed }: ActionProps & { closed: () => void }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const succeeded = useRef(false);
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState("");
  const [result, setResult] = useState<JSX.Element>();
  const [repeated, setRepeated] = useState("");
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const submit = async (form: FormData): Promise<void> => {
    setBusy(true);
    setError("");
    try {
      const outcome = await run((name) => String(form.get(name) ?? "").trim());
      succeeded.current = true;
      if (outcome) setResult(outcome);
      else dialog.current?.close();
    } catch (e) {
      setError(reasonOf(e));
    } finally {
      setBusy(false);
    }
  };
  const close = (text: string): JSX.Element => <button type="button" disabled={busy} onClick={() => dialog.current?.close()}>{text}</button>;
  return (
    <dialog
      ref={dialog} aria-label={plain(question)}
      onCancel={(e) => { if (busy) e.preventDefault(); }}
      onClose={() => { closed(); if (succeeded.current) done?.(); }}
    >
      {result ? (
        <div class="dialog-body" role="status" data-testid="result">{result}<div class="buttons">{close("Close")}</div></div>
      ) : (
        <form class="dialog-body" onSubmit={(e) => { e.preventDefault(); void submit(new FormData(e.currentTarget)); }}>
          <h2><bdi>{plain(question)}</bdi></h2>
          {children ? <p>{children}</p> : null}
          {inputs.map((input) => <InputField key={input.name} {...input} />)}
          {typed === undefined ? null : <Field label="Type its name to confirm" value={repeated} onInput={(e) => setRepeated(e.currentTarget.value)} />}
          <Trouble text={error} />
          <div class="buttons">
            {close("Go back")}
            <button type="submit" class={destructive ? "danger" : "primary"} data-testid="confirm" disabled={busy || (typed !== undefined && repeated !== typed)}>{confirm}</button>
          </div>
        </form>
      )}
    </dialog>
  );
}

/** The heading of an action's result, with the gateway's warnings. */
export function Result({ title, warnings = [], children }: { title: string; warnings?: readonly string[]; children?: ComponentChildren }): JSX.Element {
  return <><h2><bdi>{plain(title)}</bdi></h2>{children}{warnings.map((w) => <p key={w} class="banner tone-amber">{plain(w)}</p>)}</>;
}
