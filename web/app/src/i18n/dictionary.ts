import type { en } from "./en";
import type { enLazy } from "./enLazy";

/** A text with a count; `other` serves where a language does not distinguish. */
export type Plural = { readonly one?: string; readonly other: string };

type English = typeof en & typeof enLazy;

export type Key = keyof English;

/** A text as English has it, with the names that are filled in. */
export type Text<K extends Key> = English[K];

/** The texts of one language: those of `from`, each under the same key. */
export type Translated<From> = {
  readonly [K in keyof From]: From[K] extends string ? string : Plural;
};

export type InitialTexts = Translated<typeof en>;
export type LazyTexts = Translated<typeof enLazy>;
export type Dictionary = InitialTexts & Partial<LazyTexts>;
