import type { CSSProperties } from "react";
import { remember, remembered } from "../browser/storage";

/**
 * The hues that people have, in degrees of OKLCH: far enough from each other to be told apart, and
 * none near the moss (155) that stands for the echo and presence.
 */
const FIRST = 185;
const STEP = 20;
const COUNT = 16;
/** Far from each other one after the other. */
const ALL = Array.from({ length: COUNT }, (_, i) => (FIRST + STEP * ((i * 7) % COUNT)) % 360);

const KEY = "kodama.hues";
/** How many people may have another hue than their own; beyond that, two may look alike. */
const MOST_MOVED = 1_000;
const moved = new Map<string, number>();

/** The own hue of a person: always the same for the same id, and spread evenly over everybody. */
export function hue(userId: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < userId.length; i++) {
    hash = Math.imul(hash ^ userId.charCodeAt(i), 0x01000193);
  }
  // Ids that differ in their last digit alone are far apart only in the upper bits.
  return (FIRST + STEP * (((hash ^ (hash >>> 15)) >>> 0) % COUNT)) % 360;
}

/**
 * Sees to it that people in one room have different hues, as long as there are enough: who came to the
 * server later gets one that nobody else has who is known, or at least nobody in the room. It stays so in
 * this browser.
 */
export function tellApart(inRoom: Iterable<string>, known: Iterable<string>): void {
  const people = [...inRoom].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  if (people.length > COUNT) {
    return;
  }
  const taken = new Set<number>();
  let everybodys: ReadonlySet<number> | undefined;
  for (const userId of people) {
    const before = moved.get(userId) ?? hue(userId);
    if (taken.has(before) && moved.size < MOST_MOVED) {
      everybodys ??= new Set([...known].map((one) => moved.get(one) ?? hue(one)));
      const free = ALL.filter((one) => !taken.has(one));
      const now = free.find((one) => !everybodys?.has(one)) ?? free[0] ?? before;
      move(userId, now);
      remember(KEY, JSON.stringify([...moved]));
    }
    taken.add(moved.get(userId) ?? before);
  }
}

/** Those that `tellApart` gave in earlier visits; call once. */
export function recallHues(): void {
  try {
    for (const [userId, degrees] of JSON.parse(remembered(KEY) ?? "[]")) {
      move(userId, degrees);
    }
  } catch {
    // It was cut short: they are given anew.
  }
}

/** Whatever is that person's on the page changes with it. */
function move(userId: string, degrees: number): void {
  moved.set(userId, degrees);
  document.documentElement.style.setProperty(nameOf(userId), String(degrees));
}

function nameOf(userId: string): string {
  return `--hue-${userId}`;
}

/**
 * Makes an element somebody's: `<article {...person(userId)}>`. In it the colours `face` (white text
 * on it), `name`, `tint` (a bubble) and `rim` are theirs: `text-name`, `bg-tint`.
 */
export function person(userId: string): { "data-person": ""; style: CSSProperties } {
  const degrees = `var(${nameOf(userId)}, ${hue(userId)})`;
  return { "data-person": "", style: { "--hue": degrees } as CSSProperties };
}
