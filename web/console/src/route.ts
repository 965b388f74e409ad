// The console's URLs. All state that a link must restore is in the fragment: #/section/id?filter=value.
import { useEffect, useState } from "preact/hooks";

/** A parsed fragment. */
export interface Route {
  /** The section, then the ids of the item that is open. */
  path: readonly string[];
  query: Query;
}

/** An empty value is the same as none. */
export type Query = Readonly<Record<string, string | undefined>>;

// URLSearchParams accepts all input; encodeURIComponent and decodeURIComponent throw on some.
const encode = (text: string): string => new URLSearchParams({ v: text }).toString().slice(2).replaceAll("+", "%20").replaceAll("%3A", ":");
const decode = (text: string): string => new URLSearchParams(`v=${text.replaceAll("+", "%2B").replaceAll("&", "%26")}`).get("v") ?? "";

/** Returns the fragment of a route. Whatever the ids and values contain, it stays within the page. */
export function href(path: readonly string[], query: Query = {}): string {
  const pairs = Object.entries(query).flatMap(([name, value]) => (value ? [`${name}=${encode(value)}`] : []));
  return `#/${path.map(encode).join("/")}${pairs.length > 0 ? `?${pairs.join("&")}` : ""}`;
}

/** Parses a fragment. One that is not a route has an empty path. */
export function routeOf(hash: string): Route {
  const [, path = "", query = ""] = /^#\/([^?]*)\??(.*)$/s.exec(hash) ?? [];
  return { path: path === "" ? [] : path.split("/").map(decode), query: Object.fromEntries(new URLSearchParams(query)) };
}

/** Shows a fragment without adding an entry to the browser's history. */
export function replace(fragment: string): void {
  history.replaceState(null, "", location.pathname + fragment);
  dispatchEvent(new HashChangeEvent("hashchange"));
}

/** Changes filters of the current view, and returns to its first page. */
export function filter(change: Query): void {
  const { path, query } = routeOf(location.hash);
  replace(href(path, { ...query, page: "", from: "", ...change }));
}

/** Returns the current route. */
export function useRoute(): Route {
  const [hash, set] = useState(location.hash);
  useEffect(() => {
    const changed = (): void => set(location.hash);
    changed();
    addEventListener("hashchange", changed);
    return () => removeEventListener("hashchange", changed);
  }, []);
  return routeOf(hash);
}

/** Parses a position from a URL. */
export function positionOf(text: string): bigint {
  if (!/^\d{1,19}$/.test(text)) throw new RangeError(`"${text}" is not a position.`);
  return BigInt(text);
}
