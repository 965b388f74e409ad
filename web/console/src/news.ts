import { useMemo } from "preact/hooks";
import { kept } from "./credentials.ts";
import type { Directory } from "./directory.ts";
import type { Talk } from "./talk.ts";

/** The times of the last calls that this tab has shown, in the gateway's milliseconds. */
interface Seen {
  /** That of the newest conversation at the first listing. */
  since: number;
  /** By context id. */
  read: [string, number][];
}

/** Returns the context ids of the conversations with a call that this tab has not shown, such as a reminder. `shown` is the one on display. */
export function useNews(talk: Talk, directory: Directory | undefined, shown: string | undefined): ReadonlySet<string> {
  const key: string = `aether.console.seen ${talk.workspace} ${talk.credential.user}`;
  return useMemo(() => {
    if (!directory?.listed) return new Set();
    const used = new Map(directory.conversations.map((c) => [c.contextId, c.lastUsed.getTime()]));
    const seen: Seen = JSON.parse(kept.get(key) || "null") ?? { since: Math.max(0, ...used.values()), read: [] };
    const read = new Map(seen.read);
    if (shown !== undefined) read.set(shown, used.get(shown) ?? 0);
    kept.set(key, JSON.stringify({ since: seen.since, read: [...read] } satisfies Seen));
    return new Set([...used].filter(([id, at]) => at > Math.max(seen.since, read.get(id) ?? 0)).map(([id]) => id));
  }, [key, directory?.conversations, shown]);
}
