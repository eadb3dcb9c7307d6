import type { KodamaApi, Message, Room } from "@kodama/client";
import { withUpdatedMessage } from "./messageUpdates";
import type { Refresher } from "./refresher";
import { ServerList } from "./serverList";
import { fetchState } from "./stateBatch";

const PAGE_SIZE = 50;

/** The server lists at most this many unread mentions of a room. */
export const MAX_UNREAD_MENTIONS = 100;

/** Whether another user's message mentions this user, directly or with `@all`. The server decides. */
export function mentionsUser(message: Message, userId: string): boolean {
  return (
    message.userId !== userId &&
    (message.mentions ?? []).some((mention) => (mention.userId ?? userId) === userId)
  );
}

/** Whether a message has an `@handle` or `@here`. Only the server knows whom those mention. */
export function hasGroupMention(message: Message): boolean {
  return !!message.groupMentions?.length;
}

/** Whether a message has `@all`, `@here` or an `@handle`. */
export function mentionsMany(message: Message): boolean {
  return hasGroupMention(message) || !!message.mentions?.some(({ userId }) => !userId);
}

/** Whether the room lists this message among the user's unread mentions. */
export function isUnreadMention(room: Room | undefined, seq: number): boolean {
  return (room?.mentions ?? []).some((mention) => mention.seq === seq);
}

/** The messages that mention this user, newest first. */
export class MentionStore {
  readonly #selfId: string;
  readonly list: ServerList<Message>;

  constructor(api: Pick<KodamaApi, "mentions" | "myState">, selfId: string, refresher: Refresher) {
    this.#selfId = selfId;
    this.list = new ServerList("mentions", refresher, async (cursor) => {
      const read = () => api.mentions({ limit: PAGE_SIZE, cursor });
      const { messages, nextCursor } = await (cursor ? read() : fetchState(api, "mentions", read));
      return { items: messages, nextCursor };
    });
  }

  find({ messageId }: Message): Message | undefined {
    return this.list.items.find((listed) => listed.messageId === messageId);
  }

  /** Whether a name or `@all` puts a message on the list. The user's own message can name them. */
  isNamed(message: Message): boolean {
    return (
      mentionsUser(message, this.#selfId) ||
      !!message.mentions?.some(({ userId }) => userId === this.#selfId)
    );
  }

  /** Applies a message that is known to belong on the list, or not to, without a request. */
  set(message: Message, isMention: boolean): void {
    const { list } = this.list.store.getState();
    const isSame = ({ messageId }: Message) => messageId === message.messageId;
    if (!isMention) {
      this.list.change((messages) => messages.filter((listed) => !isSame(listed)));
    } else if (!list) {
      this.list.loadSoon();
    } else {
      this.list.change((messages) => {
        const all = [message, ...messages].sort(newestFirst);
        const isOnLaterPage = list.cursor !== undefined && all.at(-1) === message && all.length > 1;
        return messages.some(isSame) || isOnLaterPage ? withUpdatedMessage(messages, message) : all;
      });
    }
  }

  /** Applies a change that leaves a message's mentions as they are. */
  update(message: Message): void {
    this.list.change((messages) => withUpdatedMessage(messages, message));
  }

  /** Applies any new, edited or deleted message, and reloads the list if it may have changed. */
  changed(message: Message, hasNewText = false): void {
    const listed = this.find(message);
    // A keyword match is not visible in the message. A `state` frame announces its removal.
    const isKeywordMatch =
      !!listed &&
      !this.isNamed(listed) &&
      !hasGroupMention(listed) &&
      message.messageType !== "deleted";
    const belongs = isKeywordMatch || this.isNamed(message);
    const isOutdated = hasGroupMention(message)
      ? hasNewText || message.editedAt
      : !!listed !== belongs || (listed && message.editedAt);
    if (isOutdated) {
      this.list.loadSoon();
    }
    const isRemoved = (item: Message) =>
      item.messageType === "deleted" ||
      (item.messageId === listed?.messageId && !belongs && !hasGroupMention(item));
    this.list.change((messages) =>
      withUpdatedMessage(messages, message).filter((item) => !isRemoved(item)),
    );
  }
}

/** The server's order: by time and ID, both descending. */
function newestFirst(a: Message, b: Message): number {
  return (
    Date.parse(b.timestamp) - Date.parse(a.timestamp) ||
    b.messageId.localeCompare(a.messageId, "en", { numeric: true })
  );
}
