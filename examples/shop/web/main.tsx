// Chooses the page: sign-in, a payment, a manager's inbox or a customer's chat.
import { type ReactNode, useState } from "react";
import { createRoot } from "react-dom/client";
import { type Account, connectToGateway, loadSession, nameOf, type Profile, post } from "./backend";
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
          <b>{nameOf(user)}</b> <span className="note">{isManager ? "Manager" : "Customer"} of {company}</span>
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

/** Stands in for the page of a payment provider. */
function Payment({ order }: { order: string }): ReactNode {
  const [isPaid, setPaid] = useState(false);
  const [error, setError] = useState<Error>();
  const pay = (): void => void post("pay", { order }).then(() => setPaid(true), setError);
  return (
    <main className="card narrow">
      <h1>Order {order}</h1>
      <p>{isPaid ? "Thank you. We will ship your order now." : "This test payment costs nothing."}</p>
      {!isPaid && <button type="button" className="primary" onClick={pay}>Pay</button>}
      <button type="button" onClick={goHome}>Back to the chat</button>
      <p role="alert">{error?.message}</p>
    </main>
  );
}

async function pageFor(account: Account): Promise<ReactNode> {
  const query = new URLSearchParams(location.search);
  const order = query.get("pay");
  if (order) return <Payment order={order} />;
  const session = await connectToGateway(account);
  if (account.isManager) return <Inbox session={session} />;
  return <ChatPage user={account.user} {...await openChat(session, account.agent, query.get("chat"))} />;
}

async function load(): Promise<ReactNode> {
  const { account, demoPeople } = await loadSession();
  if (!account) return <SignIn demoPeople={demoPeople} />;
  document.title = account.company;
  return (
    <>
      <header>
        <b>{account.company}</b>
        <span className="note">{nameOf(account.user)}</span>
        <button type="button" onClick={() => void post("sign-out").then(goHome)}>Sign out</button>
      </header>
      {await pageFor(account)}
    </>
  );
}

const root = createRoot(document.getElementById("app") as HTMLElement);
root.render(<p className="note narrow">Connecting…</p>);
root.render(await load().catch((error: Error) => <p role="alert" className="card narrow">The shop is unavailable: {error.message}</p>));
