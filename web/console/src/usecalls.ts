// The hooks that connect the chat to the user's stored conversations.
import type { Session } from "@aether-gateway/sdk";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { Directory } from "./directory.ts";
import { usePoll } from "./poll.ts";
import { Thread } from "./thread.ts";
import { unhurried } from "./unhurried.ts";

/** The interval of the listing that finds the calls of other browsers, in milliseconds. */
const listEvery = 3000;
/** The shortest interval between two drawings of a streaming answer, in milliseconds. */
const drawEvery = 40;

/**
 * Keeps the directory of a workspace up to date. The gateway does not announce new calls to a user's other windows,
 * so each tab polls. `announce` makes all tabs of this browser poll at once.
 */
export function useDirectory(session: Session | undefined, workspace: string): { directory: Directory | undefined; announce: () => void } {
  const directory = useMemo(() => session && new Directory(session), [session, workspace]);
  const connected = session?.state === "connected";
  const { again } = usePoll(async () => (connected ? directory?.refresh() : undefined), listEvery, [directory, connected]);
  const tabs = useRef<BroadcastChannel>();
  useEffect(() => {
    const channel = new BroadcastChannel("aether.console.calls");
    channel.addEventListener("message", again);
    tabs.current = channel;
    return () => {
      tabs.current = undefined;
      channel.close();
    };
  }, []);
  return {
    directory,
    announce: () => {
      tabs.current?.postMessage("changed");
      again();
    },
  };
}

/** Opens a conversation, and redraws when it changes. There is none while the address is empty. */
export function useThread(session: Session | undefined, directory: Directory | undefined, address: string, contextId: string): Thread | undefined {
  const [, redraw] = useState(0);
  const draw = useMemo(() => unhurried(() => redraw((n) => n + 1), drawEvery), []);
  const ready = directory?.ready === true;
  const thread = useMemo(
    () => (session && ready && address !== "" ? new Thread(session, address, contextId, draw.soon) : undefined),
    [session, directory, ready, address, contextId],
  );
  useEffect(() => {
    void thread?.load();
    return () => thread?.close();
  }, [thread]);
  useEffect(() => {
    if (thread?.loaded || thread?.error) thread.sync(directory?.calls ?? []);
  }, [directory?.calls]);
  return thread;
}
