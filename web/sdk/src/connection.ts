import type { MessageInitShape } from "@bufbuild/protobuf";
import { encodeCard } from "./connection/card.js";
import { Backoff, sleep } from "./clock.js";
import { Credential } from "./credential.js";
import { Refusals } from "./connection/refusals.js";
import type { Gateway } from "./connection/transport.js";
import type { Environment } from "./environment.js";
import { AetherError, abortError, clampMs, messageOf } from "./errors.js";
import type { Deferred } from "./events.js";
import { deferred } from "./events.js";
import { extensions, optionalExtensions, recoveryExtension } from "./connection/extensions.js";
import type { Cursor } from "./connection/cursor.js";
import { wireFilters } from "./filters.js";
import type { InitConnectionSchema, Signal } from "./gen/aether/v1/connection_pb.js";
import { AckMode, Liveness, Signal_SignalType } from "./gen/aether/v1/connection_pb.js";
import type { DownstreamMessage } from "./gen/aether/v1/gateway_pb.js";
import { randomId } from "./ids.js";
import { Link } from "./link.js";
import type { Settings, TokenReason } from "./options.js";
import type { Prefetch } from "./connection/prefetch.js";
import type { Tab } from "./tab.js";
import type { Frame } from "./uplink.js";
import { version } from "./version.js";

/** How long an identity may stay taken, because the gateway has not noticed that the old connection is dead. */
const heldForMs = 60_000;
/** A session that lasted this long makes the pauses short again. */
const lastedMs = 5_000;
/** The token of a session that lasted this long is replaced at once when it has expired. */
const renewAfterMs = 1_000;

/** How long the event of a page's return may follow the end of its old stream. */
const returnEventMs: number = 500;
/** How long a reconnect asks a provider whose tokens are rejected. After a sleep, its cache may need time to refresh. */
const refusedForMs: number = 30_000;
/** The pause after a token was refused and no other can be had. */
const refusedPauseMs = 1_000;

/** The connection state of a session. */
export type State = "connecting" | "connected" | "reconnecting" | "closed";

/** A change of {@link State}. */
export interface StateChange {
  state: State;
  /** For "connected": the session resumed the previous one. */
  resumed?: boolean;
  /** For "reconnecting" and "closed": the cause. */
  error?: AetherError;
  /** For "reconnecting": the delay before the next attempt. */
  retryInMs?: number;
}

/** A change of the session's credential. */
export interface CredentialChange {
  /** The credential is about to expire, was renewed, or could not be renewed; the SDK retries a failed renewal. */
  state: "expiring" | "renewed" | "failed";
  /** Undefined if it does not expire, or is not known. */
  expiresAt?: Date;
  error?: AetherError;
}

/** A change of a user's workspace. */
export interface WorkspaceChange {
  /** The workspace in which the session is now; "" for none. */
  workspace: string;
  /** Set if the session had to leave its workspace, because the user is no longer a member. It has the gateway's reason. */
  error?: AetherError;
}

/** Who is told of what a connection does. */
export interface ConnectionEvents {
  /** Returns a pool worker's prefetch for the next handshake. */
  prefetch(): Prefetch;
  /** Returns the cursor of the option `recover` for the next handshake. */
  cursor(): Cursor | undefined;
  /** Returns the announcement of a closing session for the next handshake. */
  drainTasks(): { returnUnclaimed: boolean } | undefined;
  begun(link: Link): void;
  /** It precedes `begun` if the store has another history, so that a restore may have undone work. */
  historyChanged(): void;
  ended(link: Link): void;
  frame(link: Link, frame: DownstreamMessage): void;
  state(change: StateChange): void;
  credential(change: CredentialChange): void;
  /** The user has lost her workspace, and the gateway offers a session in another one. It precedes `begun`, and throws to end the session instead. */
  relocating(why: AetherError): void;
  /** The session has continued outside a workspace that the user has lost. */
  relocated(change: WorkspaceChange): void;
  /** It is over; undefined after close. */
  finished(why: AetherError | undefined): void;
}

/** One session after the other, until it is closed or there is no point in another one. */
export class Connection {
  state: State = "connecting";
  workspace: string;
  /** The workspace in which the gateway has started the session. No handshake asks for it, because the next token may have another. */
  startWorkspace: string = "";
  filters: Settings["filters"];
  link: Link | undefined;
  readonly credential: Credential;
  readonly #instance: string = randomId(); // identifies this client across its sessions
  readonly #extensions: readonly string[];
  #history: string = "";
  #sessionId: string;
  #assignedId = ""; // of a pool worker
  #resumeSecret = ""; // proves the assigned id at a reconnect
  #hadSession: boolean = false;
  #place = 0;
  #forced: AetherError | undefined;
  /** The workspace that the gateway has denied the user, until the session is in a workspace again. No handshake asks for it. */
  #lost: { workspace: string; error: AetherError } | undefined;
  #comeBack = 0; // when a gateway that ends wants its clients back, by the clock
  #renewing = false;
  /** The link of the last expiry warning, until a renewal begins for it. */
  #warned: Link | undefined;
  readonly #stop = new AbortController();
  #hurry = new AbortController(); // ends the pause before the next attempt
  #next: Deferred<void> = deferred(); // resolves with the next link, or with the end
  readonly #listening: (() => void)[];

  constructor(
    private readonly s: Settings,
    private readonly env: Environment,
    credential: Credential,
    private readonly tab: Tab | undefined,
    private readonly gateway: (url: string) => Gateway,
    private readonly events: ConnectionEvents,
  ) {
    this.credential = credential;
    this.workspace = s.workspace;
    this.filters = s.filters;
    this.#extensions = s.recover ? [...extensions, recoveryExtension] : extensions;
    this.#sessionId = tab?.lastSession ?? "";
    this.#listening = [
      env.onWake(() => {
        if (tab?.successor) this.link?.close(usedMeanwhile());
        this.link?.wake();
        this.#hurry.abort();
      }),
      env.onLeave((frozen) => {
        void this.link?.flushNow();
        // An announced close gives up the session's tasks, and a frozen page may continue them.
        if (!frozen && !("user" in s.identity)) void this.link?.announceClose();
      }),
    ];
  }

  get sessionId(): string {
    return this.#sessionId;
  }

  /** The user's workspace, or "". */
  get location(): string {
    return this.workspace || this.startWorkspace;
  }

  /** The principal's address. */
  get address(): string {
    const id = this.s.identity;
    if ("user" in id) return `us::${id.user}::${this.tab?.windowId ?? ""}`;
    if ("service" in id) return `sv::${id.service.implementation}::${id.service.specifier}`;
    const [prefix, { workspace, implementation, specifier }] = "agent" in id ? ["ag", id.agent] : [this.s.pooled ? "ta" : "tu", id.worker];
    return `${prefix}::${workspace}::${implementation}::${specifier || this.#assignedId}`;
  }

  /** Why it is over, or undefined. */
  end: AetherError | undefined;

  /** Makes the first session, and keeps up sessions from then on. */
  async start(connectTimeoutMs: number, signal: AbortSignal | undefined): Promise<void> {
    const over = new AbortController();
    const giveUp = () => over.abort();
    const cancel = this.env.clock.after(connectTimeoutMs, giveUp);
    signal?.addEventListener("abort", giveUp);
    try {
      if (signal?.aborted) giveUp();
      const first = await this.first(over.signal);
      void this.supervise(first);
    } catch (thrown) {
      const e: AetherError = abortError(signal, "not_sent") ?? (thrown as AetherError);
      this.finish(e);
      throw e;
    } finally {
      cancel();
      signal?.removeEventListener("abort", giveUp);
    }
  }

  /** The current session, or the next one. Rejects when there will be none, or when the time is over. */
  async connected(timeoutMs: number): Promise<Link> {
    if (this.state !== "closed" && this.link?.alive) return this.link;
    const late = new AbortController();
    const cancel = this.env.clock.after(timeoutMs, () => late.abort());
    try {
      for (;;) {
        if (this.state === "closed") throw this.end ?? closed();
        if (this.link?.alive) return this.link;
        if (late.signal.aborted) throw new AetherError("CLIENT_NOT_SENT", `no connection within ${timeoutMs} ms`, { retryable: true });
        await Promise.race([this.#next.promise, sleep(this.env.clock, timeoutMs, late.signal)]);
      }
    } finally {
      late.abort();
      cancel();
    }
  }

  /** Ends it. */
  close(): void {
    this.finish(undefined);
  }

  /** The gateway has taken another token, with these replies. */
  renewed(token: string, replies: DownstreamMessage[]): void {
    this.credential.use(token);
    const reply = replies.find((r) => r.payload.case === "reauthenticated");
    const expires = reply?.payload.case === "reauthenticated" ? reply.payload.value.expiresAtMs : 0n;
    this.events.credential({ state: "renewed", ...expiry(expires) });
  }

  /** The gateway says that the token in use is about to expire. */
  expiring(link: Link, expiresAtMs: bigint): void {
    this.events.credential({ state: "expiring", ...expiry(expiresAtMs) });
    if (this.credential.renewable) void this.renew(link);
  }

  /** The gateway says what to do with the connection. */
  signal(signal: Signal): void {
    if (signal.type === Signal_SignalType.GRACEFUL_DISCONNECT) {
      this.#comeBack = this.env.clock.now() + clampMs(signal.reconnectAfterMs);
      return;
    }
    this.#forced = new AetherError("CLIENT_DISCONNECTED", signal.reason || "the session was ended by an operator", {
      terminal: true,
      details: { code: signal.code },
    });
  }

  private async first(over: AbortSignal): Promise<Link> {
    const pauses = new Backoff(this.env.clock, this.s.minBackoffMs, this.s.maxBackoffMs);
    const refused = new Refusals(0);
    // That the time is over says less than what was before.
    let said: AetherError | undefined;
    for (let reason: TokenReason = "connect"; ; ) {
      let e: AetherError;
      try {
        return await this.open(reason, over);
      } catch (thrown) {
        e = thrown as AetherError;
      }
      if (over.aborted) throw said ?? new AetherError("CLIENT_CONNECTION", "connect was aborted before a gateway responded", { retryable: true });
      const again = this.again(e, refused);
      if (!again) throw e;
      reason = again;
      said = e;
      await sleep(this.env.clock, pauses.next(e.retryAfterMs), over);
      if (over.aborted) throw e;
      if (e.code !== "ERR_UNAUTHENTICATED") this.#place++;
    }
  }

  private async supervise(link: Link): Promise<void> {
    const pauses = new Backoff(this.env.clock, this.s.minBackoffMs, this.s.maxBackoffMs);
    for (let current: Link | undefined = link; current; ) {
      const why = await current.ended;
      this.link = undefined;
      this.events.ended(current);
      if (this.state === "closed") return;
      const lasted = this.env.clock.now() - current.began;
      if (lasted >= lastedMs) pauses.reset();
      current = await this.reconnect(why, lasted, pauses);
    }
  }

  /** Makes the next session; undefined after it has finished, because there will be none. */
  private async reconnect(why: AetherError, lasted: number, pauses: Backoff): Promise<Link | undefined> {
    const refused = new Refusals(refusedForMs);
    let heldSince: number | undefined;
    // A page that has left must not take the window from its successor, but the event of its return may still be queued.
    if (this.tab?.successor && this.tab.away) {
      await sleep(this.env.clock, returnEventMs, this.#stop.signal);
      if (this.#stop.signal.aborted) return undefined;
    }
    for (let e = why; ; ) {
      if (this.tab?.successor && !this.tab.away && e === why && (this.#forced?.details["code"] ?? "SUPERSEDED") === "SUPERSEDED") {
        this.#forced = undefined;
        e = usedMeanwhile();
      }
      const isLoss: boolean = this.noteLoss(e === why ? undefined : e);
      if (this.#forced) return this.finish(this.#forced);
      const reason = isLoss ? "connect" : this.again(e, refused);
      const duplicate = e.code === "CLIENT_DUPLICATE_IDENTITY";
      if (duplicate) heldSince ??= this.env.clock.now();
      const held = duplicate && this.env.clock.now() - (heldSince ?? 0) >= heldForMs;
      if (!reason || held) return this.finish(e.code === "ERR_PERMISSION_DENIED" ? (this.#lost?.error ?? e) : e);
      // A token that has expired is replaced at once: nothing is wrong.
      const renewed = e === why && reason === "refused" && lasted >= renewAfterMs;
      const comeBack = this.#comeBack - this.env.clock.now();
      this.#comeBack = 0;
      const pause = renewed ? 0 : refused.pause(e, pauses.next(Math.max(e.retryAfterMs, comeBack)));
      this.change({ state: "reconnecting", error: e, retryInMs: pause });
      this.#hurry = new AbortController();
      await sleep(this.env.clock, pause, this.#hurry.signal);
      if (this.state === "closed") return undefined;
      if (e.code !== "ERR_UNAUTHENTICATED") this.#place++;
      try {
        return await this.open(reason, this.#stop.signal);
      } catch (thrown) {
        e = thrown as AetherError;
      }
      if (this.#stop.signal.aborted) return undefined;
    }
  }

  /**
   * Reports whether a user may just have lost her workspace, so that a handshake without it is worth trying. A signal says so.
   * If she was offline, or her new token lacks the workspace, the gateway only denies the handshake that asks for it.
   */
  private noteLoss(handshake: AetherError | undefined): boolean {
    if (!("user" in this.s.identity) || this.#lost) return false;
    const error: AetherError | undefined = this.#forced ?? handshake;
    const isLoss: boolean = this.#forced ? error?.details["code"] === "MEMBERSHIP_REVOKED" : error?.code === "ERR_PERMISSION_DENIED" && this.workspace !== "";
    if (!error || !isLoss) return false;
    this.#lost = { workspace: this.location, error };
    this.#forced = undefined;
    return true;
  }

  /** Follows a handshake after a loss into the gateway's choice: the token's only workspace, or none. Returns the change, if there is one. */
  private relocate(workspace: string): WorkspaceChange | undefined {
    const [lost, before] = [this.#lost, this.location];
    if (!lost) return undefined;
    const isReadmitted: boolean = workspace === lost.workspace;
    if (workspace !== "" && !isReadmitted) this.events.relocating(lost.error);
    this.enter(workspace);
    if (workspace === before) return undefined;
    return isReadmitted ? { workspace } : { workspace, error: lost.error };
  }

  private enter(workspace: string): void {
    this.workspace = workspace;
    if (workspace !== "") this.#lost = undefined;
  }

  /** Why a token is asked for if it is worth trying again after e; else undefined. */
  private again(e: AetherError, refused: Refusals): TokenReason | undefined {
    if (e.code === "ERR_UNAUTHENTICATED" && this.credential.offered !== undefined) return "refused";
    if (e.code === "ERR_UNAUTHENTICATED" && this.credential.renewable) {
      return refused.add() ? "refused" : undefined;
    }
    return e.terminal ? undefined : "connect";
  }

  private async open(reason: TokenReason, signal: AbortSignal): Promise<Link> {
    const token: string = await unless(signal, this.credential.newest(reason));
    const former: string = this.credential.token;
    const isOffer: boolean = token === this.credential.offered;
    this.credential.use(token);
    try {
      const link: Link = await this.subscribe(signal);
      this.credential.withdraw(token);
      return link;
    } catch (thrown) {
      if (!isOffer) throw thrown;
      // A bad token of reauthenticate must not end a session whose former token is valid.
      this.credential.use(former);
      const e = thrown as AetherError;
      if (!e.terminal || signal.aborted) throw e;
      this.credential.withdraw(token);
      return this.open(reason, signal);
    }
  }

  private subscribe(signal: AbortSignal): Promise<Link> {
    const url = this.s.urls[this.#place % this.s.urls.length] as string;
    return Link.open(
      this.init(),
      {
        gateway: this.gateway(url),
        url,
        clock: this.env.clock,
        token: () => this.credential.token,
        attemptTimeoutMs: this.s.attemptTimeoutMs,
        required: this.#extensions,
        hadSession: this.#hadSession,
        // A page has six connections over HTTP/1.1: the stream and acknowledgements need theirs.
        sends: this.env.page && url.startsWith("http:") ? 4 : 32,
        events: {
          accepted: (link) => this.begin(link),
          frame: (link, frame) => this.events.frame(link, frame),
          switched: (workspace) => this.enter(workspace),
          refused: (link, token) => this.refused(link, token),
        },
      },
      signal,
    );
  }

  private begin(link: Link): void {
    const relocation: WorkspaceChange | undefined = this.relocate(link.ack.workspace);
    this.link = link;
    this.#hadSession = true;
    this.#sessionId = link.ack.sessionId;
    this.#assignedId = link.ack.assignedId;
    this.#resumeSecret = link.ack.resumeSecret;
    this.startWorkspace = link.ack.workspace;
    this.tab?.remember(this.#sessionId);
    const next = this.#next;
    this.#next = deferred();
    // A gateway that names no history continues the last one.
    const history: string = link.ack.historyId || this.#history;
    if (this.#history !== "" && history !== this.#history) this.events.historyChanged();
    this.#history = history;
    this.events.begun(link);
    this.change({ state: "connected", resumed: link.ack.resumed });
    if (relocation) this.events.relocated(relocation);
    next.resolve();
  }

  private init(): MessageInitShape<typeof InitConnectionSchema> {
    const id = this.s.identity;
    const recovery: Cursor | undefined = this.events.cursor();
    const drainTasks: { returnUnclaimed: boolean } | undefined = this.events.drainTasks();
    return {
      ...(recovery && { recovery }),
      ...(drainTasks && { drainTasks }),
      identity:
        "agent" in id
          ? { case: "agent", value: id.agent }
          : "worker" in id
            ? { case: "task", value: { workspace: id.worker.workspace, implementation: id.worker.implementation, uniqueSpecifier: id.worker.specifier ?? "" } }
            : "service" in id
              ? { case: "service", value: id.service }
              : { case: "user", value: { userId: id.user, windowId: this.tab?.windowId ?? this.s.windowId } },
      resumeSecret: this.#resumeSecret,
      resumeSessionId: this.tab?.successor || this.#sessionId,
      workspace: this.#lost ? "" : this.workspace,
      clientInstance: this.#instance,
      // None is marked as required, because the gateway's own refusal would name only the first that it lacks.
      extensions: [...this.#extensions, ...optionalExtensions].map((uri) => ({ uri })),
      maxTasks: this.s.maxTasks,
      runningTasks: true,
      liveness: this.s.proofOfLife ? Liveness.ENFORCED : Liveness.MONITORED,
      card: encodeCard(this.s.card),
      clientSdk: "aether-ts",
      clientVersion: this.s.name ? `${version} ${this.s.name}` : version,
      delivery: {
        ackMode: AckMode.CLIENT,
        maxUnacked: this.s.maxUnacked,
        filters: wireFilters(this.filters),
        echo: this.s.echo,
        batch: true,
        ...(this.s.pooled && { prefetch: this.events.prefetch(), durable: this.s.durable === true, notDurable: this.s.durable === false }),
      },
    };
  }

  /** A call was refused with this token. Resolves when it is worth trying again. */
  private async refused(link: Link, refused: string): Promise<void> {
    if (!link.alive || this.credential.token !== refused) return;
    if (!this.credential.renewable) {
      // The stream ends by itself; the call then with it.
      await sleep(this.env.clock, refusedPauseMs, this.#stop.signal);
      return;
    }
    try {
      const token = await this.credential.fetch("refused");
      if (this.credential.token !== refused) return; // another call was faster
      if (token === refused) throw sameToken();
      this.credential.use(token);
      // Not awaited: this frame comes behind the one that was refused.
      link.send(reauthentication(token)).then(
        (replies) => this.renewed(token, replies),
        (e: unknown) => this.renewFailed(e),
      );
    } catch (e) {
      this.renewFailed(e);
      await sleep(this.env.clock, refusedPauseMs, this.#stop.signal);
    }
  }

  /** Tries until the gateway has taken another token, or the session ends. */
  /** Renews the credential. A warning that arrives during a renewal starts another one after it. */
  private async renew(warned: Link): Promise<void> {
    this.#warned = warned;
    if (this.#renewing) return;
    this.#renewing = true;
    const pauses = new Backoff(this.env.clock, 500, 15_000);
    for (let link = this.takeWarning(); link?.alive; link = this.takeWarning()) {
      try {
        const token = await this.credential.fetch("expiring");
        if (token === this.credential.token) throw sameToken();
        this.renewed(token, await link.send(reauthentication(token)));
      } catch (e) {
        if (!link.alive) continue;
        this.#warned ??= link;
        this.renewFailed(e);
        await sleep(this.env.clock, pauses.next(), this.#stop.signal);
      }
    }
    this.#renewing = false;
  }

  private takeWarning(): Link | undefined {
    const link = this.#warned;
    this.#warned = undefined;
    return link;
  }

  private renewFailed(e: unknown): void {
    const error = e instanceof AetherError ? e : new AetherError("CLIENT_TOKEN_PROVIDER", messageOf(e), { cause: e });
    this.events.credential({ state: "failed", error });
  }

  private change(change: StateChange): void {
    this.state = change.state;
    this.events.state(change);
  }

  private finish(why: AetherError | undefined): undefined {
    if (this.state === "closed") return;
    this.end = why;
    this.state = "closed";
    this.#stop.abort();
    this.#hurry.abort();
    this.link?.close(why ?? closed());
    this.link = undefined;
    this.#listening.forEach((end) => end());
    this.credential.close();
    this.tab?.release();
    this.events.finished(why);
    this.events.state(why ? { state: "closed", error: why } : { state: "closed" });
    this.#next.resolve();
  }
}

/** Asks the gateway to go on with another token. */
export function reauthentication(token: string): Frame {
  return { case: "reauthenticate", value: { credentials: { authorization: `Bearer ${token}` } } };
}

/** What calls get that come too late. */
export function closed(): AetherError {
  return new AetherError("CLIENT_CLOSED", "the session is closed", { terminal: true });
}

function usedMeanwhile(): AetherError {
  return new AetherError("CLIENT_CONNECTION", "another page of this tab has used the window", { retryable: true });
}

function sameToken(): AetherError {
  return new AetherError("CLIENT_TOKEN_PROVIDER", "the token provider returned the token that is in use", { retryable: true });
}

function expiry(ms: bigint): { expiresAt?: Date } {
  return ms > 0n ? { expiresAt: new Date(Number(ms)) } : {};
}

/** The promise, or a failure when signal aborts: whoever is asked may never answer. */
function unless<T>(signal: AbortSignal, promise: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const stop = () => reject(new AetherError("CLIENT_CONNECTION", "aborted while the token was fetched", { retryable: true }));
    if (signal.aborted) stop();
    signal.addEventListener("abort", stop);
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", stop));
  });
}
