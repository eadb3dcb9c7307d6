import type { Message, Translation } from "@kodama/client";
import { useLanguage } from "@kodama/ui/i18n";
import { createStore } from "zustand";
import type { Chat } from "../../chat/chat";
import { perChat } from "../../chat/perChat";
import { refreshModel } from "../model/refreshModel";
import { isSameText, resultOf, translationsOf } from "./translations";
import { watchResults } from "./watchResults";

/** The server's limit for one request. */
const MAX_BATCH = 50;
const MAX_RESULTS = 1_000;
/** Collects the messages of one screen, and skips those that only scroll past. */
export const BATCH_DELAY_MS = 200;
/** The server normally waits before it answers `pending`, but may also answer at once. */
export const PENDING_DELAY_MS = 1_000;

/**
 * Requests the translations of the messages on screen. Each room has at most one request in flight,
 * so a slow model occupies few of the browser's connections. An error that is not about one message
 * stops the room's requests until it is cleared.
 */
class TranslationQueue {
  /** The rooms with a request in flight. */
  readonly busy = createStore<ReadonlySet<string>>(() => new Set());
  readonly #chat: Chat;
  /** A message can be on screen twice, in its room and in its thread. */
  readonly #onScreen = new Set<{ readonly message: Message }>();
  /** The rooms with a request that is scheduled or in flight. */
  readonly #active = new Set<string>();

  constructor(chat: Chat) {
    this.#chat = chat;
    watchResults(chat);
    translationsOf(chat).subscribe(({ failures }, before) => {
      for (const roomId of failures === before.failures ? [] : before.failures.keys()) {
        this.#schedule(roomId, BATCH_DELAY_MS);
      }
    });
  }

  /** Requests a message until it has a result, or until the returned function is called. */
  add(message: Message): () => void {
    const entry = { message };
    this.#onScreen.add(entry);
    this.#schedule(message.roomId, BATCH_DELAY_MS);
    return () => void this.#onScreen.delete(entry);
  }

  #schedule(roomId: string, delayMs: number): void {
    if (!this.#active.has(roomId) && this.#waitingIn(roomId).length > 0) {
      this.#active.add(roomId);
      setTimeout(async () => {
        const batch = this.#waitingIn(roomId).slice(0, MAX_BATCH);
        const isPending = batch.length > 0 && (await this.#request(roomId, batch));
        this.#active.delete(roomId);
        this.#schedule(roomId, isPending ? PENDING_DELAY_MS : BATCH_DELAY_MS);
      }, delayMs);
    }
  }

  #waitingIn(roomId: string): readonly Message[] {
    const state = translationsOf(this.#chat).getState();
    const { language } = useLanguage.getState();
    if (state.failures.has(roomId) && !isAboutOneMessage(state.failures.get(roomId))) {
      return [];
    }
    const messages = [...this.#onScreen]
      .map(({ message }) => message)
      .filter((message) => message.roomId === roomId && !resultOf(state, message, language));
    return [...new Map(messages.map((message) => [message.seq, message])).values()];
  }

  /** Returns whether any message is still pending. Never rejects. */
  async #request(roomId: string, batch: readonly Message[]): Promise<boolean> {
    const store = translationsOf(this.#chat);
    const { language } = useLanguage.getState();
    const fail = (error: unknown) =>
      store.setState(({ failures }) => ({ failures: new Map(failures).set(roomId, error) }));
    this.#setBusy(roomId, true);
    void refreshModel(this.#chat, roomId); // A room can stay open while its host or its switch changes.
    try {
      const { translations } = await this.#chat.client.api.translateMessages(roomId, {
        language,
        seqs: batch.map(({ seq }) => seq),
      });
      const results = new Map(store.getState().results);
      // A message that has left the screen may have been edited or deleted meanwhile.
      for (const { messageId, seq, content, editedAt } of batch.filter(this.#isOnScreen)) {
        // The server omits a message that is gone.
        const translation: Translation = translations.find((each) => each.seq === seq) ?? {
          seq,
          status: "failed",
        };
        if (translation.status !== "pending") {
          const original = { content, ...(editedAt && { editedAt }) };
          results.delete(messageId);
          results.set(messageId, { ...translation, roomId, original, language });
        }
      }
      store.setState({ results: new Map([...results].slice(-MAX_RESULTS)) });
      const errors = translations.flatMap(({ error }) => error ?? []);
      if (errors.length > 0) {
        fail(errors.find((error) => !isAboutOneMessage(error)) ?? errors[0]);
      }
      return translations.some(({ status }) => status === "pending");
    } catch (error) {
      fail(error);
      return false;
    } finally {
      this.#setBusy(roomId, false);
    }
  }

  readonly #isOnScreen = (requested: Message): boolean =>
    [...this.#onScreen].some(
      ({ message }) => message.messageId === requested.messageId && isSameText(requested, message),
    );

  #setBusy(roomId: string, isBusy: boolean): void {
    const rooms = new Set(this.busy.getState());
    rooms[isBusy ? "add" : "delete"](roomId);
    this.busy.setState(rooms, true);
  }
}

/** A model that cannot translate one message can still translate the others. A rejected request is an `Error`. */
export function isAboutOneMessage(error: unknown): boolean {
  return (
    !(error instanceof Error) && (error as Translation["error"])?.reason === "model_bad_answer"
  );
}

export const queueOf = perChat((chat) => new TranslationQueue(chat));
