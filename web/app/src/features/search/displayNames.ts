import { useMentionedUsers } from "@kodama/chat/content";
import { plainTextTest, useParser } from "@kodama/chat/markdown";
import type { SearchResult } from "@kodama/client";
import { useMemo } from "react";

type Found = Pick<SearchResult, "content" | "mentions" | "matches">;

/** Returns the content of a search result with mentions as the room shows them, and its matches. */
export function useDisplayNames(message: Found): Found {
  const users = useMentionedUsers(message.mentions);
  const reader = useParser();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the result depends on the parser
  return useMemo(
    () => withDisplayNames(message, (userId) => users?.get(userId)?.displayName),
    [message, users, reader],
  );
}

/** Replaces usernames with display names. A match in a username extends to the whole mention. */
export function withDisplayNames(
  { content, mentions = [], matches = [] }: Found,
  nameOf: (userId: string) => string | undefined,
): Found {
  const isPlain = plainTextTest(content);
  const characters = [...content];
  let moved = matches;
  for (const { from, to, userId } of mentions.toReversed()) {
    const name = userId && nameOf(userId);
    if (name && isPlain(characters.slice(0, from).join("").length)) {
      const shown = [...`@${name}`];
      const end = from + shown.length;
      characters.splice(from, to - from, ...shown);
      moved = moved.map(([first, last]) => [
        first < to ? Math.min(first, from) : first - to + end,
        last > from ? Math.max(last, to) - to + end : last,
      ]);
    }
  }
  return { content: characters.join(""), matches: moved };
}
