// The sign-in at an OpenID Connect provider. The gateway talks to the provider; this tab keeps the state.
import { baseUrl } from "./base.ts";
import { claimsOf, credential, kept, type ProviderSignIn, type Role, signIn } from "./credentials.ts";

export interface Provider {
  name: string;
  issuer: string;
}

/** A sign-in that waits for the provider's response. */
interface Pending {
  issuer: string;
  state: string;
  verifier: string;
  /** The view to return to. */
  hash: string;
}

interface SignedIn {
  role: Role | "viewer";
  token: string;
  idToken: string;
  refresh: string;
  user: string;
  workspaces: string[] | null;
}

const pendingKey: string = "aether.console.signin";
/** Set after a sign-out, so that the provider's own session does not sign the next person in as the last. */
const promptKey: string = "aether.console.prompt";

async function request<T>(init: RequestInit): Promise<T> {
  const response: Response = await fetch(`${baseUrl}/console/signin`, { credentials: "omit", cache: "no-store", referrerPolicy: "strict-origin", ...init });
  if (response.ok) return (await response.json()) as T;
  const { error } = (await response.json().catch(() => ({}))) as { error?: string };
  throw new Error(error ?? `the gateway responded with ${response.status}`, { cause: response.status });
}

const post = <T>(body: object): Promise<T> => request({ method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ ...body, path: location.pathname }) });

export const listProviders = (signal: AbortSignal): Promise<Provider[]> => request({ signal });

/** Leaves the page for the provider's. */
export async function beginSignIn(issuer: string): Promise<void> {
  const { url, state, verifier } = await post<Pending & { url: string }>({ issuer, prompt: kept.get(promptKey) !== "" });
  kept.set(pendingKey, JSON.stringify({ issuer, state, verifier, hash: location.hash } satisfies Pending));
  location.assign(url);
}

/** Makes this tab's next sign-in ask for the user's name. */
export const promptNextTime = (): void => kept.set(promptKey, "yes");

/** Finishes a sign-in if the page's URL has a provider's response, which it removes at once. */
export function finishSignIn(): Promise<void> | undefined {
  const response: URLSearchParams = new URLSearchParams(location.search);
  if (!response.has("state")) return undefined;
  const pending = JSON.parse(kept.get(pendingKey) || "null") as Pending | null;
  kept.set(pendingKey, "");
  history.replaceState(null, "", location.pathname + (pending?.hash ?? ""));
  const finished: Promise<void> = redeem(response, pending);
  finished.catch(() => undefined); // the page shows the error after its first drawing
  return finished;
}

async function redeem(response: URLSearchParams, pending: Pending | null): Promise<void> {
  if (!pending || pending.state !== response.get("state")) throw new Error("This sign-in did not begin in this tab, or it has been used. Sign in again.");
  const code: string | null = response.get("code");
  if (!code) throw new Error(`The provider did not sign you in: ${response.get("error_description") ?? response.get("error") ?? "it gave no reason"}`);
  const { issuer, verifier } = pending;
  const { role, token, idToken, refresh, user, workspaces } = await post<SignedIn>({ issuer, code, verifier, iss: response.get("iss") ?? "" });
  const claims: Record<string, unknown> = claimsOf(idToken) ?? {};
  const name: string = ["name", "preferred_username", "email", "sub"].map((claim) => claims[claim]).find((value) => typeof value === "string") ?? user;
  kept.set(promptKey, "");
  signIn(role, token, user, { issuer, refresh, name, workspaces: workspaces ?? [] });
}

/** Replaces the user's token through the provider's refresh token, and returns the new one. */
export async function refreshToken(): Promise<string> {
  const old = credential("user");
  const provider = old?.provider;
  if (!old || !provider?.refresh) throw new Error("the sign-in has expired");
  const keep = (token: string, change: Partial<ProviderSignIn>): void => {
    // The user may have signed out in the meantime.
    if (credential("user")?.token === old.token) signIn("user", token, old.user, { ...provider, ...change });
  };
  try {
    const { token, refresh, workspaces } = await post<SignedIn>({ issuer: provider.issuer, refresh: provider.refresh });
    keep(token, { refresh, workspaces: workspaces ?? [] });
    return token;
  } catch (e) {
    if ((e as Error).cause === 403) keep(old.token, { refresh: "" }); // a retry would be denied too
    throw e;
  }
}
