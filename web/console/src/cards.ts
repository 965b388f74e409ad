import type { Content, Decision, OpenQuestion } from "@aether-gateway/sdk";
import { codeOf, explain, mayRetry } from "./failure.ts";

/** Further requests wait until the user removes the closed ones. */
const maxCards: number = 500;

/** A request in the Inbox. */
export interface Card {
  key: string;
  question: OpenQuestion;
  /** It is undefined while the request is open. */
  decision?: Decision | undefined;
  sending: boolean;
  /** The gateway has rejected the user's reply. */
  rejected: boolean;
  /** Why the user's reply has failed, or "". */
  error: string;
}

/** A question that is shown again, as after a reassignment, has a new id but the same token. */
const keyOf = ({ callId, id, token }: OpenQuestion): string => `${callId} ${token ?? id}`;

/** The requests that the Inbox has shown. A new one comes last and a closed one stays, so that no button moves under a pointer. */
export class Cards {
  list: readonly Card[] = [];
  #checking: boolean = false;

  constructor(private readonly user: string, private readonly changed: () => void) {}

  get isFull(): boolean {
    return this.list.length >= maxCards;
  }

  /** Adds the new questions of a listing, oldest first, and finds out what has become of those that it lacks. */
  async sync(listed: readonly OpenQuestion[]): Promise<void> {
    for (const question of listed.toSorted((a, b) => a.askedAt.getTime() - b.askedAt.getTime())) {
      const key: string = keyOf(question);
      const card: Card | undefined = this.list.find((c) => c.key === key);
      // A listing can be older than a reply. A question without a reply can return, as when its call is retried.
      if (card && card.decision?.status !== "answered") Object.assign(card, { question, decision: undefined });
      if (!card && !this.isFull) this.list = [...this.list, { key, question, sending: false, rejected: false, error: "" }];
    }
    this.changed();
    if (this.#checking) return;
    this.#checking = true;
    for (const card of this.list.filter((c) => !c.decision && !listed.includes(c.question))) await this.#check(card);
    this.#checking = false;
  }

  /** Sends a reply, unless the card has one. `choice` is "" for a free text. */
  async reply(card: Card, choice: string, content: Content): Promise<void> {
    if (card.sending || card.decision) return;
    Object.assign(card, { sending: true, rejected: false, error: "" });
    this.changed();
    try {
      await card.question.reply(content);
      card.decision = { status: "answered", by: this.user, choice };
    } catch (e) {
      card.rejected = !mayRetry(e);
      card.error = `${card.rejected ? "Your reply had no effect." : "Your reply is not confirmed."} ${explain(codeOf(e))}`;
      if (card.rejected) await this.#check(card);
    }
    card.sending = false;
    this.changed();
  }

  removeClosed(): void {
    this.list = this.list.filter((c) => !c.decision);
    this.changed();
  }

  async #check(card: Card): Promise<void> {
    // After a failure, the next listing tries again.
    const decision: Decision | undefined = await card.question.decision().catch(() => undefined);
    if (decision?.status !== "open") card.decision ??= decision;
    this.changed();
  }
}
