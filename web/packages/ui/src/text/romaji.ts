/** Kana and their spellings on a Japanese romaji keyboard. */
const SYLLABLES =
  "あa いi うu えe おo かka きki くku けke こko さsa しsi すsu せse そso たta ちti つtu てte とto なna にni ぬnu ねne のno " +
  "はha ひhi ふhu へhe ほho まma みmi むmu めme もmo やya ゆyu よyo らra りri るru れre ろro わwa をo んn " +
  "がga ぎgi ぐgu げge ごgo ざza じzi ずzu ぜze ぞzo だda ぢzi づzu でde どdo ばba びbi ぶbu べbe ぼbo " +
  "ぱpa ぴpi ぷpu ぺpe ぽpo ゔvu ゃゃya ゅゅyu ょょyo ぁぁa ぃぃi ぅぅu ぇぇe ぉぉo";
const BY_KANA = new Map(SYLLABLES.split(" ").map((pair) => [pair.slice(0, 1), pair.slice(1)]));

/** Alternative spellings, such as Hepburn's `shi` and `ji`, and long vowels. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/sh(?=[aueo])/g, "sy"],
  [/ch(?=[aueo])/g, "ty"],
  [/j(?=[aueo])/g, "zy"],
  [/shi/g, "si"],
  [/t?chi/g, "ti"],
  [/tsu/g, "tu"],
  [/fu/g, "hu"],
  [/ji/g, "zi"],
  [/m(?=[bp])/g, "n"],
  [/oh(?![aiueo])/g, "o"],
  [/['-]|(?<=o)[uo]|(?<=u)u/g, ""],
];

/**
 * Converts kana or romaji to one canonical Latin spelling for comparison: `いちろう`, `ichiro` and
 * `itirou` are equal. Other characters are unchanged. Expects text that is already normalized for
 * searching.
 */
export function toRomaji(folded: string): string {
  const latin = [...folded]
    .map((char) => BY_KANA.get(char) ?? char)
    .join("")
    .replace(/hu[ぁ-ぉ](?=[aieo])/g, "f")
    .replace(/iぇ/g, "y")
    .replace(/[iu]?[ぁ-ょ](?=[a-z])/g, (small) => (small.endsWith("っ") ? small : ""))
    .replace(/っ(?=([a-z]))/g, "$1")
    .replace(/[っー]/g, "");
  return SPELLINGS.reduce((text, [from, to]) => text.replace(from, to), latin);
}
