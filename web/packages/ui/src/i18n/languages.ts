import { RTL_TAGS, TAGS_BY_PREFIX, UNREACHABLE } from "virtual:texts";
import type { Language } from "./format";

/** The local storage key of the user's choice. */
export const LANGUAGE_KEY = "kodama.language";

/** Returns the language for the first supported BCP 47 tag, by the lookup scheme of RFC 4647. */
export function matchLanguage(...tags: readonly (string | null | undefined)[]): Language {
  for (const tag of tags) {
    for (let prefix = tag?.toLowerCase(); prefix; prefix = prefix.replace(/-?[^-]*$/, "")) {
      const language = TAGS_BY_PREFIX[prefix];
      if (typeof language === "string") {
        return language;
      }
    }
  }
  return "en";
}

/** Returns the only text that is available before those of a language have been downloaded. */
export function unreachableText(chosen: string | null): string {
  return UNREACHABLE[matchLanguage(chosen, ...navigator.languages)];
}

export function directionOf(language: Language): "ltr" | "rtl" {
  return RTL_TAGS.includes(language) ? "rtl" : "ltr";
}

/** Sets the language and the writing direction of the page. */
export function applyLanguage(language: Language): void {
  document.documentElement.lang = language;
  document.documentElement.dir = directionOf(language);
}
