import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { kept } from "./credentials.ts";
import { plain, time } from "./format.ts";

/** Somebody else's name or text: it shows what it is, and stays within its own direction. */
export function Name({ text, class: name = "" }: { text: string; class?: string }) {
  const shown = plain(text);
  return <bdi class={`name ${name}`} title={shown}>{shown}</bdi>;
}

/** A name whose end matters as much as its beginning. */
export function Address({ text }: { text: string }) {
  const shown = plain(text);
  const cut = shown.indexOf("::");
  if (cut < 0) return <Name text={text} class="address" />;
  return (
    <bdi class="name address" title={shown}>
      <span class={`prefix prefix-${/^[a-z]{2,6}$/.test(shown.slice(0, cut)) ? shown.slice(0, cut) : "other"}`}>{shown.slice(0, cut)}</span>
      <span class="colons">::</span>
      {shown.slice(cut + 2).split(/(?<=::)/).map((part: string, i: number) => <span key={i} class="segment">{part}</span>)}
    </bdi>
  );
}

/** A word on a coloured ground. */
export function Badge({ tone, children }: { tone: string; children: ComponentChildren }) {
  return <span class={`badge tone-${tone}`}>{children}</span>;
}

/** The last time that a Date can hold. */
const lastTime = 8.64e15;

/** A time of day. */
export function Time({ ms }: { ms: number | bigint }) {
  const n = Number(ms);
  return n > 0 && n <= lastTime ? <time dateTime={new Date(n).toISOString()} title={new Date(n).toISOString()}>{time(n)}</time> : <span class="faint">–</span>;
}

/** What is not as it should be. */
export function Trouble({ text, id }: { text: string; id?: string }) {
  if (text === "") return null;
  return <p class="trouble" role="alert" data-testid={id}>{plain(text)}</p>;
}

/** What is said where there is nothing to see. */
export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <p class="empty-title">{title}</p>
      {children}
    </div>
  );
}

/** A part of a view, with its heading. */
export function Panel({ title, aside, children, class: name = "" }: { title: string; aside?: ComponentChildren; children: ComponentChildren; class?: string }) {
  const id = `h-${title.toLowerCase().replaceAll(/[^a-z]+/g, "-")}`;
  return (
    <section class={`panel ${name}`} aria-labelledby={id}>
      <header class="panel-head">
        <h2 id={id}>{title}</h2>
        {aside}
      </header>
      {children}
    </section>
  );
}

/** A field with its label above it. */
export function Field({ label, hint, ...input }: { label: string; hint?: string } & JSX.IntrinsicElements["input"]) {
  return (
    <label class="field">
      <span class="label">{label}</span>
      <input autocomplete="off" spellcheck={false} {...input} />
      {hint ? <span class="hint">{hint}</span> : null}
    </label>
  );
}

/** Copies a text. Browsers offer the clipboard only on HTTPS and on localhost. */
export function CopyButton({ label, text }: { label: string; text: string }): JSX.Element | null {
  const [state, setState] = useState("Copy");
  const copy = (): void => {
    navigator.clipboard.writeText(text).then(() => setState("Copied"), () => setState("Could not copy"));
  };
  return isSecureContext ? <button type="button" class="small" onClick={copy} onBlur={() => setState("Copy")}>{state}<span class="sr"> {label}</span></button> : null;
}

/** Keeps a value between views and reloads of this tab. */
export function useKept(name: string, first: string): [string, (value: string) => void] {
  const key = `aether.console.${name}`;
  const [value, set] = useState(() => kept.get(key) || first);
  return [value, (next) => {
    set(next);
    kept.set(key, next);
  }];
}

/** Whether the view is still there. */
export function useAlive(): { readonly current: boolean } {
  const alive = useRef(true);
  useEffect(() => {
    alive.current = true;
    return () => {
      alive.current = false;
    };
  }, []);
  return alive;
}
