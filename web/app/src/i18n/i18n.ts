import { createContext, createElement, type ReactNode, use } from "react";
import { create } from "zustand";
import { readStorage, writeStorage } from "../browser/storage";
import type { Dictionary, Key, Plural, Text } from "./dictionary";
import { once } from "./once";

export type Language = "en" | "ja";

/** The placeholder names of a text, all of which must be supplied. */
type Placeholders<T> = T extends string
  ? T extends `${string}{${infer Name}}${infer Rest}`
    ? Name | Placeholders<Rest>
    : never
  : T extends { readonly other: infer Other }
    ? "count" | Placeholders<Other>
    : never;
type Values<K extends Key> = { readonly [N in Placeholders<Text<K>>]: string | number };
type Arguments<K extends Key> = [Placeholders<Text<K>>] extends [never] ? [] : [Values<K>];

/** Translates a key into one language. */
export type Translate = <K extends Key>(key: K, ...values: Arguments<K>) => string;

const KEY = "kodama.language";
const dictionaries = new Map<Language, Dictionary>();
/** Set once a component has requested the lazily loaded texts. */
let lazyTextsLoading: Promise<void> | undefined;
let needsAdminTexts = false;

/** Loads the texts of a language. Until then, another loaded language is the fallback. */
export async function loadLanguage(language: Language): Promise<void> {
  const first = async () =>
    language === "ja" ? (await import("./ja")).ja : (await import("./en")).en;
  const more = async () =>
    language === "ja" ? (await import("./jaLazy")).jaLazy : (await import("./enLazy")).enLazy;
  const admin = async () =>
    language === "ja" ? (await import("./jaAdmin")).jaAdmin : (await import("./enAdmin")).enAdmin;
  const texts = await Promise.all([
    first(),
    lazyTextsLoading ? more() : undefined,
    needsAdminTexts ? admin() : undefined,
  ]);
  dictionaries.set(language, {
    ...dictionaries.get(language),
    ...texts[0],
    ...texts[1],
    ...texts[2],
  });
}

/** Also loads the lazy texts, for the current language and for any selected later. */
export function loadLazyTexts(): Promise<void> {
  lazyTextsLoading ??= Promise.resolve()
    .then(() => loadLanguage(useLanguage.getState().language))
    .catch((failure: unknown) => {
      lazyTextsLoading = undefined; // The next call retries.
      throw failure;
    });
  return lazyTextsLoading;
}

/** Also loads the texts of the administration pages, which most users never need. */
export async function loadAdminTexts(): Promise<void> {
  needsAdminTexts = true;
  try {
    await loadLanguage(useLanguage.getState().language);
  } catch (failure) {
    needsAdminTexts = false; // The other texts must still load.
    throw failure;
  }
}

function dictionaryOf(language: Language): Dictionary {
  const dictionary = dictionaries.get(language) ?? [...dictionaries.values()][0];
  if (dictionary === undefined) {
    throw new Error("no language is loaded");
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
      return ""; // Lazily loaded components wait for their texts.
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

/** Returns the first of the browser's languages that has a dictionary. */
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
  /** The user's choice, or null to follow the browser. */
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

/** Provides the current language and re-renders the app when it changes. */
export function LanguageProvider({ children }: { readonly children: ReactNode }) {
  const language = useLanguage((state) => state.language);
  return createElement(LanguageContext, { value: language }, children);
}

/**
 * Returns the current language. Every message calls this several times, and a context is cheaper
 * than a store.
 */
export function useCurrentLanguage(): Language {
  return use(LanguageContext) ?? useLanguage.getState().language;
}

/** Returns the translator for the current language. */
export function useT(): Translate {
  return translators[useCurrentLanguage()];
}

/** Returns the translator for the current language, outside components. */
export function currentTranslator(): Translate {
  return translators[useLanguage.getState().language];
}

/** Keeps `<html lang>` in sync with the language, across tabs. Call once. */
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
