import { createContext, createElement, type ReactNode, use } from "react";
import { create } from "zustand";
import { readStorage, writeStorage } from "../browser/storage";
import type { Dictionary, Key, Plural, Text } from "./dictionary";
import { once } from "./once";

export type Language = "en" | "ja";

/** The names in braces of a text, which must be given to fill it in. */
type Placeholders<T> = T extends string
  ? T extends `${string}{${infer Name}}${infer Rest}`
    ? Name | Placeholders<Rest>
    : never
  : T extends { readonly other: infer Other }
    ? "count" | Placeholders<Other>
    : never;
type Values<K extends Key> = { readonly [N in Placeholders<Text<K>>]: string | number };
type Arguments<K extends Key> = [Placeholders<Text<K>>] extends [never] ? [] : [Values<K>];

/** Says a text in one language. */
export type Translate = <K extends Key>(key: K, ...values: Arguments<K>) => string;

const KEY = "kodama.language";
const dictionaries = new Map<Language, Dictionary>();
/** From when on a part of the page is wanted that has texts of its own. */
let lazyTextsLoading: Promise<void> | undefined;

/** Loads the texts of a language. Until that is done, those of another stand for them. */
export async function loadLanguage(language: Language): Promise<void> {
  const first = async () =>
    language === "ja" ? (await import("./ja")).ja : (await import("./en")).en;
  const more = async () =>
    language === "ja" ? (await import("./jaLazy")).jaLazy : (await import("./enLazy")).enLazy;
  const texts = await Promise.all([first(), lazyTextsLoading ? more() : undefined]);
  dictionaries.set(language, { ...dictionaries.get(language), ...texts[0], ...texts[1] });
}

/** Loads also those that the page does not begin with, of this and of each language that is chosen later. */
export function loadLazyTexts(): Promise<void> {
  lazyTextsLoading ??= Promise.resolve()
    .then(() => loadLanguage(useLanguage.getState().language))
    .catch((failure: unknown) => {
      lazyTextsLoading = undefined; // The next caller tries again.
      throw failure;
    });
  return lazyTextsLoading;
}

function dictionaryOf(language: Language): Dictionary {
  const dictionary = dictionaries.get(language) ?? [...dictionaries.values()][0];
  if (dictionary === undefined) {
    throw new Error("no language was learnt");
  }
  return dictionary;
}

export function translator(language: Language): Translate {
  const plural = once(() => new Intl.PluralRules(language));
  const number = once(() => new Intl.NumberFormat(language));
  return (key, ...values) => {
    const given = values[0] as Record<string, string | number> | undefined;
    const entry: string | Plural | undefined = dictionaryOf(language)[key];
    if (entry === undefined) {
      return ""; // `later` waits for the texts of a part.
    }
    const text =
      typeof entry === "string"
        ? entry
        : ((plural().select(Number(given?.["count"])) === "one" ? entry.one : undefined) ??
          entry.other);
    return text.replace(/\{(\w+)\}/g, (mark, name: string) => {
      const value = given?.[name];
      return value === undefined
        ? mark
        : typeof value === "number"
          ? number().format(value)
          : value;
    });
  };
}

/** The first of the browser's languages that there is a dictionary for. */
export function browserLanguage(languages: readonly string[] = navigator.languages): Language {
  for (const tag of languages) {
    const language = parse(tag.slice(0, 2).toLowerCase());
    if (language) {
      return language;
    }
  }
  return "en";
}

interface LanguageState {
  /** What was chosen; null is the browser's language. */
  readonly chosen: Language | null;
  readonly language: Language;
  choose(language: Language | null): void;
}

export const useLanguage = create<LanguageState>((set) => {
  const chosen = parse(readStorage(KEY));
  return {
    chosen,
    language: chosen ?? browserLanguage(),
    choose: (chosen) => {
      writeStorage(KEY, chosen);
      const language = chosen ?? browserLanguage();
      void loadLanguage(language).then(() => set({ chosen, language }));
    },
  };
});

const translators: { readonly [L in Language]: Translate } = {
  en: translator("en"),
  ja: translator("ja"),
};

const LanguageContext = createContext<Language | null>(null);

/** Around the page, which is drawn anew in the language that is chosen. */
export function LanguageProvider({ children }: { readonly children: ReactNode }) {
  const language = useLanguage((state) => state.language);
  return createElement(LanguageContext, { value: language }, children);
}

/** The language that is chosen now. Each message asks several times: a context costs less than a store. */
export function useCurrentLanguage(): Language {
  return use(LanguageContext) ?? useLanguage.getState().language;
}

/** The texts in it. */
export function useT(): Translate {
  return translators[useCurrentLanguage()];
}

/** The same, for what is not a component. */
export function currentTranslator(): Translate {
  return translators[useLanguage.getState().language];
}

/** Keeps `<html lang>` right, here and in all tabs; call once. */
export function syncLanguage(): void {
  const apply = () => {
    document.documentElement.lang = useLanguage.getState().language;
  };
  useLanguage.subscribe(apply);
  addEventListener("storage", (event) => {
    if (event.key === KEY) {
      const chosen = parse(event.newValue);
      const language = chosen ?? browserLanguage();
      void loadLanguage(language).then(() => useLanguage.setState({ chosen, language }));
    }
  });
  apply();
}

function parse(text: string | null): Language | null {
  return text === "ja" || text === "en" ? text : null;
}
