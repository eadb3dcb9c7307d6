import { importTexts } from "virtual:texts";
import { createContext, createElement, type ReactNode, useContext } from "react";
import { create } from "zustand";
import { readStorage, writeStorage } from "../browser/storage";
import { createTranslator, type Language, type Texts, type Translate } from "./format";
import { applyLanguage, LANGUAGE_KEY, matchLanguage } from "./languages";

export type { Key, Language, Translate } from "./format";

const loaded: { [L in Language]?: Texts } = {};
const translators: { [L in Language]?: Translate } = {};
/** The parts that the page has needed so far. */
const parts = new Set<"initial" | "lazy" | "admin">(["initial"]);

function textsOf(language: Language): Texts {
  loaded[language] ??= {};
  return loaded[language];
}

/** Loads the texts that the page needs in a language, including parts requested meanwhile. */
export async function loadLanguage(language: Language): Promise<void> {
  for (const part of parts) {
    Object.assign(textsOf(language), (await importTexts(language, part)).default);
  }
}

/** Loads another part of the texts, for the current language and for any selected later. */
export async function loadTexts(part: "lazy" | "admin"): Promise<void> {
  parts.add(part);
  const { language } = useLanguage.getState();
  Object.assign(textsOf(language), (await importTexts(language, part)).default);
}

/** Returns the translator for a language that has been loaded. */
export function translator(language: Language): Translate {
  translators[language] ??= createTranslator(language, textsOf(language));
  return translators[language];
}

interface LanguageState {
  /** The user's choice, or null to follow the browser. */
  readonly chosen: string | null;
  readonly language: Language;
}

function stateOf(chosen: string | null): LanguageState {
  return { chosen, language: matchLanguage(chosen, ...navigator.languages) };
}

export const useLanguage = create(() => stateOf(readStorage(LANGUAGE_KEY)));

let latest: LanguageState | undefined;

/** Switches the language. Returns false if a later choice replaced it while its texts were loading. */
export async function switchLanguage(chosen: string | null): Promise<boolean> {
  const state = stateOf(chosen);
  latest = state;
  await loadLanguage(state.language);
  if (latest === state) {
    useLanguage.setState(state);
  }
  return latest === state;
}

/** Switches the language and saves the choice. Changes nothing if the texts cannot be loaded. */
export async function chooseLanguage(chosen: string | null): Promise<void> {
  if (await switchLanguage(chosen)) {
    writeStorage(LANGUAGE_KEY, chosen);
  }
}

const LanguageContext = createContext<Language | null>(null);

/** Provides the current language and re-renders the app when it changes. */
export function LanguageProvider({ children }: { readonly children: ReactNode }) {
  const language = useLanguage((state) => state.language);
  return createElement(LanguageContext.Provider, { value: language }, children);
}

/**
 * Returns the current language. Every message calls this several times, and a context is cheaper
 * than a store.
 */
export function useCurrentLanguage(): Language {
  return useContext(LanguageContext) ?? useLanguage.getState().language;
}

/** Returns the translator for the current language. */
export function useT(): Translate {
  return translator(useCurrentLanguage());
}

/** Returns the translator for the current language, outside components. */
export function currentTranslator(): Translate {
  return translator(useLanguage.getState().language);
}

/** Keeps `<html lang>` in sync with the language, across tabs. Call once. */
export function syncLanguage(): void {
  useLanguage.subscribe(({ language }) => applyLanguage(language));
  window.addEventListener("storage", ({ key, newValue }) => {
    if (key === LANGUAGE_KEY) {
      switchLanguage(newValue).catch(() => undefined);
    }
  });
}
