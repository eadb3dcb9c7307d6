/** Letters that Unicode does not take apart, and what is typed for them. */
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
/** Marks that any letter may have, and points that are mostly left out; not those that make が of か. */
const ACCENTS = /(?![\u3099\u309a])(?=\p{Mn})[\p{sc=Zinh}\p{sc=Hebr}\p{sc=Arab}]/gu;
const INVISIBLE = /\p{DI}/gu;
const KATAKANA = /[\u30a1-\u30f6\u30fd\u30fe]/;
const TO_HIRAGANA = 0x60;

/**
 * A text as it is compared when somebody looks for something, by the rules of the server: width, case,
 * accents, hiragana or katakana and the number of blanks make no difference. `ﾀﾅｶ`, `タナカ` and
 * `たなか` are one.
 */
export function fold(text: string): string {
  const apart = text
    // Sound marks that stand alone would become a blank and a mark.
    .replaceAll("\u309b", "\u3099")
    .replaceAll("\u309c", "\u309a")
    .normalize("NFKD")
    .toUpperCase()
    .normalize("NFKD")
    .replace(ACCENTS, "")
    .replace(/[\s\p{Cc}]+/gu, " ")
    .replace(INVISIBLE, "");
  return Array.from(apart, foldOne).join("").trim().normalize("NFC");
}

function foldOne(char: string): string {
  if (KATAKANA.test(char)) {
    return String.fromCharCode(char.charCodeAt(0) - TO_HIRAGANA);
  }
  const small = char.toLowerCase();
  return TRANSLITERATIONS[small] ?? small;
}

/**
 * How well a text answers to what is looked for: 0 where it begins with that, 1 where one of its words
 * does, 2 where it is anywhere in it, and nothing where it is not.
 */
export function matchRank(text: string, requested: string): 0 | 1 | 2 | undefined {
  const folded = fold(text);
  const at = folded.indexOf(fold(requested));
  if (at <= 0) {
    return at === 0 ? 0 : undefined;
  }
  return /[\s\p{P}]/u.test(folded[at - 1] ?? "") ? 1 : 2;
}

const chars = new Intl.Segmenter(undefined, { granularity: "grapheme" });

/** Where something that is looked for stands in a text: from and to, in UTF-16 code units. */
export function matchRanges(
  text: string,
  requested: string,
): readonly (readonly [number, number])[] {
  const sought = fold(requested);
  let folded = "";
  /** For each unit of what is folded, the letter that it is of. */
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
