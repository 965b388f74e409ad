import type { Cursor } from "../connection/cursor.js";
import { decodeCursor, emptyCursor, encodeCursor } from "../connection/cursor.js";
import type { DownstreamMessage } from "../gen/aether/v1/gateway_pb.js";
import { HistoryGap_Reason } from "../gen/aether/v1/messaging_pb.js";
import type { Link } from "../link.js";
import type { Message } from "../message.js";
import type { Gap } from "../notices.js";
import type { Settings } from "../options.js";
import type { Tab } from "../tab.js";

function isShared(topic: string): boolean {
  return /^(uw|gu|ga)::/.test(topic);
}

/**
 * Keeps the cursors of the option `recover`. The inbox survives a reconnect, so the next handshake continues after all
 * that has arrived. It does not survive a reload, so the tab stores the cursor before the oldest queued broadcast.
 */
export class Recovery {
  #arrived: Cursor;
  #stored: Cursor;
  /** The broadcasts in the inbox, oldest first, each with the cursor before it. */
  readonly #queued = new Map<Message, Cursor>();
  #hadSession: boolean;

  constructor(
    private readonly identity: Settings["identity"],
    private readonly tab: Tab | undefined,
  ) {
    this.#arrived = decodeCursor(tab?.cursor ?? "");
    this.#stored = this.#arrived;
    this.#hadSession = Boolean(tab?.lastSession);
  }

  /** The cursor for the next handshake, if there is a ticket. */
  get cursor(): Cursor | undefined {
    return this.#arrived.ticket.length > 0 ? this.#arrived : undefined;
  }

  /** Takes a new session's ticket. Returns the gaps that its gateway cannot report, because the handshake had no cursor. */
  begin(link: Link, workspace: string): Gap[] {
    const recovers: boolean = this.cursor !== undefined;
    const topics: string[] = this.addresses(workspace);
    const lost: string[] = this.#hadSession && !recovers ? topics : [];
    this.#hadSession = true;
    this.advance({ ticket: link.ack.recoveryTicket, positions: this.positionsOf((topic) => recovers && topics.includes(topic)) });
    return lost.map((topic) => ({ topic, reason: "reconnected", dropped: 0, firstMissing: undefined, firstAvailable: undefined }));
  }

  /** Moves past a frame of the stream, which the inbox has already seen. */
  passed({ payload }: DownstreamMessage): void {
    const { ticket, positions } = this.#arrived;
    if (payload.case === "msg" && isShared(payload.value.topic)) {
      const { topic, position } = payload.value;
      if (position !== undefined) this.advance({ ticket, positions: { ...positions, [topic]: position } });
    } else if (payload.case === "heartbeat" && payload.value.recoveryTicket.length > 0) {
      this.advance({ ticket: payload.value.recoveryTicket, positions });
    } else if (payload.case === "workspaceSwitched") {
      this.advance({ ...emptyCursor, ticket: payload.value.recoveryTicket });
    } else if (payload.case === "gap" && [HistoryGap_Reason.RECONNECTED, HistoryGap_Reason.RECREATED].includes(payload.value.reason)) {
      this.advance({ ticket, positions: this.positionsOf((topic) => topic !== payload.value.topic) });
    }
  }

  /** Notes that a message waits for the handlers. */
  queued(message: Message): void {
    if (isShared(message.topic)) this.#queued.set(message, this.#arrived);
  }

  /** Notes that the program has received a message, or a gap notice in its place. */
  dequeued(message: Message): void {
    const wasQueued: boolean = this.#queued.delete(message);
    if (wasQueued) this.store();
  }

  private addresses(workspace: string): string[] {
    if ("agent" in this.identity) return [`ga::${this.identity.agent.workspace}`];
    return "user" in this.identity && workspace ? [`gu::${workspace}`, `uw::${this.identity.user}::${workspace}`] : [];
  }

  private positionsOf(keep: (topic: string) => boolean): Cursor["positions"] {
    return Object.fromEntries(Object.entries(this.#arrived.positions).filter(([topic]) => keep(topic)));
  }

  private advance(cursor: Cursor): void {
    this.#arrived = cursor;
    this.store();
  }

  private store(): void {
    const [received = this.#arrived] = this.#queued.values();
    if (received === this.#stored) return;
    this.#stored = received;
    this.tab?.keepCursor(encodeCursor(received));
  }
}
