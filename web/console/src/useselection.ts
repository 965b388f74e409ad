import type { Conversation } from "@aether-gateway/sdk";
import { useMemo, useState } from "preact/hooks";
import { kept } from "./credentials.ts";
import { type Directory, firstContext, newContext } from "./directory.ts";
import { draftKey } from "./drafts.ts";
import type { Talk } from "./talk.ts";

export type Mode = "calls" | "messages";

/** Reports whether an address, or the start of one, can take calls. */
export const takesCalls = (address: string): boolean => !address.includes("::") || /^(?:ag|tu|tb)::/.test(address);

/** The conversation that the chat shows. The tab keeps it across reloads. */
export interface Selection {
  /** The address as it was typed. */
  to: string;
  address: string;
  /** The chat shows calls, and not plain messages. */
  calls: boolean;
  contextId: string;
  /** The key of its draft. */
  draftKey: string;
  /** The context id does not depend on the directory. */
  pinned: boolean;
  /** Makes a reload, and the choice of its agent if it is new, return to this conversation, because it has a draft. */
  pin: () => void;
  /** Its entry in the directory; undefined for a new conversation and for plain messages. */
  conversation: Conversation | undefined;
  /** The chat shows addresses, plain messages and the reasons of the queue. */
  developer: boolean;
  setDeveloper: (on: boolean) => void;
  setTo: (to: string) => void;
  setMode: (mode: Mode) => void;
  /** Shows a conversation; by default a new one, or the one that has only a draft. */
  open: (address: string, contextId?: string) => void;
  openMessages: (address: string) => void;
}

/** `operates` says that the tab also has an operator's credential, which turns the developer tools on at first. */
export function useSelection(talk: Talk, directory: Directory | undefined, operates: boolean): Selection {
  const [, redraw] = useState(0);
  const key = (name: string): string => `aether.console.chat.${name} ${talk.credential.user}`;
  const keep = (values: Record<string, string>): void => {
    for (const [name, value] of Object.entries(values)) kept.set(key(name), value);
    redraw((n) => n + 1);
  };
  const to: string = kept.get(key("to"));
  const address: string = to.trim();
  const newest: Conversation | undefined = directory?.conversations.find((c) => c.target === address);
  const usualMode: Mode = !newest && talk.history.entries.some((e) => e.with === address) ? "messages" : "calls";
  const calls: boolean = takesCalls(address) && (kept.get(key(`mode ${address}`)) || usualMode) === "calls";
  // The default does not follow later listings, or another window's call would replace the conversation on display.
  const usualContext: string = useMemo(() => newest?.contextId ?? firstContext(address), [address, directory, directory?.ready]);
  const contextId: string = kept.get(key(`context ${address}`)) || usualContext;
  const listed = (context: string): Conversation | undefined => directory?.conversations.find((c) => c.contextId === context);
  const unsent = (target: string): string => {
    if (listed(kept.get(key(`unsent ${target}`)))) kept.set(key(`unsent ${target}`), "");
    return kept.get(key(`unsent ${target}`));
  };
  const isUnsent: boolean = unsent(address) === contextId;
  return {
    to, address, calls, contextId,
    draftKey: draftKey(talk.credential.user, address, contextId),
    pinned: kept.get(key(`context ${address}`)) !== "",
    pin: () => keep({ [`context ${address}`]: contextId, ...(!isUnsent && !listed(contextId) && { [`unsent ${address}`]: contextId }) }),
    conversation: calls ? listed(contextId) : undefined,
    developer: (kept.get(key("developer")) || String(operates)) === "true",
    setDeveloper: (on) => keep({ developer: String(on) }),
    setTo: (typed) => keep({ to: typed }),
    setMode: (mode) => keep({ [`mode ${address}`]: mode }),
    open: (target, context = unsent(target) || newContext()) => keep({ to: target, [`mode ${target}`]: "calls", [`context ${target}`]: context }),
    openMessages: (peer) => keep({ to: peer, [`mode ${peer}`]: "messages" }),
  };
}
