import { readStorage, writeStorage } from "@kodama/ui/browser";
import { create } from "zustand";

/**
 * The most common reply in Japanese teams. It is a word that each user sees in their own language.
 */
export const GOT_IT = "了解";
/** The "will look later" reaction. */
export const LATER = "あとで見ます";

/** The quick reactions and their recent usage counts. */
export interface FrequentReactions {
  /** Each keeps its position for as long as it is in the set. */
  readonly signs: readonly string[];
  readonly uses: Readonly<Record<string, number>>;
}

const KEY = "kodama.reactions";
const DEFAULTS: FrequentReactions = { signs: [GOT_IT, "👍", "🙏", "😊"], uses: {} };
/** The decay applied to all counts on each use. */
const DECAY = 0.97;
const MIN_SCORE = 0.1;

/** Whether a reaction is rendered as text rather than as an emoji. */
export function isTextReaction(emoji: string): boolean {
  return /^[\p{L}\p{N}]/u.test(emoji) && !/\p{RI}|\u20e3/u.test(emoji);
}

/** The user's most frequent reactions in this browser. */
export const useFrequentReactions = create<FrequentReactions>(() => read(readStorage(KEY)));

/** Returns the two most used quick reactions, in their usual order. */
export function toolbarReactions({ signs, uses }: FrequentReactions): readonly string[] {
  const mostUsed = [...signs].sort((a, b) => (uses[b] ?? 0) - (uses[a] ?? 0)).slice(0, 2);
  return signs.filter((sign) => mostUsed.includes(sign));
}

export function countUse(emoji: string): void {
  const next = withUse(useFrequentReactions.getState(), emoji);
  useFrequentReactions.setState(next);
  writeStorage(KEY, JSON.stringify(next));
}

/**
 * Records one use. A reaction that is used more than one of the four quick reactions replaces it.
 */
export function withUse({ signs, uses }: FrequentReactions, emoji: string): FrequentReactions {
  const faded = Object.entries(uses)
    .map(([item, count]) => [item, count * DECAY] as const)
    .filter(([, count]) => count > MIN_SCORE);
  const next: Record<string, number> = Object.fromEntries(faded);
  next[emoji] = (next[emoji] ?? 0) + 1;
  const of = (item: string) => next[item] ?? 0;
  const least = signs.reduce((some, item) => (of(item) <= of(some) ? item : some));
  const rises = !signs.includes(emoji) && of(emoji) > of(least) + 0.5;
  return {
    signs: rises ? signs.map((item) => (item === least ? emoji : item)) : signs,
    uses: next,
  };
}

function read(text: string | null): FrequentReactions {
  try {
    const { signs, uses } = JSON.parse(text ?? "null") ?? DEFAULTS;
    const isGood =
      Array.isArray(signs) &&
      signs.length === DEFAULTS.signs.length &&
      signs.every((emoji) => typeof emoji === "string") &&
      typeof uses === "object";
    return isGood ? { signs, uses: uses ?? {} } : DEFAULTS;
  } catch {
    return DEFAULTS;
  }
}
