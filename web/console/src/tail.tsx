import type { StoredMessage } from "@aether-gateway/sdk/gen/aether/admin/v1/admin_pb";
import { Component } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Operator } from "./admin.ts";
import { MessageDetail } from "./content.tsx";
import { count, line, payload, plain } from "./format.ts";
import { Page, type ViewProps } from "./page.tsx";
import { follow } from "./poll.ts";
import { filter } from "./route.ts";
import { unhurried } from "./unhurried.ts";
import { Address, Badge, Empty, Field, Name, Panel, Time, Trouble, useKept } from "./ui.tsx";

/** The most messages that are kept, and their bytes; the oldest go. */
export const maxMessages = 500;
export const maxBytes = 16 << 20;

/** How many of them are drawn; the others are a button away. */
const drawn = 100;

/** What a view of messages shows: the newest first. */
export interface Seen {
  key: number;
  message: StoredMessage;
  /** Messages that are missing before it. */
  dropped: number;
}

/** A place at which an unknown number of messages is missing. */
export interface Gap {
  key: number;
  why: string;
}

/** Messages as they come, within bounds. */
export class Shown {
  #list: (Seen | Gap)[] = [];
  #bytes = 0;
  #next = 1;
  /** Older entries have been dropped. */
  #overflowed: boolean = false;

  get list(): readonly (Seen | Gap)[] {
    return this.#list;
  }

  add(message: StoredMessage, dropped: number): void {
    this.#insert({ key: this.#next++, message, dropped });
  }

  addGap(why: string): void {
    this.#insert({ key: this.#next++, why });
  }

  /** Takes over the entries of another list. */
  append(later: Shown): void {
    if (later.#overflowed) this.addGap("Messages are missing here: too many arrived during the pause.");
    for (const entry of later.list.toReversed()) this.#insert({ ...entry, key: this.#next++ });
    later.clear();
  }

  #insert(entry: Seen | Gap): void {
    const bytesOf = (e: Seen | Gap | undefined): number => (e && "message" in e ? e.message.payload.length : 0);
    this.#list.unshift(entry);
    this.#bytes += bytesOf(entry);
    while (this.#list.length > maxMessages || (this.#bytes > maxBytes && this.#list.length > 1)) {
      this.#bytes -= bytesOf(this.#list.pop());
      this.#overflowed = true;
    }
  }

  clear(): void {
    this.#list = [];
    this.#bytes = 0;
    this.#overflowed = false;
  }
}

const tones: Record<string, string> = { chat: "accent", control: "blue", tool_call: "violet", event: "amber", metric: "brown", opaque: "grey", progress: "green" };

/** What is watched. */
export interface Watched {
  target: string;
  subjects: string[];
}

/** What the form asks for; undefined if it names nothing. */
export function watchedOf(target: string, subjects: string): Watched | undefined {
  const name = target.trim();
  return name === "" ? undefined : { target: name, subjects: subjects.split(/[\s,]+/).filter((s) => s !== "") };
}

/** Whether to begin would change anything: something is named, and it is not what is watched already. */
export function startable(wanted: Watched | undefined, watched: Watched | undefined): boolean {
  return wanted !== undefined && (wanted.target !== watched?.target || wanted.subjects.join(" ") !== watched.subjects.join(" "));
}

/** Whether there is such a workspace; undefined if that is not known. */
async function exists(admin: Operator, workspace: string, signal: AbortSignal): Promise<boolean | undefined> {
  const page = await admin.listWorkspaces({}, { signal });
  if (page.workspaces.some((w) => w.name === workspace)) return true;
  return page.nextPageToken === "" ? false : undefined;
}

/** Messages of an address or a workspace, as they are stored. */
export function Tail({ admin, route }: ViewProps) {
  const [target, setTarget] = useKept("tail.target", "");
  const [subjects, setSubjects] = useKept("tail.subjects", "");
  const [watched, watch] = useState<Watched>();
  const [state, setState] = useState({ error: "", flows: false, over: false });
  const [unknown, setUnknown] = useState(false);
  const [paused, pause] = useState(false);
  const [held, setHeld] = useState(0);
  const [open, setOpen] = useState(0);
  const [more, setMore] = useState(false);
  const [, redraw] = useState(0);
  const shown = useRef(new Shown());
  const waiting = useRef(new Shown());
  const still = useRef(false);
  still.current = paused;

  const linked = watchedOf(route.query["target"] ?? "", route.query["subjects"] ?? "");
  useEffect(() => {
    if (!linked || !startable(linked, watched)) return;
    setTarget(linked.target);
    setSubjects(linked.subjects.join(" "));
    clear();
    watch(linked);
  }, [JSON.stringify(linked)]);

  useEffect(() => {
    if (!watched) return undefined;
    setState({ error: "", flows: false, over: false });
    const draw = unhurried(() => {
      setHeld(waiting.current.list.length);
      redraw((n) => n + 1);
    });
    const where = watched.target.includes("::") ? { address: watched.target } : { workspace: watched.target };
    let started: boolean = false;
    const stop = follow(
      (signal) => admin.tail({ ...where, subjects: watched.subjects }, { signal }),
      (r) => {
        const to: Shown = (still.current ? waiting : shown).current;
        if (r.message) to.add(r.message, Number(r.dropped));
        else if (started) to.addGap("Messages may be missing here: the connection was interrupted."); // each stream begins with an empty response
        started = true;
        draw.soon();
      },
      (error, flows, over) => setState({ error, flows, over }),
    );
    const asked = new AbortController();
    setUnknown(false);
    if ("workspace" in where) {
      exists(admin, watched.target, asked.signal).then((is) => !asked.signal.aborted && setUnknown(is === false), () => {});
    }
    return () => {
      asked.abort();
      stop();
      draw.stop();
    };
  }, [watched, admin]);

  const wanted = watchedOf(target, subjects);
  // What cannot be watched is not.
  const active = state.over ? undefined : watched;
  const goOn = () => {
    shown.current.append(waiting.current);
    setHeld(0);
    pause(false);
  };
  const clear = () => {
    shown.current.clear();
    waiting.current.clear();
    setHeld(0);
    setOpen(0);
    redraw((n) => n + 1);
  };
  const start = (e: Event) => {
    e.preventDefault();
    if (!startable(wanted, active)) return;
    clear();
    pause(false);
    watch(wanted);
    filter({ target: wanted?.target, subjects: wanted?.subjects.join(" ") });
  };
  const list = shown.current.list;
  return (
    <Page id="tail" title="Tail">
      <Panel title="Live messages">
        <form class="bar-form" onSubmit={start}>
          <Field label="Address or workspace" value={target} maxLength={256} placeholder="demo or ag::demo::echo::1" onInput={(e) => setTarget(e.currentTarget.value)} required />
          <Field label="Subject filter" value={subjects} maxLength={1024} placeholder="order.*.created" onInput={(e) => setSubjects(e.currentTarget.value)} />
          <span class="buttons">
            {/* Two buttons, since one that turned into the other while it is pressed would do what that does. */}
            <button type="submit" class="primary" disabled={!startable(wanted, active)}>Start</button>
            <button type="button" disabled={!active} onClick={() => { goOn(); watch(undefined); }}>Stop</button>
            <button type="button" disabled={!active} aria-pressed={paused} onClick={() => (paused ? goOn() : pause(true))}>{paused ? "Resume" : "Pause"}</button>
            <button type="button" disabled={list.length === 0} onClick={clear}>Clear</button>
          </span>
        </form>
        <p class="status-line" role="status" data-testid="tail-state">
          {!watched ? "Not watching. Watching does not consume messages." : !active ? "Not watching." : paused ? `Paused; ${held === maxMessages ? `${held} or more` : held} new` : state.flows ? (
            <><i class="dot pulse tone-green" /> watching {plain(watched.target)}{watched.subjects.length > 0 ? `, subject ${plain(watched.subjects.join(", "))}` : ""}</>
          ) : state.error === "" ? "Starting…" : "Retrying…"}
        </p>
        <Trouble text={watched ? state.error : ""} id="tail-error" />
        {active && unknown && list.length === 0 ? <p class="note" data-testid="tail-unknown">The workspace <Name text={active.target} /> does not exist yet. Its messages will appear once it does.</p> : null}
        {list.length === 0 ? (
          <Empty title={active && state.flows ? "No messages yet." : "Choose what to watch."}>
            <p>A workspace such as <code>demo</code> shows all its messages; an address such as <code>ga::demo</code> shows only its own messages.</p>
          </Empty>
        ) : (
          <ol class="messages" reversed>
            {list.slice(0, more ? maxMessages : drawn).map((s) => (
              "message" in s ? <Row key={s.key} seen={s} open={open === s.key} toggle={setOpen} /> : <li key={s.key} class="gap" data-testid="gap">{s.why}</li>
            ))}
          </ol>
        )}
        {list.length > drawn ? (
          <p class="note more">
            {more ? `This page keeps the last ${count(maxMessages)} messages. ` : `Showing the last ${drawn} of ${count(list.length)} messages. `}
            <button type="button" class="small" onClick={() => setMore(!more)}>{more ? "Show fewer" : "Show more"}</button>
          </p>
        ) : null}
      </Panel>
    </Page>
  );
}

interface RowProps {
  seen: Seen;
  open: boolean;
  toggle: (change: (open: number) => number) => void;
}

/** A message. It does not change, so that it is drawn anew only when it is opened or closed. */
class Row extends Component<RowProps> {
  override shouldComponentUpdate(next: RowProps): boolean {
    return next.seen !== this.props.seen || next.open !== this.props.open;
  }

  render({ seen, open, toggle }: RowProps) {
    const m = seen.message;
    return (
      <li class="message" data-testid="message" data-id={m.messageId}>
        {seen.dropped > 0 ? <p class="gap" role="note">{count(seen.dropped)} {seen.dropped === 1 ? "message" : "messages"} dropped: this page fell behind.</p> : null}
        <button type="button" class="message-row" aria-expanded={open} onClick={() => toggle((now) => (now === seen.key ? 0 : seen.key))}>
          <Time ms={m.timestampMs} />
          <Badge tone={tones[m.messageType] ?? "grey"}>{m.messageType.replaceAll("_", " ")}</Badge>
          <span class="way"><Address text={m.source} /><span class="arrow" aria-label="to"> → </span><Address text={m.topic} /></span>
          <span class="preview">{m.subject ? <span class="subject"><Name text={m.subject} /></span> : null}<bdi>{preview(m)}</bdi></span>
        </button>
        {open ? <MessageDetail message={m} /> : null}
      </li>
    );
  }
}

/** A message in one line. */
export function preview(m: StoredMessage): string {
  if (m.progress) {
    return line([`${Math.round(m.progress.completion * 100)} %`, m.progress.state, m.progress.summary].filter(Boolean).join(" · "));
  }
  const p = payload(m.payload.subarray(0, 1024));
  return p.binary ? `${count(m.payload.length)} bytes` : line(p.text);
}
