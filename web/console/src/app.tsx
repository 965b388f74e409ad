import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { operator } from "./admin.ts";
import { Chat } from "./chat.tsx";
import { exchange, forgetAll, takeLink, useCredential, useWantedView, whyEnded, type SignInLink } from "./credentials.ts";
import { plain } from "./format.ts";
import { promptNextTime } from "./oidc.ts";
import { Page } from "./page.tsx";
import { href, replace, useRoute } from "./route.ts";
import { sections } from "./sections.ts";
import { shared } from "./shared.ts";
import { Need, Welcome } from "./signin.tsx";
import { signOutOtherTabs, useSignOutByOtherTab } from "./signout.ts";
import { Talk, type Connect } from "./talk.ts";

/** What the page is made of; a preview puts others in their places. */
export interface Parts {
  operator: typeof operator;
  connect?: Connect;
}

/** The view of an address, or else the one that there is a credential for. */
export function shownView(chosen: string | undefined, operates: boolean, isViewer: boolean = false): string {
  const staffView: string = isViewer ? "calls" : "live";
  return chosen ?? (operates ? staffView : "chat");
}

const isUsersView = (view: string): boolean => view === "chat" || view === "inbox";

/** The page. link is the one that signs in, if it was opened by one. */
export function App({ link, signingIn, parts = { operator } }: { link: SignInLink | undefined; signingIn?: Promise<void> | undefined; parts?: Parts }) {
  const ops = useCredential("operator");
  const user = useCredential("user");
  const [exchanging, setExchanging] = useState(signingIn !== undefined || (link?.code ?? "") !== "");
  const [error, setError] = useState(link?.error ?? "");
  const route = useRoute();
  const view = shownView(route.path[0], ops !== undefined || whyEnded("operator") !== "", ops?.viewer);
  const offered = ops?.viewer ? sections.filter((s) => s.forViewers || (isUsersView(s.name) && user)) : sections;
  const section = offered.find((s) => s.name === view);
  const View = section?.views[Math.max(0, route.path.length - 1)];
  const place = href(route.path);
  const main = useRef<HTMLElement>(null);

  useEffect(() => {
    const finish = (work: Promise<void>) => work.catch((e: unknown) => setError(e instanceof Error ? e.message : String(e))).finally(() => setExchanging(false));
    if (signingIn) void finish(signingIn);
    const follow = ({ code, error: bad }: SignInLink) => {
      setError(bad);
      if (code === "") return;
      setExchanging(true);
      void finish(exchange(code));
    };
    if (link) follow(link);
    const turn = () => {
      // A link that is opened in a tab where the page is already changes the fragment only.
      const other = takeLink();
      if (!other) return setError("");
      replace(location.hash);
      follow(other);
    };
    addEventListener("hashchange", turn);
    return () => removeEventListener("hashchange", turn);
  }, []);
  const opened = useRef(place);
  useLayoutEffect(() => {
    document.title = plain([...route.path.slice(1, 2), section?.title ?? "Not found", "Aether Gateway"].join(" · "));
    if (opened.current !== place) main.current?.focus({ preventScroll: true });
    opened.current = place;
    scrollTo(0, 0);
  }, [view, place, route.query["page"]]);

  useEffect(() => {
    // In a narrow window the navigation scrolls sideways.
    const link = document.querySelector<HTMLElement>(".views [aria-current]");
    link?.parentElement?.scrollTo({ left: link.offsetLeft - innerWidth / 3 });
  }, [view, exchanging, !ops && !user]);

  const admin = useMemo(() => (ops ? parts.operator(ops.token) : undefined), [ops?.token]);
  const talk = useTalkOf(user, parts.connect);

  const leave = () => {
    signOutOtherTabs();
    talk?.close(true);
    forgetAll();
    if (user?.provider || ops?.provider) promptNextTime();
    // Whoever comes next begins at the view that their credential is for.
    replace("");
  };
  useSignOutByOtherTab(ops, user, leave);
  const needed = isUsersView(view) ? !talk : !admin;
  useWantedView(needed && !exchanging && route.path.length > 0 ? href(route.path, route.query) : "");

  if (exchanging || (!ops && !user)) return <Welcome error={error || whyEnded("user") || whyEnded("operator")} busy={exchanging} admin={parts.operator} />;
  return (
    <div class={ops ? "shell" : "shell no-menu"}>
      <header class="top">
        <a class="skip" href={`#/${view}`} onClick={(e) => { e.preventDefault(); main.current?.focus(); }}>Skip to content</a>
        <p class="brand">
          <svg class="logo" viewBox="0 0 32 32" aria-hidden="true"><rect width="32" height="32" rx="8" /><path d="M7 22.5 16 7l9 15.5" /><circle cx="16" cy="21.5" r="2.6" /></svg>
          <span>Aether<span class="brand-more"> Gateway</span></span>
        </p>
        <div class="who">
          <span class="who-name" title={[ops && `${ops.viewer ? "viewer" : "operator"} ${ops.subject}`, user && `user ${user.user}`].filter(Boolean).map((s) => plain(String(s))).join(", ")}>
            {ops ? <span><i class="dot tone-accent" /><bdi>{plain(ops.subject || (ops.viewer ? "viewer" : "operator"))}</bdi></span> : null}
            {user ? <span><i class="dot tone-blue" /><bdi>{plain(user.provider?.name ?? user.user)}</bdi></span> : null}
          </span>
          {ops ? null : view === "chat" ? <a href={href(["inbox"])}>Inbox</a> : <a href={href(["chat"])}>Chat</a>}
          <Theme />
          <button type="button" class="small" data-testid="signout" onClick={leave}>Sign out</button>
        </div>
      </header>
      {ops ? <nav aria-label="Views" class="views">
        {offered.map((v) => (
          <a key={v.name} href={href([v.name])} class={v.first ? "first" : undefined} aria-current={view === v.name ? "page" : undefined}>
            <svg viewBox="0 0 24 24" aria-hidden="true"><path d={v.icon} /></svg>{v.title}
            {v.name === "chat" && view !== "chat" && talk ? <Unread talk={talk} /> : null}
          </a>
        ))}
      </nav> : null}
      <main ref={main} tabIndex={-1}>
        {error ? <p class="trouble" role="alert">{plain(error)}</p> : null}
        {needed ? <Need role={isUsersView(view) ? "user" : "operator"} admin={parts.operator} /> : null}
        {admin && View ? <View key={`${place} ${ops?.token}`} admin={admin} route={route} viewer={ops?.viewer} /> : null}
        {admin && !View && !isUsersView(view) ? <Page id="unknown" title="Not found" about="The console has no view at this URL.">{null}</Page> : null}
        {!needed && isUsersView(view) && talk ? <Chat key={talk.credential.user} talk={talk} inbox={view === "inbox"} operates={ops !== undefined && !ops.viewer} /> : null}
      </main>
      <Offline />
    </div>
  );
}

/** The user's session, which outlives the view; another user, or a token after the session's end, begins another. */
function useTalkOf(user: ReturnType<typeof useCredential>, connect?: Connect): Talk | undefined {
  const [talk, set] = useState<Talk>();
  useEffect(() => {
    set((old) => {
      if (user && old && old.credential.user === user.user && (old.credential.token === user.token || old.link.state !== "closed")) return old;
      old?.close();
      if (!user) return undefined;
      const next = new Talk(user, connect);
      void next.open();
      return next;
    });
  }, [user]);
  return talk;
}

/** How many messages have come that nobody has looked at. */
function Unread({ talk }: { talk: Talk }) {
  const [n, set] = useState(0);
  useEffect(() => {
    const sum = () => set([...talk.unread.values()].reduce((a, b) => a + b, 0));
    sum();
    return talk.listen(sum);
  }, [talk]);
  return n > 0 ? <span class="unread"><span aria-hidden="true">{n > 99 ? "99+" : n}</span><span class="sr"> {n} new</span></span> : null;
}

type Mode = "light" | "dark";
const themeKey = "aether.console.theme";

function storedTheme(): Mode | undefined {
  const mode = shared.get(themeKey);
  return mode === "light" || mode === "dark" ? mode : undefined;
}

/** Applies the theme that was chosen, if one was. */
export function applyTheme(): void {
  const mode = storedTheme();
  if (mode) document.documentElement.dataset["theme"] = mode;
}

function Theme() {
  const [mode, set] = useState<Mode>(() => storedTheme() ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light"));
  const next = mode === "dark" ? "light" : "dark";
  return (
    <button
      type="button" class="small icon" data-testid="theme" aria-label={`Switch to ${next} theme`} title={`Switch to ${next} theme`}
      onClick={() => {
        document.documentElement.dataset["theme"] = next;
        set(next);
        shared.set(themeKey, next);
      }}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d={mode === "dark" ? "M12 4V2m0 20v-2M4 12H2m20 0h-2M6 6 4.6 4.6m14.8 14.8L18 18M6 18l-1.4 1.4M19.4 4.6 18 6M16 12a4 4 0 1 1-8 0 4 4 0 0 1 8 0z" : "M20 14a8 8 0 1 1-10-10 7 7 0 0 0 10 10z"} /></svg>
    </button>
  );
}

/** Says that the browser itself has no network. */
function Offline() {
  const [away, set] = useState(!navigator.onLine);
  useEffect(() => {
    const look = () => set(!navigator.onLine);
    addEventListener("online", look);
    addEventListener("offline", look);
    return () => {
      removeEventListener("online", look);
      removeEventListener("offline", look);
    };
  }, []);
  return <p class={away ? "offline" : "sr"} role="status" data-testid="offline">{away ? "You are offline. The data shown may be out of date." : ""}</p>;
}
