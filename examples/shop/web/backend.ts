// The requests to backend.py, and the connection to the gateway that they permit.
import { connect, type Session } from "@aether-gateway/sdk";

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
  const response = await fetch(`api/${path}`, options);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

export function post(path: string, body: object = {}): Promise<unknown> {
  return request(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });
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
