import { useEffect, useState } from "preact/hooks";
import { baseUrl } from "./base.ts";
import { shared } from "./shared.ts";

/** A credential, and what it says of itself; what it really proves the gateway decides. */
export interface Credential {
  token: string;
  /** Of a user; "" if the token does not say. */
  user: string;
  /** The subject, for the header; "" if the token does not say. */
  subject: string;
  workspaces: string[];
  /** Milliseconds; 0 if the token does not say. */
  expiresAt: number;
  provider?: ProviderSignIn;
  /** It is a viewer's, which takes the place of an operator's. */
  viewer?: boolean;
}

/** The result of a sign-in at an identity provider, whose token has none of the gateway's claims. */
export interface ProviderSignIn {
  issuer: string;
  /** The refresh token; "" if the provider gave none. */
  refresh: string;
  /** The user's name for display. */
  name: string;
  workspaces: string[];
}

export type Role = "operator" | "user";

/** The largest token that is looked at. */
const maxToken = 8 << 10;

/** What a token says of itself; undefined for what is no JWT, such as an API key. */
export function claimsOf(token: string): Record<string, unknown> | undefined {
  const parts = token.split(".");
  if (parts.length !== 3 || token.length > maxToken) return undefined;
  try {
    const text = atob((parts[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(text, (c) => c.charCodeAt(0));
    const claims: unknown = JSON.parse(new TextDecoder().decode(bytes));
    return typeof claims === "object" && claims !== null && !Array.isArray(claims) ? (claims as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

const textOf = (v: unknown) => (typeof v === "string" ? v : "");

/** Reads a token. */
export function credentialOf(token: string): Credential {
  const c = claimsOf(token) ?? {};
  const list = Array.isArray(c["workspaces"]) ? c["workspaces"] : [];
  return {
    token,
    user: textOf(c["user"]),
    subject: textOf(c["sub"]),
    workspaces: list.filter((w): w is string => typeof w === "string").slice(0, 100),
    expiresAt: typeof c["exp"] === "number" ? c["exp"] * 1000 : 0,
  };
}

/** The kind that a token says it is of; "" for what does not say. */
export const kindOf = (token: string): string => textOf(claimsOf(token)?.["kind"]);

/** Keeps something for this tab, as long as it is there; what the browser does not keep, memory does. */
class Kept {
  readonly #memory = new Map<string, string>();

  get(name: string): string {
    try {
      return this.#memory.get(name) ?? sessionStorage.getItem(name) ?? "";
    } catch {
      return this.#memory.get(name) ?? "";
    }
  }

  set(name: string, value: string): void {
    this.#memory.delete(name);
    try {
      if (value === "") sessionStorage.removeItem(name);
      else sessionStorage.setItem(name, value);
    } catch {
      if (value !== "") this.#memory.set(name, value);
    }
  }

  /** Forgets all. */
  clear(): void {
    this.#memory.clear();
    try {
      for (const name of Object.keys(sessionStorage)) if (name.startsWith(ours)) sessionStorage.removeItem(name);
    } catch {
      // Then nothing was kept there.
    }
  }
}

/** What this tab keeps. */
export const kept = new Kept();

/** What the names of all that is kept begin with. */
const ours = "aether.console.";

const names: Record<Role, string> = { operator: "aether.console.operator", user: "aether.console.user" };
const changed = new EventTarget();

/** The credential of a role, if somebody has signed in with one. */
export function credential(role: Role): Credential | undefined {
  const stored = kept.get(names[role]);
  if (stored === "") return undefined;
  const [token = "", user = "", details = "", kind = kindOf(token)] = stored.split("\n");
  const c = { ...credentialOf(token), ...(kind === "viewer" && { viewer: true }) };
  if (details !== "") {
    const provider = JSON.parse(details) as ProviderSignIn;
    return { ...c, user, workspaces: provider.workspaces, provider };
  }
  return user === "" ? c : { ...c, user };
}

/** Signs in; user names whose token it is, if it does not say so itself. */
export function signIn(role: Role | "viewer", token: string, user = "", provider?: ProviderSignIn): void {
  const viewer = role === "viewer";
  kept.set(endedKey(viewer ? "operator" : role), "");
  kept.set(names[viewer ? "operator" : role], [token, user, provider ? JSON.stringify(provider) : "", viewer ? role : ""].join("\n").trimEnd());
  changed.dispatchEvent(new Event("change"));
}

/** Forgets the credential of a role. */
export function signOut(role: Role): void {
  kept.set(names[role], "");
  changed.dispatchEvent(new Event("change"));
}

const endedKey = (role: Role): string => `${names[role]}.ended`;

/** Forgets a credential that the gateway has rejected. The URL and the drafts stay for the next sign-in. */
export function endSignIn(role: Role, why: string = "Your sign-in has expired or was revoked. Sign in again to continue."): void {
  kept.set(endedKey(role), why);
  signOut(role);
}

/** Returns why the last sign-in of a role has ended, or "". */
export const whyEnded = (role: Role): string => kept.get(endedKey(role));

/** Forgets both credentials, and all else that the tab kept. */
export function forgetAll(): void {
  kept.clear();
  changed.dispatchEvent(new Event("change"));
}

/** The credential of a role, kept up to date. */
export function useCredential(role: Role): Credential | undefined {
  const [value, set] = useState(() => credential(role));
  useEffect(() => {
    const read = () => set((old) => {
      const now = credential(role);
      return now?.token === old?.token && now?.user === old?.user ? old : now;
    });
    read();
    changed.addEventListener("change", read);
    return () => changed.removeEventListener("change", read);
  }, [role]);
  return value;
}

/** A link that signs in: its code, or why it has none. */
export interface SignInLink {
  code: string;
  error: string;
}

/** The link that a fragment belongs to; undefined if it is none that signs in. */
export function linkOf(hash: string): SignInLink | undefined {
  if (!hash.startsWith("#code=")) return undefined;
  const code = /^#code=([A-Za-z0-9_-]{1,100})$/.exec(hash)?.[1] ?? "";
  return { code, error: code === "" ? "The link is incomplete or has extra characters. Copy it again." : "" };
}

const wantedKey: string = "aether.console.wanted";

/** While a sign-in form is shown, makes a sign-in link lead to the form's URL, in whichever tab it opens. `fragment` is "" otherwise. */
export function useWantedView(fragment: string): void {
  useEffect(() => {
    if (fragment === "") return undefined;
    const forget = (): void => {
      if (shared.get(wantedKey) === fragment) shared.set(wantedKey, "");
    };
    shared.set(wantedKey, fragment);
    addEventListener("pagehide", forget);
    return () => {
      removeEventListener("pagehide", forget);
      forget();
    };
  }, [fragment]);
}

/** Reads the fragment of the page's address; a code is taken out of it at once. */
export function takeLink(): SignInLink | undefined {
  const link = linkOf(location.hash);
  if (link) history.replaceState(null, "", location.pathname + (shared.get(wantedKey) || "#/"));
  return link;
}

/** Exchanges a code for credentials, and signs in; an error says why not. */
export async function exchange(code: string): Promise<void> {
  const response = await fetch(`${baseUrl}/console/exchange`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ code }),
    credentials: "omit",
    cache: "no-store",
  });
  const answer = (await response.json().catch(() => ({}))) as Record<string, unknown>;
  if (!response.ok) throw new Error(textOf(answer["error"]) || `the gateway responded with ${response.status}`);
  for (const role of ["operator", "user"] as const) {
    const token = textOf(answer[role]);
    if (token !== "") signIn(role, token);
  }
}
