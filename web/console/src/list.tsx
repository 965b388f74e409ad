// Paged lists and their filters. The page and the filters are part of the URL.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { exact } from "./format.ts";
import { type Loaded, refreshAll, useLoad } from "./load.ts";
import { Status } from "./page.tsx";
import { filter, href, type Route } from "./route.ts";
import { type Layout, Table } from "./table.tsx";
import { Empty, Field, Trouble } from "./ui.tsx";

const pageSize = 50;

/** The paging fields of a request. */
export interface Paging {
  pageSize: number;
  pageToken: string;
}

/** One page of a list. */
export interface Rows<T> {
  rows: readonly T[];
  /** The token of the next page; "" on the last. */
  next: string;
  /** The number of rows on all pages, if the gateway counts them. */
  total?: bigint;
  /** The total is a lower bound. */
  atLeast?: boolean;
  /** Why rows may be missing. */
  warning?: string;
}

/** Loads the page that the route names. */
export function useRows<T>(route: Route, every: number, load: (paging: Paging, signal: AbortSignal) => Promise<Rows<T>>): Loaded<Rows<T>> {
  return useLoad((signal) => load({ pageSize, pageToken: route.query["page"] ?? "" }, signal), every, href(route.path, route.query));
}

/** Says which rows a page has. `from` is the number of rows before it. */
export function extent(page: Rows<unknown>, from: number): string {
  const last = from + page.rows.length;
  const range = page.rows.length === 0 ? "None on this page" : `${exact(from + 1)}–${exact(last)}`;
  if (page.next === "") return page.rows.length === 0 ? range : `${range} of ${exact(last)}${page.warning ? " or more" : ""}`;
  return page.total !== undefined && page.total > last ? `${range} of ${exact(page.total)}${page.atLeast ? " or more" : ""}` : `${range}; more follow`;
}

/** The URL of the page before each page, because tokens lead only forward. The oldest entry is dropped. */
const earlier = new Map<string, string>();
const maxEarlier = 1000;

function Pager({ route, page }: { route: Route; page: Rows<unknown> }): JSX.Element {
  const from = Math.max(0, Number.parseInt(route.query["from"] ?? "", 10) || 0);
  const at = (token: string, before: string): string => {
    const { page: _page, from: _from, ...filters } = route.query;
    return href(route.path, { ...filters, page: token, from: before });
  };
  const here = href(route.path, route.query);
  const next = page.next === "" ? undefined : at(page.next, String(from + page.rows.length));
  if (next) earlier.set(next, here);
  if (earlier.size > maxEarlier) earlier.delete(earlier.keys().next().value ?? "");
  const step = (label: string, to: string | undefined): JSX.Element => (
    <button type="button" class="small" disabled={to === undefined} onClick={() => { location.hash = to ?? here; }}>{label}</button>
  );
  return (
    <div class="pager" data-testid="pager">
      <span role="status">{extent(page, from)}</span>
      {route.query["page"] || next ? (
        <span class="buttons">{step("First", route.query["page"] ? at("", "") : undefined)}{step("Previous", earlier.get(here))}{step("Next", next)}</span>
      ) : null}
    </div>
  );
}

interface ListProps<T> {
  route: Route;
  page: Loaded<Rows<T>>;
  layout: Layout<T>;
  /** The text of a list without rows. */
  empty: string;
  /** The filters, or a heading. */
  children?: ComponentChildren;
}

/** A page of a list, which says whether more rows exist. */
export function List<T>({ route, page, layout, empty, children }: ListProps<T>): JSX.Element {
  const shown = page.value ?? page.previous;
  const nothing = shown?.rows.length === 0 && shown.next === "" && !route.query["page"];
  return (
    <section class="panel list" aria-label={layout.label} aria-busy={page.value === undefined && page.error === ""}>
      <div class="toolbar">
        {children}
        <button type="button" class="small refresh" onClick={refreshAll}>Refresh</button>
      </div>
      <Status of={page} />
      <Trouble text={shown?.warning ?? ""} />
      {nothing ? <Empty title={empty} /> : null}
      {shown && shown.rows.length > 0 ? <Table layout={layout} rows={shown.rows} /> : null}
      {shown && !nothing ? <Pager route={route} page={shown} /> : null}
    </section>
  );
}

interface FilterProps {
  route: Route;
  /** The parameter in the URL. */
  name: string;
  label: string;
}

/** The pause in typing after which a filter applies, in milliseconds. */
const typingPause = 250;

/** A text filter. */
export function Search({ route, name, label, placeholder }: FilterProps & { placeholder?: string }): JSX.Element {
  const applied = route.query[name] ?? "";
  const [draft, setDraft] = useState(applied);
  const sent = useRef(applied);
  const timer = useRef<ReturnType<typeof setTimeout>>();
  useEffect(() => {
    if (applied !== sent.current) setDraft(applied); // a link or the Back button has changed it
    sent.current = applied;
  }, [applied]);
  useEffect(() => () => clearTimeout(timer.current), []);
  const typed = (value: string): void => {
    setDraft(value);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      sent.current = value.trim();
      filter({ [name]: sent.current });
    }, typingPause);
  };
  return <Field label={label} type="search" value={draft} maxLength={256} placeholder={placeholder} onInput={(e) => typed(e.currentTarget.value)} />;
}

/** A value of a {@link Choice}, and its label. */
export type Option = readonly [value: string, label: string];

/** Returns the option "all", and one for each value. */
export const anyOf = (values: readonly string[]): Option[] => [["", "all"], ...values.map((v): Option => [v, v.replaceAll("_", " ")])];

/** A filter with fixed values. */
export function Choice({ route, name, label, options }: FilterProps & { options: readonly Option[] }): JSX.Element {
  return (
    <label class="field">
      <span class="label">{label}</span>
      <select value={route.query[name] ?? ""} onChange={(e) => filter({ [name]: e.currentTarget.value })}>
        {options.map(([value, shown]) => <option key={value} value={value}>{shown}</option>)}
      </select>
    </label>
  );
}

const periods: readonly Option[] = [["1", "the last hour"], ["24", "the last day"], ["168", "the last 7 days"], ["720", "the last 30 days"]];

/** Filters by age. `unset` labels the default. */
export function Period({ route, label, unset }: { route: Route; label: string; unset: string }): JSX.Element {
  return <Choice route={route} name="hours" label={label} options={[["", unset], ...periods]} />;
}

/** A {@link Period} that also offers a range of times. The URL has them in milliseconds, so it means the same in every time zone. */
export function PeriodOrRange({ route, label, unset }: { route: Route; label: string; unset: string }): JSX.Element {
  const field = (name: "since" | "until", title: string): JSX.Element => {
    const ms = Number(rangeMs(route, name));
    const local = ms ? new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16) : "";
    return <Field label={title} type="datetime-local" defaultValue={local} onChange={(e) => filter({ [name]: String(Date.parse(e.currentTarget.value) || "") })} />;
  };
  return (
    <>
      <Choice route={route} name="hours" label={label} options={[["", unset], ...periods, ["range", "a range of times"]]} />
      {route.query["hours"] === "range" ? <>{field("since", "From")}{field("until", "Until")}</> : null}
    </>
  );
}

/** Returns an end of the route's range in milliseconds, or 0. */
export function rangeMs(route: Route, end: "since" | "until"): bigint {
  const text = route.query[end] ?? "";
  return route.query["hours"] === "range" && /^\d{1,14}$/.test(text) ? BigInt(text) : 0n;
}

/** Returns the start of the route's {@link Period} in milliseconds, or 0. */
export function sinceMs(route: Route): bigint {
  const hours = Number(route.query["hours"]);
  return hours > 0 ? BigInt(Math.round(Math.max(1, Date.now() - hours * 3_600_000))) : 0n;
}
