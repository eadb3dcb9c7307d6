import type { User } from "@kodama/client";
import { fold, hasUsername, matchRank, toRomaji } from "@kodama/ui/text";

/** A mention target: a user, or all members of the room. */
export type MentionCandidate = User | "all";

const MAX_CANDIDATES = 8;

/**
 * Returns the suggestions for the text after `@`. Matches any part of a display name or username,
 * in any width, kana or romaji. Prefix matches come first.
 */
export function findMentionCandidates(
  query: string,
  users: Iterable<User>,
  withAll: readonly string[] | null,
): readonly MentionCandidate[] {
  const found: { readonly who: MentionCandidate; readonly rank: number }[] = [];
  for (const user of users) {
    const rank = rankOf(user, query);
    if (rank !== undefined && !user.deactivated) {
      found.push({ who: user, rank });
    }
  }
  found.sort((a, b) => a.rank - b.rank);
  const shown = found.slice(0, MAX_CANDIDATES).map(({ who }) => who);
  return withAll?.some((name) => matchRank(name, query) === 0) ? [...shown, "all"] : shown;
}

/** Returns `@here` and the groups that match the text after `@`. A member named `here` takes precedence. */
export function findGroupCandidates(
  query: string,
  groups: readonly { readonly handle: string; readonly name: string }[],
  members: Iterable<User>,
): readonly { readonly handle: string; readonly name?: string }[] {
  const found = groups.filter(({ handle, name }) =>
    [handle, name].some((text) => matchRank(text, query) !== undefined),
  );
  const offersHere =
    matchRank("here", query) === 0 &&
    ![...members].some(({ username }) => fold(username) === "here");
  return offersHere ? [{ handle: "here" }, ...found] : found;
}

function rankOf(user: User, query: string): number | undefined {
  const { displayName, reading = "" } = user;
  const username = hasUsername(user) ? user.username : "";
  const direct = [displayName, username, reading].map((name) => matchRank(name, query));
  // Drops the incomplete syllable that an IME leaves after kana, as in たn.
  const sound = toRomaji(fold(query).replace(/(?<=[ぁ-ゖー])[a-z]+$/, ""));
  const received = /^[a-z ]+$/.test(sound)
    ? [displayName, reading].map((name) => matchRank(toRomaji(fold(name)), sound))
    : [];
  const ranks = [...direct, ...received].filter((rank) => rank !== undefined);
  return ranks.length > 0 ? Math.min(...ranks) : undefined;
}
