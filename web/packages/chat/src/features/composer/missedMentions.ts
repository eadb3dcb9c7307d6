import type { KodamaApi, Message, User } from "@kodama/client";
import { tokenize } from "../../markdown/tokenize";

/** The maximum number of mentions looked up per message. */
const MAX_LOOKUPS = 20;
/** The maximum page size of the user search. */
const PAGE_SIZE = 100;

/** `@` and the characters that a username can have, unless it is part of an email address. */
const MENTION = /(?<![a-z0-9])@([\p{L}\p{N}\p{M}._-]{1,64})/gu;

/**
 * Returns the users that a message mentions but did not notify, because they are deactivated or not
 * in the room. Names are resolved with the user search, so only users that the sender may see are
 * found.
 */
export async function missedMentions(
  message: Message,
  findUsers: KodamaApi["findUsers"],
): Promise<readonly User[]> {
  // `@dev-team` must not be taken for the user `dev`.
  const characters = [...message.content];
  for (const { from, to } of message.groupMentions ?? []) {
    characters.fill(" ", from, to);
  }
  const text = normalize(proseOf(characters.join("")));
  const typed = new Set(Array.from(text.matchAll(MENTION), ([, name = ""]) => name));
  const users = await Promise.all(
    [...typed].slice(0, MAX_LOOKUPS).map((name) => resolve(name, findUsers)),
  );
  const notified = new Set(message.mentions?.map(({ userId }) => userId));
  const missed = users.flatMap((user) =>
    user && user.userId !== message.userId && (user.deactivated || !notified.has(user.userId))
      ? [user]
      : [],
  );
  return [...new Map(missed.map((user) => [user.userId, user])).values()];
}

/** Finds the user with the longest username that `typed` starts with, as the server does for members. */
async function resolve(
  typed: string,
  findUsers: KodamaApi["findUsers"],
): Promise<User | undefined> {
  const chars = [...typed];
  // A name does not end within an ASCII word or before a combining mark.
  const candidates = chars.flatMap((char, i) =>
    /^\w\w|\p{M}$/u.test(char + (chars[i + 1] ?? " ")) ? [] : [chars.slice(0, i + 1).join("")],
  );
  let best: User | undefined;
  for (const [i, candidate] of candidates.entries()) {
    const found = typed === "all" ? [] : await findUsers(candidate, { limit: PAGE_SIZE });
    for (const name of candidates.slice(i)) {
      best = found.find(({ username }) => normalize(username) === name) ?? best;
    }
    if (found.length < PAGE_SIZE) {
      break; // The page has every username that starts with this candidate.
    }
  }
  return best;
}

function normalize(text: string): string {
  return text.normalize("NFKC").toLowerCase();
}

/** Returns a message's text without its code and URLs. */
function proseOf(content: string): string {
  const spans = tokenize(content);
  return [0, ...spans.map(({ to }) => to)]
    .map((from, i) => content.slice(from, spans[i]?.from))
    .join(" ");
}
