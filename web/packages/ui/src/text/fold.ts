/** ASCII equivalents of letters that Unicode does not decompose. */
const TRANSLITERATIONS: Readonly<Record<string, string>> = {
  æ: "ae",
  ø: "o",
  œ: "oe",
  đ: "d",
  ð: "d",
  ħ: "h",
  ł: "l",
  ŋ: "n",
  þ: "th",
  ŧ: "t",
};
/** Variants of the apostrophe, of Arabic letters and of kanji, and their common forms. */
const VARIANTS = [
  ..."’\u0671\u0649\u0629髙﨑濵濱邉邊澤齋齊桒栁德惠廣國眞瀨條學榮櫻龍嶋嶌槇曾藏緖淸臺𠮷",
];
const COMMON_FORMS =
  "'\u0627\u064a\u0647高崎浜浜辺辺沢斎斉桑柳徳恵広国真瀬条学栄桜竜島島槙曽蔵緒清台吉";
const ARABIC_DIGITS = /[\u0660-\u0669\u06f0-\u06f9]/g;
/**
 * Generic combining marks and optional Hebrew and Arabic vowel points. Excludes the kana voicing
 * marks, which turn か into が.
 */
const ACCENTS = /(?![\u3099\u309a])(?=\p{Mn})[\p{sc=Zinh}\p{sc=Hebr}\p{sc=Arab}]/gu;
/** Invisible characters, and the tatweel that stretches Arabic words. */
const FILLERS = /[\p{DI}\u0640]/gu;
const KATAKANA = /[\u30a1-\u30f6\u30fd\u30fe]/;
const TO_HIRAGANA = 0x60;

/**
 * Normalizes text for searching, with the same rules as the server. Ignores width, case, accents,
 * hiragana versus katakana, and repeated whitespace. `ﾀﾅｶ`, `タナカ` and `たなか` are equal.
 */
export function fold(text: string): string {
  const apart = text
    // Standalone voicing marks would decompose into a space and a mark.
    .replaceAll("\u309b", "\u3099")
    .replaceAll("\u309c", "\u309a")
    .normalize("NFKD")
    .toUpperCase()
    .normalize("NFKD")
    .replace(ACCENTS, "")
    .replace(/[\s\p{Cc}]+/gu, " ")
    .replace(ARABIC_DIGITS, (digit) => `${digit.charCodeAt(0) % 16}`)
    .replace(FILLERS, "");
  return Array.from(apart, foldOne).join("").trim().normalize("NFC");
}

function foldOne(char: string): string {
  if (KATAKANA.test(char)) {
    return String.fromCharCode(char.charCodeAt(0) - TO_HIRAGANA);
  }
  const small = char.toLowerCase();
  return TRANSLITERATIONS[small] ?? COMMON_FORMS[VARIANTS.indexOf(small)] ?? small;
}

/**
 * Ranks a match: 0 at the start of the text, 1 at the start of a word, 2 elsewhere, and undefined
 * for no match.
 */
export function matchRank(text: string, requested: string): 0 | 1 | 2 | undefined {
  const sought = toJamo(fold(requested));
  // Müller is also spelled Mueller.
  const expanded = text.normalize("NFD").replace(/([aou])\u0308/gi, "$1e");
  const rank = (name: string) => rankOf(toJamo(fold(name)), sought);
  return rank(text) ?? (expanded === text ? undefined : rank(expanded));
}

/** Splits Korean syllables into letters, so that a syllable matches while it is being typed. */
function toJamo(text: string): string {
  return text.replace(/[가-힣]+/g, (syllables) => syllables.normalize("NFD"));
}

function rankOf(folded: string, sought: string): 0 | 1 | 2 | undefined {
  const at = folded.indexOf(sought);
  if (at <= 0) {
    return at === 0 ? 0 : undefined;
  }
  return /[\s\p{P}]/u.test(folded[at - 1] ?? "") ? 1 : 2;
}

const chars = new Intl.Segmenter(undefined, { granularity: "grapheme" });

/** Returns the ranges at which a query matches a text, in UTF-16 code units. */
export function matchRanges(
  text: string,
  requested: string,
): readonly (readonly [number, number])[] {
  const sought = fold(requested);
  let folded = "";
  /** Maps each code unit of the normalized text to the range of its original grapheme. */
  const from: number[] = [];
  const to: number[] = [];
  for (const { index, segment } of chars.segment(text)) {
    const char = fold(segment) || (/^\s/u.test(segment) ? " " : "");
    folded += char;
    for (let i = 0; i < char.length; i++) {
      from.push(index);
      to.push(index + segment.length);
    }
  }
  const ranges: [number, number][] = [];
  for (
    let at = sought === "" ? -1 : folded.indexOf(sought);
    at >= 0;
    at = folded.indexOf(sought, at + sought.length)
  ) {
    ranges.push([from[at] ?? 0, to[at + sought.length - 1] ?? text.length]);
  }
  return ranges;
}
