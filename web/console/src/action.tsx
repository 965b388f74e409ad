import type { ComponentChildren, JSX, RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { reasonOf } from "./admin.ts";
import { plain } from "./format.ts";
import { refreshAll } from "./load.ts";
import { noteTap, useSecondTapGuard } from "./secondtap.ts";
import { Field, Trouble, useAlive } from "./ui.tsx";

/** Returns the text of a dialog's field. */
export type Values = (name: string) => string;

/** A field of an action's dialog. */
export interface Input {
  name: string;
  label: string;
  hint?: string;
  /** A function decides by the other fields. */
  required?: boolean | ((value: Values) => boolean);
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
  /** Reads the subject again before the action. If it has changed, this returns how, and the action does not run. */
  changed?: () => Promise<string | false>;
  /** Performs the action. The dialog shows an element that it returns, and closes otherwise. */
  run: (value: Values) => Promise<JSX.Element | undefined>;
  /** Called when the dialog closes after a success, unless the operator has left the view. */
  done?: (value: Values) => void;
  /** The consequences. */
  children?: ComponentChildren;
}

/** An action throws this to ask for more than its dialog has said. The next run gets a value for the field "consent". */
export class NeedsConsent extends Error {
  constructor(risk: string, readonly label: string) {
    super(risk);
  }
}

/**
 * A button that asks in a dialog before it changes anything. The dialog keeps the properties of the moment when it
 * opened, so it acts on what it has shown. The view reloads when the dialog closes.
 */
export function Action(props: ActionProps): JSX.Element {
  const [shown, setShown] = useState<ActionProps>();
  const dialog = useRef<HTMLDialogElement>(null);
  const open = (e: MouseEvent): void => {
    noteTap(e);
    if (shown) dialog.current?.showModal(); // the operator has left it while it waits
    else setShown(props);
  };
  return (
    <>
      <button type="button" class={`${props.small ? "small" : ""} ${props.destructive ? "destructive" : ""}`} disabled={props.disabled} onClick={open}>{props.label}</button>
      {shown ? <Dialog {...shown} dialog={dialog} closed={() => setShown(undefined)} /> : null}
    </>
  );
}

function InputField({ name, label, hint, required, options, value }: Input & { value: Values }): JSX.Element {
  if (!options) return <Field name={name} label={label} hint={hint} required={typeof required === "function" ? required(value) : required} />;
  return <label class="field"><span class="label">{label}</span><select name={name}>{options.map((o) => <option key={o}>{o}</option>)}</select></label>;
}

interface DialogProps extends ActionProps {
  dialog: RefObject<HTMLDialogElement>;
  closed: () => void;
}

/** What has come of a dialog's request. */
interface Progress {
  waiting?: boolean;
  error?: string;
  result?: JSX.Element | undefined;
}

function Dialog({ label, question, confirm = label, destructive, typed, inputs = [], changed, run, done, children, dialog, closed }: DialogProps): JSX.Element {
  const alive = useAlive();
  const request = useRef<"none" | "waiting" | "succeeded">("none");
  const outcome = useRef<HTMLDivElement>(null);
  const [{ waiting = false, error = "", result }, setProgress] = useState<Progress>({});
  const [consent, setConsent] = useState("");
  const [form, setForm] = useState<FormData>();
  const value: Values = (name) => String(form?.get(name) ?? inputs.find((input) => input.name === name)?.options?.[0] ?? "").trim();
  const incomplete: boolean = typed !== undefined && value("typed") !== typed;
  useLayoutEffect(() => dialog.current?.showModal(), []);
  useLayoutEffect(() => outcome.current?.focus(), [result]);
  useSecondTapGuard(dialog, result);

  const finish = (): void => {
    closed();
    if (request.current === "succeeded" && alive.current) done?.(value);
    refreshAll();
  };
  const perform = async (): Promise<Progress> => {
    try {
      const change = await changed?.();
      if (change) return { error: `${change} Nothing was changed. Go back to see the present state.` };
      const shown = await run(value);
      request.current = "succeeded";
      return { result: shown };
    } catch (e: unknown) {
      if (!(e instanceof NeedsConsent)) return { error: reasonOf(e) };
      setConsent(e.label);
      return { error: e.message };
    }
  };
  const submit = async (): Promise<void> => {
    if (request.current !== "none" || incomplete) return;
    request.current = "waiting";
    setProgress({ waiting: true });
    const progress: Progress = await perform();
    if (progress.error !== undefined) request.current = "none";
    setProgress(progress);
    const needsAttention: boolean = progress.error !== undefined || progress.result !== undefined;
    if (dialog.current?.open) {
      if (!needsAttention) dialog.current.close();
    } else if (needsAttention && alive.current) {
      dialog.current?.showModal();
    } else {
      finish();
    }
  };
  const close = (text: string): JSX.Element => <button type="button" onClick={() => dialog.current?.close()}>{text}</button>;
  return (
    <dialog
      ref={dialog} aria-label={plain(question)}
      onKeyDown={(e) => { if (e.key === "Enter" && e.repeat) e.preventDefault(); }}
      onClose={(e) => { if (request.current !== "waiting" && !e.currentTarget.open) finish(); }}
    >
      {result ? (
        <div ref={outcome} tabIndex={-1} class="dialog-body" role="status" data-testid="result">{result}<div class="buttons">{close("Close")}</div></div>
      ) : (
        <form class="dialog-body" onInput={(e) => setForm(new FormData(e.currentTarget))} onSubmit={(e) => { e.preventDefault(); void submit(); }}>
          <h2><bdi>{plain(question)}</bdi></h2>
          {children ? <p>{children}</p> : null}
          {inputs.map((input) => <InputField key={input.name} {...input} value={value} />)}
          {typed === undefined ? null : <Field name="typed" label="Type its name to confirm" required />}
          <Trouble text={error} />
          {consent ? <label class="consent"><input type="checkbox" name="consent" required /> {consent}</label> : null}
          <div class="buttons">
            {close(waiting ? "Leave it running" : "Go back")}
            <button type="submit" class={destructive ? "danger" : "primary"} data-testid="confirm" disabled={incomplete} aria-disabled={waiting} onClick={noteTap}>{confirm}</button>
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
