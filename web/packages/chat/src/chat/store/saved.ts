import type { KodamaApi, LocalChanges, Message, SavedMessage } from "@kodama/client";
import { withUpdatedMessage } from "./messageUpdates";
import type { Refresher } from "./refresher";
import { ServerList } from "./serverList";
import { fetchState } from "./stateBatch";

/** The page size. Further saved messages are loaded from the list page. */
const PAGE_SIZE = 200;

/** The server cannot restore a due reminder or a position in the list, so a removal waits this long. */
const UNDO_MS = 10_000;

type SavedChanges = Pick<LocalChanges, "save" | "unsave" | "discard" | "pending">;

/** The user's saved messages, most recently saved first. */
export class SavedMessageStore {
  readonly #changes: SavedChanges;
  readonly list: ServerList<SavedMessage>;

  constructor(
    api: Pick<KodamaApi, "savedMessages" | "myState">,
    changes: SavedChanges,
    refresher: Refresher,
  ) {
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

  /** Removes a message from the list. Returns a function that puts it back, or returns false if it is too late. */
  remove(message: SavedMessage): () => boolean {
    const index = this.list.items.findIndex(({ messageId }) => messageId === message.messageId);
    this.#changes.unsave(message, UNDO_MS);
    this.#put(message, false);
    return () => {
      const isKept = this.cancelRemoval(message.messageId);
      if (isKept) {
        this.#put(message, true, index);
      }
      return isKept;
    };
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
      // Only the saved list carries the reminder.
      const { remindAt, remindedAt } =
        messages.find(({ messageId }) => messageId === message.messageId) ?? {};
      const next = { ...message, ...(remindAt && { remindAt }), ...(remindedAt && { remindedAt }) };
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
    return list;
  }

  #put(message: Message, isSaved: boolean, index = 0): void {
    this.list.change((messages) => {
      const others = messages.filter(({ messageId }) => messageId !== message.messageId);
      return isSaved ? others.toSpliced(index, 0, message) : others;
    });
  }
}
