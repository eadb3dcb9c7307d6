import { fold, matchRanges } from "./fold";

/** Keywords that folding would turn into other common words, such as thé and lợn. */
const NEEDS_ACCENTS = /[ñăđĩũơưạ-ỹ]|^(?=.*[à-ž])\p{L}{1,3}$|^\p{L}{2}[\u0649\u064a]$/u;
/** Two characters of one word, in a script that separates words with spaces. */
const INSIDE_WORD =
  /^(?:(?![\p{sc=Han}\p{scx=Hira}\p{scx=Kana}\p{sc=Hang}\p{sc=Bopo}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}\p{DI}])[\p{L}\p{N}\p{M}]){2}$/u;
const ARABIC_STEM = /^(?:\u0627\u0644)?([\u0621-\u064a].{2,})/;
/** The Arabic article, with the conjunctions and prepositions that attach to it. */
const ARTICLES = ["", "\u0648", "\u0641"].flatMap((and) =>
  ["\u0627", "\u0628\u0627", "\u0643\u0627", "\u0644"].map((prefix) => `${and}${prefix}\u0644`),
);

/**
 * Returns the ranges of keywords in a text, ordered by their start. The server's `WordPatterns` has
 * the same rules, and `docs/wire/languages.json` holds both to the same results.
 */
export function keywordRanges(
  text: string,
  keywords: readonly string[],
): readonly (readonly [number, number])[] {
  const folded = fold(text);
  const splitsWord = (at: number) => at > 0 && INSIDE_WORD.test(text.slice(at - 1, at + 1));
  return patternsOf(keywords)
    .filter(({ form }) => folded.includes(form))
    .flatMap(({ form, exact }) =>
      matchRanges(text, form).filter(
        ([from, to]) =>
          !splitsWord(from) &&
          !splitsWord(to) &&
          (!exact || withAccents(text.slice(from, to)) === exact),
      ),
    )
    .sort(([a], [b]) => a - b);
}

interface Pattern {
  readonly form: string;
  readonly exact: string | undefined;
}

/** Every line of every message uses the same list. */
const cache = new WeakMap<readonly string[], readonly Pattern[]>();

function patternsOf(keywords: readonly string[]): readonly Pattern[] {
  const patterns =
    cache.get(keywords) ??
    keywords.flatMap((keyword) => {
      const typed = withAccents(keyword);
      const exact = NEEDS_ACCENTS.test(typed) ? typed : undefined;
      const folded = fold(keyword);
      const stem = ARABIC_STEM.exec(folded)?.[1];
      return [folded, ...(stem ? ARTICLES.map((article) => article + stem) : [])].map((form) => ({
        form,
        exact,
      }));
    });
  cache.set(keywords, patterns);
  return patterns;
}

function withAccents(text: string): string {
  return text
    .replace(/\p{DI}/gu, "")
    .normalize("NFKC")
    .toLowerCase();
}
