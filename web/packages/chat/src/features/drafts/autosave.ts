import type { Message } from "@kodama/client";
import type { Chat } from "../../chat/chat";
import { DraftSync } from "./draftSync";
import type { Drafts } from "./drafts";
import { checkReplaced, discardSent } from "./replacedTexts";

/** The pause in typing after which a draft is saved. */
const PAUSE_MS = 3_000;
const SIGN_OUT_WAIT_MS = 10_000;

/** Decides when drafts are saved on the server. */
export class Autosave {
  readonly sync: DraftSync;
  readonly #chat: Chat;
  readonly #drafts: Drafts;
  readonly #refetch: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(chat: Chat, drafts: Drafts, refetch: () => void) {
    this.#chat = chat;
    this.#drafts = drafts;
    this.#refetch = refetch;
    this.sync = new DraftSync(drafts, chat.client.api.drafts, refetch);
  }

  /** Saves at once if the user has stopped writing, and otherwise after a pause. */
  onEdit(isFinal: boolean): void {
    clearTimeout(this.#timer);
    this.#timer = isFinal ? undefined : setTimeout(() => this.onEdit(true), PAUSE_MS);
    this.saveIfIdle().catch(this.#refetch); // Each fetch is followed by a save.
  }

  async saveIfIdle(): Promise<void> {
    if (this.#timer === undefined && this.#chat.client.connection.get().status === "online") {
      await this.sync.save().finally(() => checkReplaced(this.#drafts, this.#chat.client));
    }
  }

  /** Another device's message can arrive after the deletion of its draft. */
  onMessage(message: Message): void {
    if (message.userId === this.#chat.client.userId) {
      discardSent(this.#drafts, message, Date.parse(message.timestamp));
    }
  }

  /** Saves before sign-out, which a slow server must not block. */
  async finish(): Promise<void> {
    this.onEdit(true);
    await Promise.race([
      this.saveIfIdle().catch(() => undefined),
      new Promise((resolve) => setTimeout(resolve, SIGN_OUT_WAIT_MS)),
    ]);
  }
}
