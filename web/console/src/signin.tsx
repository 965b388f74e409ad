import { useState } from "preact/hooks";
import { operator, reasonOf } from "./admin.ts";
import { claimsOf, credentialOf, kindOf, signIn, whyEnded, type Role } from "./credentials.ts";
import { listAgents } from "./directory.ts";
import { codeOf, explain } from "./failure.ts";
import { ProviderButtons, useProviders } from "./providers.tsx";
import { Field, Trouble } from "./ui.tsx";

/** Throws if the gateway rejects a user's token. The chat reports any other failure, such as a lost connection. */
async function checkUserToken(token: string): Promise<void> {
  const [workspace = "default"] = credentialOf(token).workspaces.filter((w) => w !== "*");
  const code: string = await listAgents(token, workspace, AbortSignal.timeout(10_000)).then(() => "", codeOf);
  if (code === "ERR_UNAUTHENTICATED") throw new Error(explain(code));
}

/**
 * Finds out what a token is good for, and signs in; an error says why it is not. Where one
 * of a role is asked for, one of the other changes nothing.
 */
export async function enter(token: string, user: string, role: Role | "any", admin: typeof operator): Promise<void> {
  const kind = kindOf(token);
  // Each JWT begins with these characters.
  if (token.startsWith("eyJ") && claimsOf(token) === undefined) throw new Error("This token is incomplete. Copy all of it again.");
  if (role === "operator" && kind === "user") {
    throw new Error("This is a user token, but this view needs an operator token. Nothing was changed.");
  }
  if (role === "user" && kind === "operator") {
    throw new Error("This is an operator token, but this view needs a user token. Nothing was changed.");
  }
  if (kind !== "" && kind !== "operator" && kind !== "viewer" && kind !== "user") {
    throw new Error(`This token is of kind ${kind}. The console needs an operator token, or a user token to chat.`);
  }
  if (kind === "user") {
    if (credentialOf(token).user === "") throw new Error("This token names no user.");
    await checkUserToken(token);
    signIn("user", token);
    return;
  }
  // An API key does not say what it is.
  if (claimsOf(token) === undefined && user !== "") {
    signIn("user", token, user);
    return;
  }
  if (role === "user") {
    throw new Error(claimsOf(token) === undefined ? "Also enter the user that this key belongs to." : "This is not a user token.");
  }
  try {
    const { viewer } = await admin(token).serverInfo({}, { timeoutMs: 10_000 });
    signIn(viewer ? "viewer" : "operator", token);
  } catch (e) {
    throw new Error(reasonOf(e));
  }
}

/** The form that takes a token. */
export function SignIn({ role, error = "", admin }: { role: Role | "any"; error?: string; admin: typeof operator }) {
  const [token, setToken] = useState("");
  const [user, setUser] = useState("");
  const [why, setWhy] = useState("");
  const [busy, setBusy] = useState(false);
  const shown = token.trim();
  const opaque = shown.length > 8 && claimsOf(shown) === undefined;
  const submit = async (e: Event) => {
    e.preventDefault();
    if (shown === "" || busy) return;
    setBusy(true);
    setWhy("");
    try {
      await enter(shown, user.trim(), role, admin);
      setToken("");
    } catch (x) {
      setWhy(x instanceof Error ? x.message : String(x));
    }
    setBusy(false);
  };
  return (
    <form class="signin" data-testid="signin" onSubmit={(e) => void submit(e)}>
      <Field
        label="Token" type="password" value={token} autofocus={role === "any"} data-testid="token" required
        hint="Kept only in this tab, until you close it."
        onInput={(e) => setToken(e.currentTarget.value)}
      />
      {opaque && role !== "operator" ? (
        <Field label="User" value={user} maxLength={128} hint="Needed only with a user's API key, which does not name its user." onInput={(e) => setUser(e.currentTarget.value)} />
      ) : null}
      <button type="submit" class="primary" disabled={shown === "" || busy}>{busy ? "Signing in…" : "Sign in"}</button>
      <Trouble text={why || error} id="signin-error" />
    </form>
  );
}

/** Where the view needs a credential that is not there. */
export function Need({ role, admin }: { role: Role; admin: typeof operator }) {
  const providers = useProviders();
  return (
    <div class="view" data-testid={`need-${role}`}>
      <section class="panel need">
        <h1>{role === "operator" ? "This view needs an operator token" : "Chat needs a user token"}</h1>
        <p>
          {role === "operator"
            ? <><code>gateway token create --kind operator</code> creates one; <code>gateway console</code> prints a link that signs in with both.</>
            : <><code>gateway token create --kind user --user alice --workspace demo</code> creates one.</>}
        </p>
        <ProviderButtons providers={providers ?? []} />
        <SignIn role={role} error={whyEnded(role)} admin={admin} />
      </section>
    </div>
  );
}

/** The first page. */
export function Welcome({ error, busy, admin }: { error: string; busy: boolean; admin: typeof operator }) {
  const providers = useProviders();
  const byToken = (
    <>
      <p>Sign in with an operator token to monitor and manage the deployment, with a viewer token to read calls, or with a user token to chat with agents.</p>
      <SignIn role="any" error={providers?.length ? "" : error} admin={admin} />
      <p class="note">On the gateway’s host, <code>gateway console</code> prints a link that signs you in.</p>
    </>
  );
  return (
    <main class="welcome">
      <section class="panel welcome-panel">
        <svg class="logo" viewBox="0 0 32 32" aria-hidden="true"><rect width="32" height="32" rx="8" /><path d="M7 22.5 16 7l9 15.5" /><circle cx="16" cy="21.5" r="2.6" /></svg>
        <h1>Aether Gateway</h1>
        {busy || !providers ? <p role="status">{busy ? "Signing in…" : "Loading…"}</p> : providers.length === 0 ? byToken : (
          <>
            <p>Sign in to chat with your agents.</p>
            <ProviderButtons providers={providers} />
            <Trouble text={error} id="signin-error" />
            <details class="by-token"><summary>Use a token instead</summary>{byToken}</details>
          </>
        )}
      </section>
    </main>
  );
}
