import type { User } from "@kodama/client";
import { useEffect } from "react";
import { useChat, useChatState } from "../context";
import { nameOf } from "./names";

/** Returns the names of these users, and fetches those that are unknown. */
export function useUsers(
  userIds: readonly string[],
): readonly Pick<User, "userId" | "displayName">[] {
  const chat = useChat();
  const profileSyncs = useChatState((state) => state.profileSyncs);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a sync can invalidate the profiles
  useEffect(() => {
    for (const userId of userIds) {
      chat.users.request(userId);
    }
  }, [chat, userIds, profileSyncs]);
  // One string, so that the selector's result is stable.
  const names = useChatState((state) =>
    userIds.map((userId) => nameOf(state, userId)).join("\n"),
  ).split("\n");
  return userIds.map((userId, i) => ({ userId, displayName: names[i] || "…" }));
}
