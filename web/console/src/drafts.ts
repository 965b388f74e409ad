// What the user has typed, until the gateway has stored it. The tab keeps it across views, reloads and the end of a credential.
import type { StoredFile } from "@aether-gateway/sdk";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { kept } from "./credentials.ts";

/** Names a question of a call. */
export interface QuestionName {
  callId: string;
  id: number;
  token?: string | undefined;
}

/** The content of a form. */
export interface Typed {
  text: string;
  files: readonly File[];
  /** The names of the files that it had before a reload, which a page cannot keep. */
  lostFiles: readonly string[];
  /** The question that it answers. */
  question?: QuestionName | undefined;
}

/** A request or a reply that the gateway has not confirmed. */
export interface Outgoing extends Typed {
  /** Makes a retry idempotent. */
  key: string;
  /** The first of its files, as far as they are uploaded. A retry must name the same uploads. */
  uploads: StoredFile[];
  /** It comes from the form, to which a rejection returns it. */
  isTyped: boolean;
  /** The call that leaves the conversation for this one, with all later calls. */
  replaces?: string | undefined;
  /** The last call that the user saw when she sent it; "" for none, and undefined if the conversation was not loaded. */
  lastSeen: string | undefined;
  /** Why it waits for Retry; "" while it is being sent. */
  failure: string;
}

export interface Draft extends Typed {
  outgoing: readonly Outgoing[];
}

export const untyped: Typed = { text: "", files: [], lostFiles: [], question: undefined };
const empty: Draft = { ...untyped, outgoing: [] };

/** The drafts with their files, and the stored text of each. An entry counts only while the tab still keeps that text. */
const loaded = new Map<string, { stored: string; draft: Draft }>();
const changed = new EventTarget();

/** Returns the key of a user's draft for a subject, such as an address and a context id. */
export const draftKey = (user: string, ...subject: string[]): string => `aether.console.draft ${JSON.stringify([user, ...subject])}`;

const isTyped = ({ text, files, lostFiles }: Typed): boolean => text !== "" || files.length + lostFiles.length > 0;

export const hasContent = (draft: Draft): boolean => isTyped(draft) || draft.outgoing.length > 0;

/** Returns a draft as the page after a reload finds it. */
function reloaded(draft: Draft): Draft {
  const withoutFiles = <T extends Typed>(typed: T): T => ({ ...typed, files: [], lostFiles: [...typed.lostFiles, ...typed.files.map((f) => f.name)] });
  const outgoing = draft.outgoing.map((o) => ({ ...withoutFiles(o), uploads: [], failure: o.failure || "The page was reloaded." }));
  return { ...withoutFiles(draft), outgoing };
}

export function readDraft(key: string): Draft {
  const stored: string = kept.get(key);
  const known = loaded.get(key);
  if (known?.stored === stored) return known.draft;
  loaded.delete(key);
  return stored === "" ? empty : (JSON.parse(stored) as Draft);
}

export function changeDraft(key: string, change: Partial<Draft>): void {
  const draft: Draft = { ...readDraft(key), ...change };
  const stored: string = hasContent(draft) ? JSON.stringify(reloaded(draft)) : "";
  kept.set(key, stored);
  if (stored === "") loaded.delete(key);
  else loaded.set(key, { stored, draft });
  changed.dispatchEvent(new Event("change"));
}

export const dropDraft = (key: string): void => changeDraft(key, empty);

/** Puts content into a form, before what the user has typed there meanwhile. */
export function prependToDraft(key: string, { text, files, lostFiles }: Typed): void {
  const now: Draft = readDraft(key);
  changeDraft(key, { text: [text, now.text].filter(Boolean).join("\n"), files: [...files, ...now.files], lostFiles: [...lostFiles, ...now.lostFiles] });
}

/** Returns a draft, and redraws when it changes. While `provisional` is set, its recipient is not settled, and it moves to the next key. */
export function useDraft(key: string, provisional: boolean = false): Draft {
  const [, redraw] = useState<Draft>();
  const last = useRef({ key, provisional });
  useLayoutEffect(() => {
    const read = (): void => redraw(readDraft(key));
    changed.addEventListener("change", read);
    return () => changed.removeEventListener("change", read);
  }, [key]);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { key, provisional };
    if (before.key === key || !before.provisional) return;
    prependToDraft(key, readDraft(before.key));
    changeDraft(before.key, untyped);
  }, [key, provisional]);
  return readDraft(key);
}
