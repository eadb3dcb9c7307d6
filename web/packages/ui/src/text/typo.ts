import { fold } from "./fold";

/** The scripts in which a word can start anywhere. */
export const UNSPACED = /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Thai}]/u;

/** Shorter queries are within one edit of too many words. */
const MIN_LENGTH = 4;
/** A shorter query must match a whole word, including its first letter. */
const MIN_PREFIX_LENGTH = 6;
const LETTER = /[\p{L}\p{N}]/u;

/**
 * Whether a query matches from the start of a word with at most one wrong, missing or extra
 * character, or two swapped ones.
 */
export function matchesWithTypo(text: string, query: string): boolean {
  const [folded, sought] = [fold(text), fold(query)];
  const isUnspaced = UNSPACED.test(sought);
  const isLenient = isUnspaced || sought.length >= MIN_PREFIX_LENGTH;
  for (let start = 0; sought.length >= MIN_LENGTH && start < folded.length; start++) {
    const rest = folded.slice(start);
    const startsWord = isUnspaced || !LETTER.test(folded.charAt(start - 1));
    const fits = (word: string) =>
      rest.startsWith(word) &&
      (isLenient || (word[0] === sought[0] && !LETTER.test(rest.charAt(word.length))));
    if (startsWord && corrections(sought, rest).some(fits)) {
      return true;
    }
  }
  return false;
}

/** Returns the edits of a query that remove its first difference from a text. */
function corrections(query: string, text: string): readonly string[] {
  let at = 0;
  while (at < query.length && query[at] === text[at]) {
    at++;
  }
  const [same, rest, expected] = [query.slice(0, at), query.slice(at), text.charAt(at)];
  return [
    same + expected + rest.slice(1),
    same + expected + rest,
    same + rest.slice(1),
    same + rest.charAt(1) + rest.charAt(0) + rest.slice(2),
  ];
}
