// The hooks that connect the chat to the user's stored conversations.
import type { Session } from "@aether-gateway/sdk";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { type Agent, Directory, listAgents } from "./directory.ts";
import { rethrow } from "./failure.ts";
import { type Loaded, useLoad } from "./load.ts";
import { usePoll } from "./poll.ts";
import type { Talk } from "./talk.ts";
import { Thread, type ThreadName } from "./thread.ts";
import { unhurried } from "./unhurried.ts";

/** The interval of the listing that finds the calls of other browsers, in milliseconds. */
const listEvery = 3000;
/** The shortest interval between two drawings of a streaming answer, in milliseconds. */
const drawEvery = 40;
/** The interval of the listing of agents, in milliseconds. */
const agentsEvery = 15_000;

/** Keeps the list of the workspace's agents up to date. */
export function useAgents(talk: Talk): Loaded<Agent[] | undefined> {
  const workspace: string = talk.link.state === "closed" ? "" : talk.workspace;
  return useLoad(async (signal) => (workspace === "" ? undefined : listAgents(talk.credential.token, workspace, signal).catch(rethrow)), agentsEvery, workspace);
}

/**
 * Keeps the directory of a workspace up to date. The gateway does not announce new calls to a user's other windows,
 * so each tab polls. `announce` makes all tabs of this browser poll at once.
 */
export function useDirectory(session: Session | undefined, workspace: string): { directory: Directory | undefined; error: string; announce: () => void } {
  const directory = useMemo(() => session && new Directory(session), [session, workspace]);
  const connected = session?.state === "connected";
  const { again, error } = usePoll(async () => (connected ? directory?.refresh().catch(rethrow) : undefined), listEvery, [directory, connected]);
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
    error,
    announce: () => {
      tabs.current?.postMessage("changed");
      again();
    },
  };
}

/** Opens a conversation, and redraws when it changes. There is none while the address is empty. */
export function useThread(session: Session | undefined, directory: Directory | undefined, { address, contextId, draftKey }: ThreadName): Thread | undefined {
  const [, redraw] = useState(0);
  const draw = useMemo(() => unhurried(() => redraw((n) => n + 1), drawEvery), []);
  const ready = directory?.ready === true;
  const thread = useMemo(
    () => (session && ready && address !== "" ? new Thread(session, { address, contextId, draftKey }, draw.soon) : undefined),
    [session, directory, ready, address, contextId],
  );
  useEffect(() => {
    void thread?.load();
    return () => thread?.close();
  }, [thread]);
  useEffect(() => {
    if (directory?.listed && (thread?.loaded || thread?.error)) thread.sync(directory.calls, directory.conversations.some((c) => c.contextId === contextId));
  }, [directory?.calls]);
  return thread;
}
