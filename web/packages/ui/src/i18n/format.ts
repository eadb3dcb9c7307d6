import type { Language, Placeholders } from "../../generated/keys";
import { once } from "./once";

export type { Language };

/** A text with `{name}` placeholders, or its CLDR plural forms. `other` is the default form. */
export type Text = string | { readonly [Form in Intl.LDMLPluralRule]?: string };
export type Texts = Readonly<Record<string, Text>>;

/** The keys of the app. The service worker has its own. */
export type Key = Exclude<keyof Placeholders, `serviceWorker.${string}`>;
/** The keys of texts without placeholders. */
export type PlainKey = { [K in Key]: [Placeholders[K]] extends [never] ? K : never }[Key];
export type KeyWithPrefix<Prefix extends string> = Extract<
  keyof Placeholders,
  `${Prefix}${string}`
>;

type Values<Names extends string> = [Names] extends [never]
  ? []
  : [{ readonly [Name in Names]: Name extends "count" ? number : string | number }];

/** Translates a key into one language. All placeholders must be supplied. */
export type Translate<Keys extends keyof Placeholders = Key> = <K extends Keys>(
  key: K,
  ...values: Values<Placeholders[K]>
) => string;

/** A key that `texts` does not have yet gives an empty string. */
export function createTranslator<Keys extends keyof Placeholders>(
  language: Language,
  texts: Texts,
): Translate<Keys> {
  const plural = once(() => new Intl.PluralRules(language));
  const number = once(() => new Intl.NumberFormat(`${language}-u-nu-latn`));
  return (key, ...values) => {
    const given = values[0] as Record<string, string | number> | undefined;
    const entry = texts[key];
    const text =
      typeof entry === "object"
        ? (entry[plural().select(Number(given?.["count"]))] ?? entry.other)
        : entry;
    return (text ?? "").replace(/\{(\w+)\}/g, (mark, name: string) => {
      const value = given?.[name] ?? mark;
      return typeof value === "number" ? number().format(value) : value;
    });
  };
}
