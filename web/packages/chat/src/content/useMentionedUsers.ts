import type { Mention, User } from "@kodama/client";
import { useEffect } from "react";
import { useChat, useChatState } from "../chat/context";
import { loadParser, useParser } from "../markdown/parse";

/**
 * Loads the mentioned users, and returns all known users by ID if there are mentions. The server
 * returns only the users that the reader may see.
 *
 * @param text a text for which the server lists no mentions, so that only the usernames are known
 */
export function useMentionedUsers(
  mentions: readonly Mention[] | undefined,
  text = "",
): ReadonlyMap<string, User> | undefined {
  const { users, store } = useChat();
  const parser = useParser();
  const hasUsernames = /[@＠]/.test(text);
  useEffect(() => {
    for (const { userId } of mentions ?? []) {
      if (userId) {
        users.request(userId);
      }
    }
    if (hasUsernames) {
      void loadParser();
      for (const name of parser?.unknownUsernames(text, store.getState().users.values()) ?? []) {
        users.requestByName(name);
      }
    }
  }, [users, store, mentions, text, hasUsernames, parser]);
  return useChatState((state) => (mentions || hasUsernames ? state.users : undefined));
}
