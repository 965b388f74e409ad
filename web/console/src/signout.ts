// Signs a person out in all her tabs. Each tab has its own credentials, so other people in other tabs stay signed in.
import { useEffect } from "preact/hooks";
import { type Credential, kept, type Role } from "./credentials.ts";
import { randomId } from "./directory.ts";
import { shared } from "./shared.ts";

const roles: readonly Role[] = ["operator", "user"];

/** The tabs of one person share a random mark, which a sign-out removes. */
interface Mark {
  name: string;
  value: string;
}

const markKey = (role: Role): string => `aether.console.mark ${role}`;
const markOf = (role: Role): Mark | undefined => JSON.parse(kept.get(markKey(role)) || "null") ?? undefined;

function join(role: Role, { user, subject }: Credential): void {
  const name: string = `aether.console.signedin ${role} ${user || subject}`;
  if (markOf(role)?.name === name) return;
  shared.set(name, shared.get(name) || randomId());
  kept.set(markKey(role), JSON.stringify({ name, value: shared.get(name) } satisfies Mark));
}

/** Signs out the other tabs of this tab's operator and user. */
export function signOutOtherTabs(): void {
  for (const mark of roles.map(markOf)) if (mark) shared.set(mark.name, "");
}

/** Calls `leave` when another tab has signed this one out, even while the browser had frozen or unloaded it. */
export function useSignOutByOtherTab(operator: Credential | undefined, user: Credential | undefined, leave: () => void): void {
  useEffect(() => {
    const check = (): void => {
      if (roles.map(markOf).some((mark) => mark && shared.get(mark.name) !== mark.value)) leave();
    };
    if (operator) join("operator", operator);
    if (user) join("user", user);
    check();
    const events: readonly string[] = ["storage", "pageshow", "focus"];
    for (const event of events) addEventListener(event, check);
    return () => {
      for (const event of events) removeEventListener(event, check);
    };
  }, [operator, user, leave]);
}
