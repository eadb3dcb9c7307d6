import { create } from "zustand";
import { remember, remembered } from "../../browser/storage";

/** What Japanese teams answer most: a word, which others read in their own language. */
export const GOT_IT = "了解";
/** That somebody will look into it. */
export const LATER = "あとで見ます";

/** The reactions that are one tap away, and how often each was used of late. */
export interface Often {
  /** Each keeps its place as long as it is among them. */
  readonly signs: readonly string[];
  readonly uses: Readonly<Record<string, number>>;
}

const KEY = "kodama.reactions";
const FIRST: Often = { signs: [GOT_IT, "👍", "🙏", "😊"], uses: {} };
/** What was used long ago counts less and less. */
const FADING = 0.97;
const FORGOTTEN = 0.1;

/** Whether it is set as text is, and not as a picture. */
export function isWord(sign: string): boolean {
  return /^[\p{L}\p{N}]/u.test(sign) && !/\p{RI}|\u20e3/u.test(sign);
}

/** What this person reacts with most in this browser. */
export const useOften = create<Often>(() => read(remembered(KEY)));

export function countUse(sign: string): void {
  const next = withUse(useOften.getState(), sign);
  useOften.setState(next);
  remember(KEY, JSON.stringify(next));
}

/** After one more use: a sign that is used more than one of the four takes its place. */
export function withUse({ signs, uses }: Often, sign: string): Often {
  const faded = Object.entries(uses)
    .map(([one, count]) => [one, count * FADING] as const)
    .filter(([, count]) => count > FORGOTTEN);
  const next: Record<string, number> = Object.fromEntries(faded);
  next[sign] = (next[sign] ?? 0) + 1;
  const of = (one: string) => next[one] ?? 0;
  const least = signs.reduce((some, one) => (of(one) <= of(some) ? one : some));
  const rises = !signs.includes(sign) && of(sign) > of(least) + 0.5;
  return { signs: rises ? signs.map((one) => (one === least ? sign : one)) : signs, uses: next };
}

function read(text: string | null): Often {
  try {
    const { signs, uses } = JSON.parse(text ?? "null") ?? FIRST;
    const isGood =
      Array.isArray(signs) &&
      signs.length === FIRST.signs.length &&
      signs.every((sign) => typeof sign === "string") &&
      typeof uses === "object";
    return isGood ? { signs, uses: uses ?? {} } : FIRST;
  } catch {
    return FIRST;
  }
}
