import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import type { ChatState } from "ai";
import { AbstractChat, isToolUIPart, lastAssistantMessageIsCompleteWithApprovalResponses, validateUIMessages } from "ai";
import type { AetherChatTransport, CallMessage } from "../src/ai/index.js";
import { Condition } from "./server.js";

/** The AI SDK's chat class, with its state in memory as a UI framework keeps it. */
export class Chat extends AbstractChat<CallMessage> {
  readonly #changed: Condition;

  constructor(
    readonly aether: AetherChatTransport,
    messages: CallMessage[],
  ) {
    const changed = new Condition();
    const set = (all: CallMessage[]): void => {
      state.messages = structuredClone(all);
      changed.poke();
    };
    const state: ChatState<CallMessage> = {
      status: "ready",
      error: undefined,
      messages,
      pushMessage: (m) => set([...state.messages, m]),
      popMessage: () => set(state.messages.slice(0, -1)),
      replaceMessage: (i, m) => set(state.messages.with(i, m)),
      snapshot: structuredClone,
    };
    super({ id: "chat", transport: aether, state, sendAutomaticallyWhen: lastAssistantMessageIsCompleteWithApprovalResponses });
    this.#changed = changed;
  }

  /** A line for each message: its texts, and the status of an answer. */
  get lines(): string[] {
    return this.messages.map((m) => m.parts.flatMap((p) => (p.type === "text" ? p.text : [])).join("|") + (m.metadata ? ` (${m.metadata.status})` : ""));
  }

  /** The type and the state of each part of the last message. */
  get outline(): string[] {
    return this.lastMessage?.parts.map((p) => (isToolUIPart(p) ? `${p.type} ${p.state}` : p.type)) ?? [];
  }

  /** Responds to the open approval, and waits for the next question or the end. */
  async respond(approved: boolean): Promise<void> {
    const id = this.lastMessage?.parts.filter(isToolUIPart).find((p) => p.state === "approval-requested")?.approval?.id ?? assert.fail("no approval");
    await this.addToolApprovalResponse({ id, approved });
    await this.#changed.until(() => this.lastMessage?.metadata?.status === "completed" || this.lastMessage?.metadata?.questionId !== Number(id.split(":").at(-1)));
    while (this.status === "streaming") await new Promise(setImmediate);
  }

  /** Waits until the chat ends with a line, and until the gateway has stored its live text. */
  async shows(line: string): Promise<void> {
    await this.#changed.until(() => this.lines.at(-1) === line);
    while (new Chat(this.aether, await this.aether.history("chat")).lines.at(-1) !== line) await setTimeout(50);
  }
}

/** A stream cannot remove metadata, so a call that was queued for long keeps an empty reason. */
const withoutPastReason = (key: string, value: unknown): unknown => (key === "queueReason" && value === "" ? undefined : value);

/** Checks that a reloaded page has the messages of a chat, before and after it resumes. Only the ids of user messages differ. */
export async function assertReloads(chat: Chat, reloaded: Chat): Promise<void> {
  const plain = (c: Chat): unknown => JSON.parse(JSON.stringify(c.messages.map((m) => (m.role === "user" ? m.parts : m)), withoutPastReason));
  assert.deepEqual(plain(reloaded), plain(chat));
  await validateUIMessages({ messages: reloaded.messages });
  await reloaded.resumeStream();
  assert.deepEqual([reloaded.error, plain(reloaded)], [undefined, plain(chat)]);
}
