import { Code, ConnectError } from "@connectrpc/connect";
import { useEffect } from "preact/hooks";
import { usePoll } from "./poll.ts";

/** The refresh interval of live data, in milliseconds. */
export const live = 2000;
/** Loads data only on request. The gateway audits each read of a payload, so those must not be polled. */
export const once = Number.POSITIVE_INFINITY;

/** The state of a request. */
export interface Loaded<T> {
  /** The response for the current key. */
  value: T | undefined;
  /** While the current key loads, the response for the key before it. */
  previous: T | undefined;
  error: string;
  again: () => void;
}

const mounted = new Set<() => void>();

/** Loads all data of the view again, so that no part of it is older than another. */
export function refreshAll(): void {
  for (const again of mounted) again();
}

/**
 * Loads a value, and loads it again when `key` changes, at {@link refreshAll}, and every `every` milliseconds.
 * The value stays as it is while a dialog is open, because a refresh could remove the dialog's row.
 */
export function useLoad<T>(load: (signal: AbortSignal) => Promise<T>, every: number, key = ""): Loaded<T> {
  const { value, error, again } = usePoll(async (signal): Promise<{ key: string; data: T }> => {
    const kept = (): typeof value => (value?.key === key && document.querySelector("dialog[open]") ? value : undefined);
    try {
      const loaded = kept() ?? { key, data: await load(signal) };
      return kept() ?? loaded;
    } catch (e) {
      // ConnectError.from would report a bad URL as an unknown failure of the gateway.
      throw e instanceof RangeError ? new ConnectError(e.message, Code.InvalidArgument) : e;
    }
  }, every, [key]);
  useEffect(() => {
    mounted.add(again);
    return () => void mounted.delete(again);
  }, []);
  const current = value?.key === key;
  return { value: current ? value.data : undefined, previous: current || error !== "" ? undefined : value?.data, error, again };
}

/** The pages that {@link find} reads at most, of 500 rows each. */
const maxSearched = 100;

/** Finds an item in a list whose API has no lookup. `what` begins the error, as in "The key k". */
export async function find<R extends { nextPageToken: string }, T>(
  what: string, page: (pageToken: string) => Promise<R>, pick: (response: R) => T | undefined, start = "",
): Promise<T> {
  let token = start;
  for (let n = 0; n < maxSearched; n++) {
    const response = await page(token);
    const found = pick(response);
    if (found !== undefined) return found;
    token = response.nextPageToken;
    if (token === "") throw new ConnectError(`${what} does not exist.`, Code.NotFound);
  }
  throw new ConnectError(`${what} is not among the first ${maxSearched} pages of its list.`, Code.NotFound);
}
