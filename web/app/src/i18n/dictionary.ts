import type { en } from "./en";
import type { enAdmin } from "./enAdmin";
import type { enLazy } from "./enLazy";

/** The plural forms of a text. `other` is used if a language makes no distinction. */
export type Plural = { readonly one?: string; readonly other: string };

type English = typeof en & typeof enLazy & typeof enAdmin;

export type Key = keyof English;

/** The English text of a key, including its placeholders. */
export type Text<K extends Key> = English[K];

/** The translations of one language, with the same keys as `From`. */
export type Translated<From> = {
  readonly [K in keyof From]: From[K] extends string ? string : Plural;
};

export type InitialTexts = Translated<typeof en>;
export type LazyTexts = Translated<typeof enLazy>;
export type Dictionary = InitialTexts & Partial<Translated<English>>;
