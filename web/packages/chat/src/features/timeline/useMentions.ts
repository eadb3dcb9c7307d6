import type { Mention, Message } from "@kodama/client";
import { useMemo } from "react";
import { useChat, useChatState } from "../../chat/context";
import { isUnreadMention, mentionsUser } from "../../chat/store/mentions";
import { useServerList } from "../../chat/store/serverList";
import { OTHER_USERS } from "../users/UserMention";

/**
 * Whether a message mentions the user. For `@handle`, `@here` and keywords, the server's lists
 * decide: the room's unread mentions, and the loaded list of mentions.
 */
export function useIsMention(message: Message | undefined): boolean {
  const isListed = useServerList(
    useChat().mentions.list,
    (listed) => !!message && listed.some(({ messageId }) => messageId === message.messageId),
  );
  return useChatState(
    ({ self, rooms }) =>
      !!message &&
      message.userId !== self.userId &&
      (isListed ||
        mentionsUser(message, self.userId) ||
        isUnreadMention(rooms.get(message.roomId), message.seq)),
  );
}

/** Returns the ranges of a message's user and group mentions, for rendering. */
export function useMentionRanges(
  message: Pick<Message, "mentions" | "groupMentions"> | undefined,
  isMention: boolean,
): readonly Mention[] | undefined {
  const { mentions, groupMentions } = message ?? {};
  return useMemo(
    () =>
      groupMentions
        ? [
            ...(mentions ?? []),
            ...groupMentions.map(({ from, to }) => ({
              from,
              to,
              ...(!isMention && { userId: OTHER_USERS }),
            })),
          ]
        : mentions,
    [mentions, groupMentions, isMention],
  );
}
