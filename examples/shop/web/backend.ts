// The requests to backend.py, and the connection to the gateway that they permit.
import { connect, type Session } from "@aether-gateway/sdk";
import { Notice } from "./errors";

export interface Profile {
  user: string;
  company: string;
  isManager: boolean;
}

export interface Account extends Profile {
  url: string;
  agent: string;
  token: string;
  greeting: string;
  suggestions: string[];
}

async function request<T>(path: string, options?: RequestInit): Promise<T> {
  const response = await fetch(`api/${path}`, options).catch(() => undefined);
  if (response?.status === 401 || response?.status === 403) throw new Notice(await response.text());
  if (!response?.ok) throw new Notice("The server cannot be reached. Check your connection, and try again.");
  return response.json();
}

// All tabs share the cookie, but each has a token of its own. So a tab reloads when another signs in or out, and after Back.
const tabs = new BroadcastChannel("account");
tabs.onmessage = ({ data }) => {
  forgetDraftsAt(data);
  location.reload();
};
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

export async function changeAccount(path: "sign-in" | "sign-out", body: object = {}): Promise<void> {
  await request(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
  tabs.postMessage(path);
  forgetDraftsAt(path);
}

/** A draft outlives an expired sign-in, but not a sign-out, because another person may use the browser next. */
function forgetDraftsAt(change: string): void {
  if (change === "sign-out") sessionStorage.clear();
}

export function loadSession(signal: AbortSignal | null = null): Promise<{ account?: Account; demoPeople?: Profile[] }> {
  return request("session", { signal });
}

export function connectToGateway({ url, user }: Account): Promise<Session> {
  // The SDK asks for a new token before the old one expires.
  async function tokenProvider({ signal }: { signal?: AbortSignal }): Promise<string> {
    const { account } = await loadSession(signal);
    if (account?.user === user) return account.token;
    location.reload();
    throw new Error("You are signed out.");
  }
  return connect({ url, user, tokenProvider });
}

/** Returns "Ann" for "acme/ann". */
export function nameOf(user: string): string {
  const name = user.slice(user.indexOf("/") + 1);
  return name.charAt(0).toUpperCase() + name.slice(1);
}
