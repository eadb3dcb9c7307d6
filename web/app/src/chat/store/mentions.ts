import type { KodamaApi, Message, Room } from "@kodama/client";
import { withUpdatedMessage } from "./messageUpdates";
import type { Refresher } from "./refresher";
import { ServerList } from "./serverList";
import { fetchState } from "./stateBatch";

const PAGE_SIZE = 50;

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

  /** Applies a new, edited or deleted message. */
  changed(message: Message, hasNewText = false): void {
    // The server also lists the user's own messages that mention them by name.
    const isMention = (message: Message) =>
      mentionsUser(message, this.#selfId) ||
      !!message.mentions?.some(({ userId }) => userId === this.#selfId);
    const listed = this.list.items.find(({ messageId }) => messageId === message.messageId);
    // A keyword match is not visible in the message. A `state` frame announces its removal.
    const isKeywordMatch =
      !!listed &&
      !isMention(listed) &&
      !hasGroupMention(listed) &&
      message.messageType !== "deleted";
    const belongs = isKeywordMatch || isMention(message);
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
