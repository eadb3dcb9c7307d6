import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { toRomaji } from "@kodama/ui/text/romaji";
import type { Plugin } from "vite";
import { READINGS } from "./readings.ts";
import { TAGS } from "./texts/catalogs.ts";

const MODULE_ID = "virtual:emoji";
const read = createRequire(import.meta.url);
const DATA = dirname(read.resolve("emojibase-data/package.json"));
const data = <T>(path: string) => read(join(DATA, `${path}.json`)) as T;
/** The group of emoji components, such as skin tones. */
const COMPONENTS = 2;

/** Common workplace search terms that emojibase lacks. */
const EXTRA_KEYWORDS: Readonly<Record<string, string>> = {
  "🙏": "感謝,thank you",
  "🎉": "おめでとう,congrats,congratulations",
  "💪": "がんばれ,がんばろう,頑張れ,頑張ろう,ファイト",
  "📣": "がんばれ,頑張れ,お知らせ",
  "🍵": "お疲れ,おつかれ",
  "🙇": "お疲れ,おつかれ,すみません",
  "😂": "わらい",
  "😄": "わらい",
  "😆": "わらい",
  "👀": "確認,見ました",
  "✅": "確認,完了,済み",
};

interface Emoji {
  readonly hexcode: string;
  readonly unicode: string;
  readonly label: string;
  readonly tags?: readonly string[];
  readonly group?: number;
  readonly order?: number;
  readonly skins?: readonly Emoji[];
}
type Shortcodes = Readonly<Record<string, string | readonly string[]>>;

/**
 * Provides `virtual:emoji`, the subset of emojibase that the web app needs. Each tab-separated line
 * has one emoji, its shortcodes, its English and Japanese keywords, its group, and its form with the
 * lightest skin tone. The last keyword is the Japanese reading. Each other language that emojibase
 * has gets a module with its name and keywords, line by line.
 */
export function emoji(): Plugin {
  return {
    name: "kodama-emoji",
    resolveId: (id) => (id.startsWith(MODULE_ID) ? `\0${id}` : undefined),
    load(id) {
      if (id === `\0${MODULE_ID}`) {
        // With this name, the service worker caches only the user's language.
        const loaders = TAGS.filter(localeOf).map(
          (tag) => `"${tag}": () => import("${MODULE_ID}/texts-${tag}-emoji")`,
        );
        return `export default ${JSON.stringify(lines())}; export const keywords = {${loaders}};`;
      }
      const tag = /:emoji\/texts-(.+)-emoji$/.exec(id)?.[1];
      return tag && `export default ${JSON.stringify(keywordLines(tag))};`;
    },
  };
}

/** Returns emojibase's name of a language that the main module does not cover. */
function localeOf(tag: string): string | undefined {
  return [tag.toLowerCase(), tag.replace(/-.*/, "")].find(
    (name) => !["en", "ja"].includes(name) && existsSync(join(DATA, name)),
  );
}

function emojiOf(locale?: string): Emoji[] {
  return data<Emoji[]>(`${locale}/compact`)
    .filter(({ group }) => group !== undefined && group !== COMPONENTS)
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0));
}

function keywordLines(tag: string): string {
  return emojiOf(localeOf(tag))
    .map(({ label, tags = [] }) => [label, ...tags].join("\t"))
    .join("\n");
}

function lines(): string {
  const english = new Map(data<Emoji[]>("en/compact").map((emoji) => [emoji.hexcode, emoji]));
  const names = ["en/shortcodes/github", "en/shortcodes/emojibase"].map(data<Shortcodes>);
  const sounds = data<Shortcodes>("ja/shortcodes/cldr");
  return emojiOf("ja")
    .map(({ hexcode, unicode, label, group, skins, tags = [] }) => {
      const other = english.get(hexcode);
      const more = EXTRA_KEYWORDS[unicode.replace("\ufe0f", "")]?.split(",") ?? [];
      const own = [label, ...tags, ...more];
      const text = own.map((word) => READINGS.get(word) ?? "");
      const words = [...own, ...text, other?.label ?? "", ...(other?.tags ?? [])];
      const sound = toRomaji([sounds[hexcode] ?? ""].flat().join(" ").replaceAll("_", " "));
      return [
        unicode,
        [...new Set(names.flatMap((codes) => codes[hexcode] ?? []))].join(" "),
        [...new Set(words.filter((word) => word !== "" && word !== sound)), sound].join(","),
        group,
        skins?.find((skin) => !/1F3F[C-F]/.test(skin.hexcode))?.unicode,
      ].join("\t");
    })
    .join("\n");
}
