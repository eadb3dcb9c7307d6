import type { KodamaApi, LocalChanges, Message, SavedMessage } from "@kodama/client";
import { withUpdatedMessage } from "./messageUpdates";
import type { Refresher } from "./refresher";
import { ServerList } from "./serverList";
import { fetchState } from "./stateBatch";

/** The page size. Further saved messages are loaded from the list page. */
const PAGE_SIZE = 200;

/** The user's saved messages, most recently saved first. */
export class SavedMessageStore {
  readonly #changes: Pick<LocalChanges, "save" | "unsave" | "pending">;
  readonly list: ServerList<SavedMessage>;

  constructor(
    api: Pick<KodamaApi, "savedMessages" | "myState">,
    changes: Pick<LocalChanges, "save" | "unsave" | "pending">,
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

  #put(message: Message, isSaved: boolean): void {
    this.list.change((messages) => {
      const others = messages.filter(({ messageId }) => messageId !== message.messageId);
      return isSaved ? [message, ...others] : others;
    });
  }
}
