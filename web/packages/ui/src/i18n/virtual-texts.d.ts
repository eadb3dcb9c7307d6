/* The types of `virtual:texts`, which `build/texts/plugin.ts` generates from `locales/`. */
import type { Language, Texts } from "./format";

export const TAGS_BY_PREFIX: Readonly<Record<string, Language>>;
export const RTL_TAGS: readonly Language[];
/** The text `error.unreachable`, for a page that cannot download its texts. */
export const UNREACHABLE: Readonly<Record<Language, string>>;

/** Only the app's texts are split into parts. */
export function importTexts(
  language: Language,
  part?: "initial" | "lazy" | "admin",
): Promise<{ readonly default: Texts }>;
