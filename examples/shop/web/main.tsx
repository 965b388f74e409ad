// Chooses the page: sign-in, the inbox or the chat.
import type { Session } from "@aether-gateway/sdk";
import { type ReactNode, useEffect, useState } from "react";
import { createRoot } from "react-dom/client";
import { changeAccount, connectToGateway, loadSession, nameOf, type Profile } from "./backend";
import { ChatPage, openChat } from "./chat";
import { explain } from "./errors";
import { Inbox } from "./inbox";

/** Opens the first page, and forgets the chat in the URL. */
const goHome = (): void => location.assign(location.pathname);

function SignIn({ demoPeople }: { demoPeople: Profile[] | undefined }): ReactNode {
  const [error, setError] = useState<Error>();
  const [typedUser, setTypedUser] = useState("");
  const signIn = (fields: object): void => void changeAccount("sign-in", fields).then(() => location.reload(), setError);
  return (
    <main className="card narrow">
      <h1>Sign in</h1>
      {demoPeople && <p className="note">The demo needs no password. Open a private window to be a second person.</p>}
      {demoPeople?.map(({ user, company, isManager }) => (
        <button key={user} type="button" className="spread" onClick={() => signIn({ user })}>
          <b>{nameOf(user)}</b> <span className="note">{isManager ? "Manager" : "User"} at {company}</span>
        </button>
      ))}
      {!demoPeople && (
        <form className="stack" action={(form) => signIn(Object.fromEntries(form))}>
          <label>User <input name="user" value={typedUser} onChange={(event) => setTypedUser(event.target.value)} placeholder="company/name" autoComplete="username" autoCapitalize="none" required /></label>
          <label>Password <input name="password" type="password" autoComplete="current-password" required /></label>
          <button type="submit" className="primary">Sign in</button>
        </form>
      )}
      <p role="alert">{explain(error)}</p>
    </main>
  );
}

function Connection({ session }: { session: Session }): ReactNode {
  const [state, setState] = useState(session.state);
  useEffect(() => session.on("state", () => setState(session.state)), [session]);
  if (state === "connected") return <p role="status" />;
  return <p role="status">{state === "closed" ? "You are disconnected. Please reload the page." : "You are offline. Reconnecting…"}</p>;
}

async function load(): Promise<ReactNode> {
  const { account, demoPeople } = await loadSession();
  if (!account) return <SignIn demoPeople={demoPeople} />;
  document.title = account.company;
  const session = await connectToGateway(account);
  const query = new URLSearchParams(location.search);
  const showsInbox = query.has("inbox") || (account.isManager && !query.has("chat"));
  // An agent's `approvers` can also name a person who is no manager.
  const isApprover = account.isManager || showsInbox || !(await session.questions().next()).done;
  return (
    <>
      <header>
        <div><b>{account.company}</b> <span className="note">{nameOf(account.user)}</span></div>
        {isApprover && <a href="?chat" aria-current={!showsInbox && "page"}>Chat</a>}
        {isApprover && <a href="?inbox" aria-current={showsInbox && "page"}>Inbox</a>}
        <button type="button" onClick={() => void changeAccount("sign-out").then(goHome, (error) => alert(`You are still signed in. ${explain(error)}`))}>Sign out</button>
        <Connection session={session} />
      </header>
      {showsInbox ? <Inbox session={session} user={account.user} /> : <ChatPage session={session} account={account} {...await openChat(session, account, query.get("chat"))} />}
    </>
  );
}

// The first click can put another button under the pointer, so the second one of a double click does nothing.
addEventListener("click", (event) => {
  if (event.detail < 2 || !(event.target instanceof Element && event.target.closest("button"))) return;
  event.preventDefault();
  event.stopPropagation();
}, { capture: true });

const root = createRoot(document.getElementById("app") as HTMLElement);
root.render(<p className="note narrow">Connecting…</p>);
root.render(await load().catch((error: Error) => <p role="alert" className="card narrow">{explain(error)} <a href={location.href}>Reload</a></p>));
