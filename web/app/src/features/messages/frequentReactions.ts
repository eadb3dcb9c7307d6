import { create } from "zustand";
import { readStorage, writeStorage } from "../../browser/storage";

/** What Japanese teams answer most: a word, which others read in their own language. */
export const GOT_IT = "了解";
/** That somebody will look into it. */
export const LATER = "あとで見ます";

/** The reactions that are one tap away, and how often each was used of late. */
export interface FrequentReactions {
  /** Each keeps its place as long as it is among them. */
  readonly signs: readonly string[];
  readonly uses: Readonly<Record<string, number>>;
}

const KEY = "kodama.reactions";
const DEFAULTS: FrequentReactions = { signs: [GOT_IT, "👍", "🙏", "😊"], uses: {} };
/** What was used long ago counts less and less. */
const DECAY = 0.97;
const MIN_SCORE = 0.1;

/** Whether it is set as text is, and not as a picture. */
export function isTextReaction(emoji: string): boolean {
  return /^[\p{L}\p{N}]/u.test(emoji) && !/\p{RI}|\u20e3/u.test(emoji);
}

/** What this person reacts with most in this browser. */
export const useFrequentReactions = create<FrequentReactions>(() => read(readStorage(KEY)));

export function countUse(emoji: string): void {
  const next = withUse(useFrequentReactions.getState(), emoji);
  useFrequentReactions.setState(next);
  writeStorage(KEY, JSON.stringify(next));
}

/** After one more use: a sign that is used more than one of the four takes its place. */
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
