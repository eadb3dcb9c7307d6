import { createContext, createElement, type ReactNode, use } from "react";
import { create } from "zustand";
import { remember, remembered } from "../browser/storage";
import type { Dictionary, Key, Plural, Text } from "./dictionary";
import { lazily } from "./once";

export type Language = "en" | "ja";

/** The names in braces of a text, which must be given to fill it in. */
type Names<T> = T extends string
  ? T extends `${string}{${infer Name}}${infer Rest}`
    ? Name | Names<Rest>
    : never
  : T extends { readonly other: infer Other }
    ? "count" | Names<Other>
    : never;
type Values<K extends Key> = { readonly [N in Names<Text<K>>]: string | number };
type Arguments<K extends Key> = [Names<Text<K>>] extends [never] ? [] : [Values<K>];

/** Says a text in one language. */
export type Translate = <K extends Key>(key: K, ...values: Arguments<K>) => string;

const KEY = "kodama.language";
const dictionaries = new Map<Language, Dictionary>();
/** From when on a part of the page is wanted that has texts of its own. */
let learning: Promise<void> | undefined;

/** Loads the texts of a language. Until that is done, those of another stand for them. */
export async function learn(language: Language): Promise<void> {
  const first = async () =>
    language === "ja" ? (await import("./ja")).ja : (await import("./en")).en;
  const more = async () =>
    language === "ja" ? (await import("./jaLazy")).jaMore : (await import("./enLazy")).enMore;
  const texts = await Promise.all([first(), learning ? more() : undefined]);
  dictionaries.set(language, { ...dictionaries.get(language), ...texts[0], ...texts[1] });
}

/** Loads also those that the page does not begin with, of this and of each language that is chosen later. */
export function learnMore(): Promise<void> {
  learning ??= Promise.resolve()
    .then(() => learn(useLanguage.getState().language))
    .catch((failure: unknown) => {
      learning = undefined; // The next caller tries again.
      throw failure;
    });
  return learning;
}

function dictionaryOf(language: Language): Dictionary {
  const dictionary = dictionaries.get(language) ?? [...dictionaries.values()][0];
  if (dictionary === undefined) {
    throw new Error("no language was learnt");
  }
  return dictionary;
}

export function translator(language: Language): Translate {
  const plural = lazily(() => new Intl.PluralRules(language));
  const number = lazily(() => new Intl.NumberFormat(language));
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
  const chosen = parse(remembered(KEY));
  return {
    chosen,
    language: chosen ?? browserLanguage(),
    choose: (chosen) => {
      remember(KEY, chosen);
      const language = chosen ?? browserLanguage();
      void learn(language).then(() => set({ chosen, language }));
    },
  };
});

const translators: { readonly [L in Language]: Translate } = {
  en: translator("en"),
  ja: translator("ja"),
};

const Spoken = createContext<Language | null>(null);

/** Around the page, which is drawn anew in the language that is chosen. */
export function LanguageProvider({ children }: { readonly children: ReactNode }) {
  const language = useLanguage((state) => state.language);
  return createElement(Spoken, { value: language }, children);
}

/** The language that is chosen now. Each message asks several times: a context costs less than a store. */
export function useSpoken(): Language {
  return use(Spoken) ?? useLanguage.getState().language;
}

/** The texts in it. */
export function useT(): Translate {
  return translators[useSpoken()];
}

/** The same, for what is not a component. */
export function translatorNow(): Translate {
  return translators[useLanguage.getState().language];
}

/** Keeps `<html lang>` right, here and in all tabs; call once. */
export function followLanguage(): void {
  const apply = () => {
    document.documentElement.lang = useLanguage.getState().language;
  };
  useLanguage.subscribe(apply);
  addEventListener("storage", (event) => {
    if (event.key === KEY) {
      const chosen = parse(event.newValue);
      const language = chosen ?? browserLanguage();
      void learn(language).then(() => useLanguage.setState({ chosen, language }));
    }
  });
  apply();
}

function parse(text: string | null): Language | null {
  return text === "ja" || text === "en" ? text : null;
}
