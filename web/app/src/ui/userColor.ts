import type { CSSProperties } from "react";
import { readStorage, writeStorage } from "../browser/storage";

/**
 * The hues that people have, in degrees of OKLCH: far enough from each other to be told apart, and
 * none near the moss (155) that stands for the echo and presence.
 */
const FIRST_HUE = 185;
const HUE_STEP = 20;
const HUE_COUNT = 16;
/** Far from each other one after the other. */
const HUES = Array.from(
  { length: HUE_COUNT },
  (_, i) => (FIRST_HUE + HUE_STEP * ((i * 7) % HUE_COUNT)) % 360,
);

const KEY = "kodama.hues";
/** How many people may have another hue than their own; beyond that, two may look alike. */
const MAX_OVERRIDES = 1_000;
const overrides = new Map<string, number>();

/** The own hue of a person: always the same for the same id, and spread evenly over everybody. */
export function defaultHue(userId: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < userId.length; i++) {
    hash = Math.imul(hash ^ userId.charCodeAt(i), 0x01000193);
  }
  // Ids that differ in their last digit alone are far apart only in the upper bits.
  return (FIRST_HUE + HUE_STEP * (((hash ^ (hash >>> 15)) >>> 0) % HUE_COUNT)) % 360;
}

/**
 * Sees to it that people in one room have different hues, as long as there are enough: who came to the
 * server later gets one that nobody else has who is known, or at least nobody in the room. It stays so in
 * this browser.
 */
export function assignDistinctHues(inRoom: Iterable<string>, known: Iterable<string>): void {
  const users = [...inRoom].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  if (users.length > HUE_COUNT) {
    return;
  }
  const taken = new Set<number>();
  let shared: ReadonlySet<number> | undefined;
  for (const userId of users) {
    const before = overrides.get(userId) ?? defaultHue(userId);
    if (taken.has(before) && overrides.size < MAX_OVERRIDES) {
      shared ??= new Set([...known].map((item) => overrides.get(item) ?? defaultHue(item)));
      const free = HUES.filter((item) => !taken.has(item));
      const now = free.find((item) => !shared?.has(item)) ?? free[0] ?? before;
      overrideHue(userId, now);
      writeStorage(KEY, JSON.stringify([...overrides]));
    }
    taken.add(overrides.get(userId) ?? before);
  }
}

/** Those that `tellApart` gave in earlier visits; call once. */
export function restoreHues(): void {
  try {
    for (const [userId, degrees] of JSON.parse(readStorage(KEY) ?? "[]")) {
      overrideHue(userId, degrees);
    }
  } catch {
    // It was cut short: they are given anew.
  }
}

/** Whatever is that person's on the page changes with it. */
function overrideHue(userId: string, degrees: number): void {
  overrides.set(userId, degrees);
  document.documentElement.style.setProperty(nameOf(userId), String(degrees));
}

function nameOf(userId: string): string {
  return `--hue-${userId}`;
}

/**
 * Makes an element somebody's: `<article {...person(userId)}>`. In it the colours `face` (white text
 * on it), `name`, `tint` (a bubble) and `rim` are theirs: `text-name`, `bg-tint`.
 */
export function userColor(userId: string): { "data-person": ""; style: CSSProperties } {
  const degrees = `var(${nameOf(userId)}, ${defaultHue(userId)})`;
  return { "data-person": "", style: { "--hue": degrees } as CSSProperties };
}
