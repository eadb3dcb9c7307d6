import { fold, isUsername, toRomaji } from "@kodama/ui/text";

/** The Hepburn spellings that differ from those of `toRomaji`. */
const HEPBURN: Readonly<Record<string, string>> = {
  si: "shi",
  sy: "sh",
  ti: "chi",
  ty: "ch",
  tu: "tsu",
  zi: "ji",
  zy: "j",
  hu: "fu",
};

const MAX_LENGTH = 64;

/** Whether a text has only kana, which is what a Japanese input method shows before conversion. */
export function isKana(text: string): boolean {
  return /^[ぁ-ゖァ-ヶー]+$/.test(text);
}

/**
 * Derives a username such as `jose.garcia` or `yamada.taro` from a name. `readings` has the kana
 * that were typed for its kanji. Other scripts are kept, because usernames may use them.
 */
export function suggestUsername(name: string, readings: ReadonlyMap<string, string>): string {
  const spoken = [...readings]
    .sort(([a], [b]) => b.length - a.length)
    .reduce((text, [written, kana]) => text.replaceAll(written, ` ${kana} `), name);
  // A name is either read completely or kept as it is written.
  const hasKanji = /\p{sc=Han}/u.test(spoken);
  const words =
    (hasKanji ? name : spoken)
      .normalize("NFKC")
      .replace(/['’]/g, "")
      .toLowerCase()
      .match(/[\p{L}\p{N}][\p{L}\p{N}\p{Mn}\p{Mc}-]*/gu) ?? [];
  const username = [...(hasKanji ? words.join("") : words.map(spell).join("."))]
    .slice(0, MAX_LENGTH)
    .join("");
  return isUsername(username) ? username : "";
}

function spell(word: string): string {
  if (isKana(word)) {
    return toRomaji(fold(word)).replace(
      /[stz][iy]|tu|hu/g,
      (syllable) => HEPBURN[syllable] ?? syllable,
    );
  }
  return /\p{sc=Latn}/u.test(word) ? fold(word) : word;
}
