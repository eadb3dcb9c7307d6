import type { CustomEmoji } from "@kodama/client";
import { type Language, useLanguage } from "@kodama/ui/i18n";
import { fold, toRomaji } from "@kodama/ui/text";

export interface Emoji {
  readonly glyph: string;
  /** The shortcode, without colons: `pray`. */
  readonly name: string;
  readonly names: readonly string[];
  /** The name in the user's language, or else the shortcode. */
  readonly label: string;
  /** Normalized keywords in the user's language, English and Japanese. The last is in romaji. */
  readonly words: readonly string[];
  /** The number of its Unicode group. A custom emoji has none. */
  readonly group?: number;
  /** The glyph with the lightest skin tone, or "" if it has no tones. */
  readonly lightSkin?: string;
}

const loaded: { [L in Language]?: readonly Emoji[] } = {};

/** Loads all emoji, in their standard order, on first use. */
export async function loadEmoji(
  language: Language = useLanguage.getState().language,
): Promise<readonly Emoji[]> {
  const { default: lines, keywords } = await import("virtual:emoji");
  const translated = (await keywords[language]?.())?.default.split("\n");
  loaded[language] ??= lines
    .split("\n")
    .map((line, i) => parse(line, language, translated?.[i]?.split("\t")));
  return loaded[language];
}

function parse(line: string, language: Language, translated: readonly string[] = []): Emoji {
  const [emoji = "", names = "", words = "", group, lightSkin = ""] = line.split("\t");
  const all = names.split(" ");
  const [japanese = "", ...others] = words.split(",");
  return {
    glyph: emoji,
    name: all[0] ?? "",
    names: all,
    group: Number(group),
    lightSkin,
    label: language === "ja" ? japanese : (translated[0] ?? all[0] ?? ""),
    words: [...translated, japanese, ...others].map(fold),
  };
}

/**
 * Searches emoji by name, keyword or prefix, also in romaji. Best matches come
 * first, and equal ones keep their order.
 */
export function findEmoji(all: readonly Emoji[], requested: string, max: number): readonly Emoji[] {
  const text = fold(requested).replaceAll(" ", "_");
  const sound = toRomaji(text);
  const found = ranked(all, text, sound).slice(0, max);
  // Falls back to the stem, because inflected forms differ from the dictionary form: わらい, 笑う.
  const stem = /^[ぁ-ゖー]{2,}$/.test(text) ? sound.replace(/[aiueo]$/, "") : "";
  return found.length === 0 && stem.length > 2 ? ranked(all, text, stem).slice(0, max) : found;
}

function ranked(all: readonly Emoji[], text: string, sound: string): readonly Emoji[] {
  const ranks: Emoji[][] = [[], [], [], [], [], [], []];
  for (const emoji of all) {
    const rank = rankOf(emoji, text, sound);
    if (rank >= 0) {
      ranks[rank]?.push(emoji);
    }
  }
  return ranks.flat();
}

/** Returns the match rank, where lower is better, or -1 for no match. */
function rankOf({ names, words }: Emoji, text: string, sound: string): number {
  const phrase = text.replaceAll("_", " ");
  const startsName = names.some((name) => name.startsWith(text));
  const begins = (word: string) =>
    word.startsWith(phrase) || (sound !== "" && ` ${word}`.includes(` ${sound}`));
  return [
    names.includes(text) || words[0] === phrase,
    sound !== "" && words.at(-1) === sound,
    startsName && words.some((word) => `${word} `.startsWith(`${phrase} `)),
    words.includes(phrase),
    startsName,
    words.some(begins),
    text.length > 1 &&
      (names.some((name) => name.includes(text)) || words.some((word) => word.includes(phrase))),
  ].indexOf(true);
}

/** Returns the emoji with exactly this name or keyword. */
export function findEmojiByName(all: readonly Emoji[], name: string): Emoji | undefined {
  const text = fold(name);
  return (
    all.find(({ names, words }) => names.includes(text) || words[0] === text) ??
    all.find(({ words }) => words.includes(text))
  );
}

/**
 * Converts a custom emoji to the standard shape, so that both kinds are searched and picked
 * together.
 */
export function asEmoji({ name }: CustomEmoji): Emoji {
  return { glyph: `:${name}:`, name, names: [name], label: name, words: [fold(name)] };
}
