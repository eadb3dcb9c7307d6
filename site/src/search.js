// The MiniSearch options. The build, the browser and the tests must use the same ones.
import { stemmer } from "stemmer";

const STOP_WORDS = new Set(
  `a about an and any are as at be but by can could did do does for from has have how i if in is it
  its many me much must my need of on or our should so that the there this to want was we what when
  where which who why will with would you your
  が から する で です と に の は へ ます も を`.split(/\s+/),
);

const JAPANESE = /([\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}]+)/u;

/** Firefox has no segmenter before version 125. */
const segmenter = Intl.Segmenter && new Intl.Segmenter("ja", { granularity: "word" });

/** Splits at punctuation, and Japanese text, which has no spaces, also at dictionary words. */
function tokenize(text) {
  return text
    .normalize("NFKC")
    .replace(/&#?\w+;/g, " ")
    .replace(/['’]s\b/g, "")
    .split(/[^\p{L}\p{N}]+/u)
    .flatMap((run) => run.split(JAPANESE))
    .flatMap((run) =>
      segmenter && JAPANESE.test(run) ? [...segmenter.segment(run)].map((s) => s.segment) : run,
    )
    .filter(Boolean);
}

function processTerm(term) {
  const word = term.toLowerCase();
  return STOP_WORDS.has(word) ? null : stemmer(word);
}

/** Most readers look for a task, so the English guides rank above other pages. */
const GUIDES = /(?<!\/ja)\/(admin|install|user)\/[^/]*$/;

export const miniSearch = {
  options: { fields: ["title", "titles", "summary", "text"], tokenize, processTerm },
  searchOptions: {
    boost: { title: 4, summary: 4, text: 2, titles: 1 },
    boostDocument: (url) => (GUIDES.test(url) ? 2 : 1),
    // Only the last word can be incomplete. A short word with one letter changed is another word.
    prefix: (_term, index, terms) => index === terms.length - 1,
    fuzzy: (term) => term.length > 5 && 0.2,
  },
};
