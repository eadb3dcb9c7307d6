import type { Mention, User } from "@kodama/client";
import { tokenize } from "./tokenize";

const CANDIDATE = /[@＠](?<![\p{sc=Latn}\d]\p{M}*.)([\p{L}\p{N}\p{M}._-]{1,64})/gu;
/** The parts after which a name can end: not inside a Latin or Arabic word, and not before a mark. */
const NAME_PART = /(?:[\w\p{sc=Latn}\p{sc=Arab}]\p{M}*)+|.\p{M}*/gu;
/** The maximum number of users that one text makes the app search for. */
const MAX_UNKNOWN = 10;

type Named = Pick<User, "userId" | "username">;

interface Candidate {
  /** The position of the `@`, in code points. */
  readonly from: number;
  /** The possible names, shortest first. */
  readonly names: readonly string[];
}

/** The known users, or a function that returns the user ID for a username as it was typed. */
type Users = Iterable<Named> | ((username: string) => string | undefined);

/** Finds the mentions of these users by their usernames. As on the server, the longest name wins. */
export function findMentions(text: string, users: Users): readonly Mention[] {
  const candidates = candidatesIn(text);
  if (candidates.length === 0) {
    return [];
  }
  const idOf = typeof users === "function" ? users : lookupOf(users);
  return candidates.flatMap(({ from, names }) => {
    const name = names.findLast((next) => idOf(next));
    const userId = name && idOf(name);
    return name && userId ? [{ from, to: from + 1 + [...name].length, userId }] : [];
  });
}

function lookupOf(users: Iterable<Named>): (username: string) => string | undefined {
  const ids = new Map(Array.from(users, ({ username, userId }) => [keyOf(username), userId]));
  return (username) => ids.get(keyOf(username));
}

/** Returns search terms for the mentions that name none of these users. */
export function unknownUsernames(text: string, users: Users): readonly string[] {
  const known = new Set(findMentions(text, users).map(({ from }) => from));
  const terms = candidatesIn(text)
    .filter(({ from }) => !known.has(from))
    // Japanese follows a name without a space, so only the start of the name is certain.
    .flatMap(({ names }) => /^[\w.-]*[a-z0-9]|^..?/u.exec(keyOf(names.at(-1) ?? "")) ?? [])
    .filter((term) => term !== "all" && term !== "here");
  return [...new Set(terms)].slice(0, MAX_UNKNOWN);
}

function candidatesIn(text: string): readonly Candidate[] {
  const matches = [...text.matchAll(CANDIDATE)];
  const literal = matches.length > 0 ? tokenize(text) : [];
  let from = 0;
  let counted = 0;
  return matches
    .filter(({ index }) => !literal.some((span) => span.from <= index && index < span.to))
    .map(({ index, 1: typed = "" }) => {
      from += [...text.slice(counted, index)].length;
      counted = index;
      const parts = typed.matchAll(NAME_PART);
      return { from, names: Array.from(parts, (part) => typed.slice(0, part.index) + part[0]) };
    });
}

function keyOf(username: string): string {
  return username.normalize("NFKC").toLowerCase();
}
