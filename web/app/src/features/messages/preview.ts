import type { Mention, Message, User } from "@kodama/client";
import { useEffect } from "react";
import { useChat, useChatState, useIsBlocked } from "../../chat/context";
import { type Translate, useT } from "../../i18n/i18n";
import { usePlainText } from "../../markdown/parse";

/** In UTF-16 code units. No preview shows more. */
const MAX_LENGTH = 400;

/** Returns the start of a message on one line, with mentions as the room shows them. */
export function usePreview(
  message:
    | Pick<Message, "call" | "content" | "mentions" | "streaming" | "userId">
    | null
    | undefined,
): string {
  const mentions = message?.mentions;
  const t = useT();
  const selfId = useChatState(({ self }) => self.userId);
  const isBlocked = useIsBlocked(message?.userId);
  const text = usePlainText(
    message?.streaming ? t("message.writing") : (message?.content.slice(0, MAX_LENGTH) ?? ""),
    mentions,
    useMentionedUsers(mentions),
  );
  return isBlocked ? t("message.blocked") : (message && callLabel(message, selfId, t)) || text;
}

/** Returns the translated text of a call message, or undefined for any other message. */
export function callLabel(
  { call, userId }: Pick<Message, "call" | "userId">,
  selfId: string,
  t: Translate,
): string | undefined {
  const missed = userId === selfId ? "call.unanswered" : "call.missed";
  return call && t(call.missed ? missed : "call.ended");
}

/** Loads the mentioned users, and returns all known users by ID if there are mentions. */
export function useMentionedUsers(
  mentions: readonly Mention[] | undefined,
): ReadonlyMap<string, User> | undefined {
  const chat = useChat();
  useEffect(() => {
    for (const { userId } of mentions ?? []) {
      if (userId) {
        chat.users.request(userId);
      }
    }
  }, [chat, mentions]);
  return useChatState((state) => mentions && state.users);
}
