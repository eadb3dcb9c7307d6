import type { KodamaApi, LocalChanges, Message, SavedMessage } from "@kodama/client";
import { withUpdatedMessage } from "./messageUpdates";
import type { Refresher } from "./refresher";
import { ServerList } from "./serverList";
import { fetchState } from "./stateBatch";

/** The page size. Further saved messages are loaded from the list page. */
const PAGE_SIZE = 200;

/** A removal waits this long, so that a quick Undo needs no request. */
const UNDO_MS = 10_000;

type SavedChanges = Pick<LocalChanges, "save" | "unsave" | "discard" | "flush" | "pending">;
type SavedApi = Pick<KodamaApi, "savedMessages" | "restoreSavedMessage" | "myState">;

/** The user's saved messages, most recently saved first. */
export class SavedMessageStore {
  readonly #api: SavedApi;
  readonly #changes: SavedChanges;
  /** The entries that Undo has put back, until the server has them. */
  readonly #restoring = new Map<string, SavedMessage>();
  readonly list: ServerList<SavedMessage>;

  constructor(api: SavedApi, changes: SavedChanges, refresher: Refresher) {
    this.#api = api;
    this.#changes = changes;
    this.list = new ServerList("saved", refresher, async (cursor) => {
      const read = () => api.savedMessages({ limit: PAGE_SIZE, cursor });
      const { messages, nextCursor } = await (cursor ? read() : fetchState(api, "saved", read));
      return { items: this.#withPending(messages, cursor === undefined), nextCursor };
    });
  }

  has(messageId: string): boolean {
    return this.list.items.some((message) => message.messageId === messageId);
  }

  /**
   * Saves a message or removes it from the list. The change applies locally at once and on the
   * server as soon as possible.
   */
  toggle(message: Message): void {
    const isSaved = this.has(message.messageId);
    this.#changes[isSaved ? "unsave" : "save"](message);
    this.#put(message, !isSaved);
  }

  /**
   * Removes a message from the list. Returns a function that puts it back at once, with its reminder and
   * position. If the server does not restore it, the message is removed again and the function rejects.
   */
  remove(message: SavedMessage): () => Promise<void> {
    const { messageId } = message;
    this.#restoring.delete(messageId);
    this.#changes.unsave(message, UNDO_MS);
    this.#put(message, false);
    return async () => {
      if (this.has(messageId)) {
        return; // The user has saved it again.
      }
      this.list.change((messages) => withRestored(messages, message));
      if (!this.cancelRemoval(messageId)) {
        await this.#restore(message);
      }
    };
  }

  async #restore(message: SavedMessage): Promise<void> {
    const { messageId } = message;
    this.#restoring.set(messageId, message);
    try {
      await this.#changes.flush(); // The removal may be in flight.
      // The user can remove it again at any time.
      if (this.#restoring.has(messageId)) {
        this.cancelRemoval(messageId); // A removal that has failed would be retried.
        await this.#api.restoreSavedMessage(message);
      }
      if (this.#restoring.has(messageId)) {
        this.list.change((messages) => withRestored(messages, message)); // A list in flight lacks it.
      }
    } catch (error) {
      this.#put(message, false);
      throw error;
    } finally {
      this.#restoring.delete(messageId);
      this.list.loadSoon();
    }
  }

  /** Discards the removal of a message. Returns false if there is none that is still unsent. */
  cancelRemoval(messageId: string): boolean {
    const removal = this.#changes.pending
      .get()
      .findLast(({ deed }) => deed.kind === "unsave" && deed.messageId === messageId);
    return !!removal && this.#changes.discard(removal.clientId);
  }

  /** Applies an edit or a deletion. */
  changed(message: Message): void {
    if (message.messageType === "deleted" && this.has(message.messageId)) {
      this.list.loadSoon(); // An item from the next page moves up.
    }
    this.list.change((messages) => {
      // Only the saved list carries the reminder and the position.
      const { remindAt, remindedAt, position } =
        messages.find(({ messageId }) => messageId === message.messageId) ?? {};
      const next = {
        ...message,
        ...(remindAt && { remindAt }),
        ...(remindedAt && { remindedAt }),
        ...(position && { position }),
      };
      return withUpdatedMessage(messages, next).filter(
        ({ messageType }) => messageType !== "deleted",
      );
    });
  }

  /** Applies the pending local changes to a server response. */
  #withPending(messages: readonly Message[], isBeginning: boolean): readonly Message[] {
    let list = messages;
    for (const { deed } of this.#changes.pending.get()) {
      if (deed.kind !== "save" && deed.kind !== "unsave") {
        continue;
      }
      const isIt = ({ messageId }: Message) => messageId === deed.messageId;
      const known = list.find(isIt) ?? this.list.items.find(isIt);
      list = list.filter((message) => !isIt(message));
      if (deed.kind === "save" && isBeginning && known) {
        list = [known, ...list];
      }
    }
    return isBeginning ? [...this.#restoring.values()].reduce(withRestored, list) : list;
  }

  #put(message: Message, isSaved: boolean): void {
    this.list.change((messages) => {
      const others = messages.filter(({ messageId }) => messageId !== message.messageId);
      return isSaved ? [message, ...others] : others;
    });
  }
}

/** Inserts an entry at its position. One that the server has not listed yet has none, and is on top. */
function withRestored(
  messages: readonly SavedMessage[],
  entry: SavedMessage,
): readonly SavedMessage[] {
  const positionOf = ({ position }: SavedMessage) => position ?? Number.POSITIVE_INFINITY;
  const others = messages.filter(({ messageId }) => messageId !== entry.messageId);
  return others.toSpliced(
    others.findLastIndex((other) => positionOf(other) > positionOf(entry)) + 1,
    0,
    entry,
  );
}
