import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Text } from "@kodama/ui/i18n";
import languages from "../../../locales/languages.json" with { type: "json" };

/** An i18next JSON v4 file with flat keys. */
export type Catalog = Readonly<Record<string, string>>;

export const CATALOG_DIRECTORY = join(import.meta.dirname, "../../../locales/catalogs");
/** The tag that browsers and Android use for accented, longer English. */
export const PSEUDO_LOCALE = "en-XA";
export const TAGS = [...languages.map(({ tag }) => tag), PSEUDO_LOCALE];
export const RTL_TAGS = languages.filter(({ rtl }) => rtl).map(({ tag }) => tag);
export const PLURAL_SUFFIX = /_(zero|one|two|few|many|other)$/;

const PLACEHOLDER = /([@#]?)\{\{(\w+)\}\}/g;
/** Numbers need no isolation, and values that users copy must not gain invisible characters. */
const NOT_ISOLATED = ["count", "id", "url"];
const PSEUDO_GROWTH_PERCENT = 40;

export function readCatalog(tag: string): Catalog {
  const file = join(CATALOG_DIRECTORY, `${tag}.json`);
  try {
    // Trimming also removes a byte order mark.
    return JSON.parse(readFileSync(file, "utf8").trim());
  } catch (cause) {
    throw new Error(`Cannot read the catalog ${file}: ${cause}`, { cause });
  }
}

export function placeholdersOf(text: string): string[] {
  return [...new Set([...text.matchAll(PLACEHOLDER)].map(([, , name = ""]) => name))].sort();
}

/** Maps each lowercase tag, alias and primary subtag to its language. */
export function tagsByPrefix(): Record<string, string> {
  const entries = [
    ...TAGS.toReversed().map((tag) => [tag.replace(/-.*/, ""), tag] as const),
    ...TAGS.map((tag) => [tag, tag] as const),
    ...languages.flatMap(({ tag, aliases = [] }) => aliases.map((alias) => [alias, tag] as const)),
  ];
  return Object.fromEntries(entries.map(([prefix, tag]) => [prefix.toLowerCase(), tag]));
}

/** Returns the texts of a language in their runtime form. */
export function textsOf(tag: string): Record<string, Text> {
  const english = readCatalog("en");
  const catalog =
    tag === PSEUDO_LOCALE
      ? Object.fromEntries(Object.entries(english).map(([key, text]) => [key, pseudo(text)]))
      : readCatalog(tag);
  return compile(catalog, english, RTL_TAGS.includes(tag));
}

/**
 * Groups plural forms and fills missing or empty texts with English. In a right-to-left language,
 * values are isolated, so that a Latin name does not reorder the sentence around it.
 */
export function compile(catalog: Catalog, english: Catalog, isRtl: boolean): Record<string, Text> {
  const convert = (text = "") =>
    text.replace(PLACEHOLDER, (_, sign: string, name: string) =>
      isRtl && !NOT_ISOLATED.includes(name) ? `\u2068${sign}{${name}}\u2069` : `${sign}{${name}}`,
    );
  const texts: Record<string, Text> = {};
  for (const entry of Object.keys(english)) {
    const key = entry.replace(PLURAL_SUFFIX, "");
    // Weblate omits `other` where only fractions use it, as in Polish.
    const mainOf = (from: Catalog) => from[key] || from[`${key}_other`] || from[`${key}_many`];
    const source = mainOf(catalog) ? catalog : english;
    const other = convert(mainOf(source));
    const forms = ["zero", "one", "two", "few", "many"]
      .map((form) => [form, convert(source[`${key}_${form}`])])
      .filter(([, text]) => text && text !== other);
    texts[key] = forms.length > 0 ? { ...Object.fromEntries(forms), other } : other;
  }
  return texts;
}

/** Accents the vowels and repeats letters until the text is 40% longer. */
export function pseudo(text: string): string {
  let owed = 0;
  return text.replace(/\{\{\w+\}\}|./gsu, (character) => {
    if (character.startsWith("{{")) {
      return character;
    }
    owed += PSEUDO_GROWTH_PERCENT;
    const repeats = /\p{L}/u.test(character) ? Math.ceil(owed / 100) : 0;
    owed -= repeats * 100;
    return character + ("áéíóú"["aeiou".indexOf(character)] ?? character).repeat(repeats);
  });
}
