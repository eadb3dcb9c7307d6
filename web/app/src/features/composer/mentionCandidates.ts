import type { User } from "@kodama/client";
import { fold, match } from "../../text/fold";
import { romaji } from "../../text/romaji";

/** Somebody who can be named, or everybody in the room. */
export type Mentioned = User | "all";

const MOST = 8;

/**
 * Who may be meant by what stands behind an `@`: any part of a name or user name, in any width, kana or
 * rōmaji; those come first whose names begin with it.
 */
export function mentionedBy(
  wanted: string,
  people: Iterable<User>,
  withAll: readonly string[] | null,
): readonly Mentioned[] {
  const found: { readonly who: Mentioned; readonly rank: number }[] = [];
  for (const user of people) {
    const rank = rankOf(user, wanted);
    if (rank !== undefined && !user.deactivated) {
      found.push({ who: user, rank });
    }
  }
  found.sort((a, b) => a.rank - b.rank);
  const shown = found.slice(0, MOST).map(({ who }) => who);
  return withAll?.some((name) => match(name, wanted) === 0) ? [...shown, "all"] : shown;
}

function rankOf(user: User, wanted: string): number | undefined {
  const { displayName, username, reading = "" } = user;
  const direct = [displayName, username, reading].map((name) => match(name, wanted));
  // What an input method has half of is a letter behind kana: たn.
  const sound = romaji(fold(wanted).replace(/(?<=[ぁ-ゖー])[a-z]+$/, ""));
  const heard = /^[a-z ]+$/.test(sound)
    ? [displayName, reading].map((name) => match(romaji(fold(name)), sound))
    : [];
  const ranks = [...direct, ...heard].filter((rank) => rank !== undefined);
  return ranks.length > 0 ? Math.min(...ranks) : undefined;
}
