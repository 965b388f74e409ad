// Chooses the page: sign-in, the inbox or the chat.
import { type ReactNode, useState } from "react";
import { createRoot } from "react-dom/client";
import { connectToGateway, loadSession, nameOf, type Profile, post } from "./backend";
import { ChatPage, openChat } from "./chat";
import { Inbox } from "./inbox";

/** Opens the first page, and forgets the chat in the URL. */
const goHome = (): void => location.assign(location.pathname);

function SignIn({ demoPeople }: { demoPeople: Profile[] | undefined }): ReactNode {
  const [error, setError] = useState<Error>();
  const [typedUser, setTypedUser] = useState("");
  const signIn = (fields: object): void => void post("sign-in", fields).then(() => location.reload(), setError);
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
      <p role="alert">{error?.message}</p>
    </main>
  );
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
        <b>{account.company}</b>
        {isApprover && <a href="?chat" aria-current={!showsInbox && "page"}>Chat</a>}
        {isApprover && <a href="?inbox" aria-current={showsInbox && "page"}>Inbox</a>}
        <span className="note">{nameOf(account.user)}</span>
        <button type="button" onClick={() => void post("sign-out").then(goHome)}>Sign out</button>
      </header>
      {showsInbox ? <Inbox session={session} /> : <ChatPage account={account} {...await openChat(session, account.agent, query.get("chat"))} />}
    </>
  );
}

const root = createRoot(document.getElementById("app") as HTMLElement);
root.render(<p className="note narrow">Connecting…</p>);
root.render(await load().catch((error: Error) => <p role="alert" className="card narrow">The assistant is unavailable: {error.message}</p>));
