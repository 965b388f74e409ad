// The parts from which the operator's views are built.
import { type ComponentChildren, Fragment, type JSX } from "preact";
import type { Operator } from "./admin.ts";
import { plain, span } from "./format.ts";
import type { Loaded } from "./load.ts";
import { href, type Route } from "./route.ts";
import { Address, Name, Time, Trouble } from "./ui.tsx";

/** What every operator's view receives. */
export interface ViewProps {
  admin: Operator;
  route: Route;
  /** The credential may only read calls. */
  viewer?: boolean;
}

/** A link's label and target. */
export type Link = readonly [label: string, href: string];

interface PageProps {
  id: string;
  title: ComponentChildren;
  /** The list that the item belongs to. */
  parent?: Link;
  /** One sentence under the title. */
  about?: ComponentChildren;
  actions?: ComponentChildren;
  children: ComponentChildren;
}

/** A view with its heading. */
export function Page({ id, title, parent, about, actions, children }: PageProps): JSX.Element {
  return (
    <div class="view" data-testid={`view-${id}`}>
      <header class="page-head">
        <div class="page-title">
          {parent ? <a class="parent" href={parent[1]}><span aria-hidden="true">← </span><bdi>{plain(parent[0])}</bdi></a> : null}
          <h1>{title}</h1>
          {about ? <p class="about">{about}</p> : null}
        </div>
        {actions ? <div class="buttons">{actions}</div> : null}
      </header>
      {children}
    </div>
  );
}

/** Shows the error or the progress of a request. */
export function Status({ of }: { of: Loaded<unknown> }): JSX.Element | null {
  if (of.error !== "") return <Trouble text={of.error} />;
  return of.value === undefined && of.previous === undefined ? <p class="loading">Loading…</p> : null;
}

/** A label and its value. {@link Facts} omits it if the value is empty. */
export type Fact = readonly [label: string, value: ComponentChildren];

/** A list of labelled values. A string is shown as untrusted text. */
export function Facts({ facts }: { facts: readonly Fact[] }): JSX.Element {
  return (
    <dl class="facts">
      {facts.filter(([, value]) => value).map(([label, value]) => (
        <Fragment key={label}><dt><Name text={label} /></dt><dd>{typeof value === "string" ? <Name text={value} /> : value}</dd></Fragment>
      ))}
    </dl>
  );
}

/** Links to other views about the same item. */
export function Related({ links }: { links: readonly Link[] }): JSX.Element {
  return <p class="related">{links.map(([label, to]) => <a key={label} href={to}>{label}</a>)}</p>;
}

/** Switches between the variants of a view. `current` is the label of the one that is shown. */
export function Tabs({ label, links, current }: { label: string; links: readonly Link[]; current: string }): JSX.Element {
  return <nav class="tabs" aria-label={label}>{links.map(([name, to]) => <a key={name} href={to} aria-current={name === current ? "page" : undefined}>{name}</a>)}</nav>;
}

/** Stands for a missing value. */
export const none = (): JSX.Element => <span class="faint">–</span>;

/** An untrusted text in a table. */
export const text = (value: string): JSX.Element => (value === "" ? none() : <Name text={value} />);

/** A time in Unix seconds; null for 0. */
export const when = (seconds: bigint): JSX.Element | null => (seconds > 0n ? <Time ms={seconds * 1000n} /> : null);

/** The age of a time in milliseconds. */
export const age = (ms: bigint, now: number | bigint = Date.now()): ComponentChildren => (ms > 0n ? span(Number(now) - Number(ms)) : none());

/** A link to an address; text for a name that is no address, and null for "". */
export function addressLink(address: string): JSX.Element | null {
  if (address === "") return null;
  return address.includes("::") ? <a href={href(["addresses", address])}><Address text={address} /></a> : <Name text={address} />;
}

/** A link to the item with this id in a section; null for "". */
export const itemLink = (section: string, id: string): JSX.Element | null => (id === "" ? null : <a href={href([section, id])}><Name text={id} /></a>);
