import { AetherError, connect, type ConnectOptions, type Progress, type Session, type TokenReason } from "@aether-gateway/sdk";
import { baseUrl } from "./base.ts";
import { credential as storedCredential, credentialOf, endSignIn, kept, type Credential } from "./credentials.ts";
import { hintOf, History, type State } from "./conversation.ts";
import { randomId } from "./directory.ts";
import { explain, failureOf, type Failure } from "./failure.ts";
import { payload } from "./format.ts";
import { refreshToken } from "./oidc.ts";
import { unhurried } from "./unhurried.ts";

/** Where the session is. */
export interface Link {
  state: "connecting" | "connected" | "reconnecting" | "closed";
  /** Why it is not connected. */
  failure?: Failure | undefined;
}

/** When it is asked, after a send, how far the message is, in milliseconds. */
const looks = [400, 1000, 3000, 10_000, 30_000];
/** About how many messages of an earlier page it is asked, and how old they may be, in milliseconds. */
const maxAsked = 10;
const asksAbout = 3_600_000;
/** Of how many sources the last progress is shown. */
const maxSources = 20;

/** Connects; exchanged in a preview of the page. */
export type Connect = (options: ConnectOptions) => Promise<Session>;

/**
 * One user's session and what was said in it. It begins with the first listener's call of
 * {@link Talk.open} and goes on while the page is there, whatever view is shown.
 */
export class Talk {
  readonly history: History;
  readonly progress = new Map<string, Progress & { at: number }>();
  readonly unread = new Map<string, number>();
  link: Link = { state: "connecting" };
  /** Set while the credential is about to expire. */
  expiring = false;
  /** With whom the user is talking: what they send is no news. */
  current = "";
  workspace = "";
  /** Why the session has had to leave its last workspace. */
  workspaceLoss: Failure | undefined;
  #session: Session | undefined;
  #forgotten = false;
  #over = new AbortController();
  #listeners = new Set<() => void>();
  readonly #draw = unhurried(() => {
    for (const f of this.#listeners) f();
  });

  constructor(public credential: Credential, private readonly dial: Connect = connect) {
    this.history = new History(kept.get(this.#key));
  }

  get #key(): string {
    return `aether.console.chat.${this.credential.user}`;
  }

  get address(): string {
    return this.#session?.address ?? "";
  }

  /** The current session; undefined before the first connection. */
  get session(): Session | undefined {
    return this.#session;
  }

  listen(f: () => void): () => void {
    this.#listeners.add(f);
    return () => this.#listeners.delete(f);
  }

  #changed(): void {
    this.#draw.soon();
  }

  /** Writes what was said, at once: what is acknowledged must be found by a reload. */
  #save(): void {
    if (!this.#forgotten) kept.set(this.#key, this.history.stored());
  }

  async open(workspaces: readonly string[] = this.credential.workspaces): Promise<void> {
    this.link = { state: "connecting" };
    this.#changed();
    const wanted = kept.get(`${this.#key}.workspace`);
    const workspace = workspaces.includes(wanted) ? wanted : workspaces[0];
    try {
      const session = await this.dial({
        url: baseUrl,
        ...(this.credential.provider?.refresh
          ? { tokenProvider: ({ reason }) => (reason === "connect" ? this.credential.token : this.#refresh(reason)), tokenTimeoutMs: 30_000 } // an abort could lose a rotated refresh token
          : { token: this.credential.token }),
        user: this.credential.user,
        ...(workspace && workspace !== "*" ? { workspace } : {}),
        name: "console",
        signal: this.#over.signal,
      });
      if (this.#over.signal.aborted) {
        await session.close();
        return;
      }
      this.#attend(session);
    } catch (e) {
      if (this.#over.signal.aborted) return;
      // A provider's groups may name workspaces that do not exist.
      const barred = e instanceof AetherError && ["ERR_INVALID_ARGUMENT", "ERR_PERMISSION_DENIED"].includes(e.code);
      if (barred && workspaces.length > 1) return this.open(workspaces.filter((w) => w !== workspace));
      this.#report("closed", e);
    }
  }

  /** Opens a session that has ended. A second tap can reach the button before the page redraws. */
  reconnect(): void {
    if (this.link.state === "closed") void this.open();
  }

  async #refresh(reason: TokenReason): Promise<string> {
    try {
      const token = await refreshToken();
      this.credential = { ...this.credential, token };
      return token;
    } catch (e) {
      this.expiring = true;
      const stored = storedCredential("user");
      if (reason === "refused" && stored?.token === this.credential.token && !stored.provider?.refresh) this.#rejected();
      this.#changed();
      throw e;
    }
  }

  #report(state: Link["state"], e: unknown): void {
    this.link = { state, failure: e === undefined ? undefined : failureOf("", e) };
    this.#changed();
    const isRejection: boolean = e instanceof AetherError && (e.code === "ERR_UNAUTHENTICATED" || e.details["code"] === "REVOKED");
    if (state === "closed" && isRejection) this.#rejected();
  }

  /** The gateway no longer accepts the credential. Unless the tab has got a newer one, the user must sign in again. */
  #rejected(): void {
    const stored = storedCredential("user");
    if (this.#over.signal.aborted || stored?.user !== this.credential.user) return;
    if (stored.token === this.credential.token) {
      endSignIn("user", this.#session ? undefined : explain("ERR_UNAUTHENTICATED"));
      return;
    }
    this.credential = stored;
    this.expiring = false;
    void this.open();
  }

  #attend(session: Session): void {
    this.#session = session;
    this.workspace = session.workspace;
    this.link = { state: "connected" };
    session.on("message", (m) => {
      const other = m.source;
      // One that was shown before the page was loaded anew comes again if its acknowledgement was lost.
      if (!this.history.has(m.id, other)) {
        const p = payload(m.payload);
        this.history.add({
          id: m.id, with: other, text: p.text, binary: p.binary, cut: p.cut, at: m.timestamp.getTime(), state: "in",
          via: m.topic === session.address ? "" : m.topic, code: "", reason: "", hint: "",
        });
        if (other !== this.current || document.hidden) this.unread.set(other, (this.unread.get(other) ?? 0) + 1);
        this.#save();
      }
      this.#changed();
    });
    session.on("progress", (p) => {
      this.progress.delete(p.source);
      this.progress.set(p.source, { ...p, at: Date.now() });
      const [oldest] = this.progress.keys();
      if (this.progress.size > maxSources && oldest !== undefined) this.progress.delete(oldest);
      this.#changed();
    });
    session.on("state", (s) => this.#report(s.state, s.error));
    session.on("credential", (c) => {
      this.expiring = c.state !== "renewed" && (this.expiring || !this.credential.provider?.refresh);
      this.#changed();
    });
    session.on("workspace", (w) => {
      this.workspace = w.workspace;
      this.workspaceLoss = w.error && failureOf("You no longer have access to your last workspace.", w.error, "");
      if (!this.#forgotten) kept.set(`${this.#key}.workspace`, w.workspace);
      this.#changed();
    });
    // How far they are may have changed while there was no page to ask.
    for (const id of this.history.open(maxAsked, Date.now() - asksAbout)) void this.#look(session, id, 0);
    this.#changed();
  }

  /** Sends a text; what becomes of it is seen in the history. */
  async send(to: string, text: string): Promise<void> {
    const session = this.#session;
    if (!session) return;
    const id = crypto.randomUUID?.() ?? randomId();
    this.history.add({ id, with: to, text, binary: false, cut: false, at: Date.now(), state: "sending", via: "", code: "", reason: "", hint: "" });
    this.#save();
    this.#changed();
    try {
      await session.send(to, text, { type: "chat", messageId: id });
      this.#set(id, "stored");
      void this.#look(session, id, 0);
    } catch (e) {
      const x = e instanceof AetherError ? e : new AetherError("CLIENT_CONNECTION", e instanceof Error ? e.message : String(e));
      const unknown = x.code === "CLIENT_UNKNOWN_OUTCOME" || x.code === "CLIENT_CLOSED";
      this.history.change(id, { state: unknown ? "unknown" : "refused", code: x.code, reason: x.message, hint: hintOf(x.code, x.retryable, x.retryAfterMs) });
      this.#save();
      this.#changed();
    }
  }

  #set(id: string, state: State): void {
    this.history.change(id, { state });
    this.#save();
    this.#changed();
  }

  /** Asks how far a message is until it has arrived, or long enough. */
  async #look(session: Session, id: string, n: number): Promise<void> {
    const pause = looks[n];
    if (pause === undefined || this.#over.signal.aborted) return;
    await new Promise((done) => setTimeout(done, pause));
    if (this.#over.signal.aborted || session.state === "closed") return;
    try {
      const { state } = await session.whereIs(id);
      const known: Record<number, State> = { 1: "stored", 2: "delivered", 3: "acked", 4: "expired" };
      const now = known[state];
      if (now && this.history.state(id) !== now) this.#set(id, now);
      if (now === "acked" || now === "expired") return;
    } catch {
      // It is only shown; the message is stored.
    }
    void this.#look(session, id, n + 1);
  }

  async switchTo(workspace: string): Promise<void> {
    if (!this.#session) throw new Error("not connected");
    await this.#session.switchWorkspace(workspace);
    this.workspace = workspace;
    this.#changed();
  }

  async renew(token: string): Promise<void> {
    await this.#session?.reauthenticate(token);
    this.credential = { ...credentialOf(token), user: this.credential.user };
    this.expiring = false;
    this.#changed();
  }

  forget(other: string): void {
    this.history.forget(other);
    this.unread.delete(other);
    this.#save();
    this.#changed();
  }

  /** Begins to talk with somebody: what they sent is read now. */
  turnTo(other: string): void {
    this.current = other;
    this.unread.delete(other);
    this.#changed();
  }

  /** Ends the session; forgotten, nothing of it is kept in the tab any more. */
  close(forgotten = false): void {
    this.#forgotten ||= forgotten;
    this.#over.abort();
    this.#draw.stop();
    void this.#session?.close();
  }
}
