import type { CSSProperties } from "react";
import { readStorage, writeStorage } from "../browser/storage";

/**
 * The user hues, in OKLCH degrees. They are far enough apart to distinguish, and avoid moss (155),
 * which is reserved for delivery and presence.
 */
const FIRST_HUE = 185;
const HUE_STEP = 20;
const HUE_COUNT = 16;
/** All hues, ordered so that consecutive ones are far apart. */
const HUES = Array.from(
  { length: HUE_COUNT },
  (_, i) => (FIRST_HUE + HUE_STEP * ((i * 7) % HUE_COUNT)) % 360,
);

const KEY = "kodama.hues";
/** The maximum number of reassigned hues. Beyond it, two users may share a hue. */
const MAX_OVERRIDES = 1_000;
const overrides = new Map<string, number>();

/** Returns a user's default hue, which is deterministic and evenly distributed over IDs. */
export function defaultHue(userId: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < userId.length; i++) {
    hash = Math.imul(hash ^ userId.charCodeAt(i), 0x01000193);
  }
  // IDs that differ only in their last digit differ mostly in the hash's upper bits.
  return (FIRST_HUE + HUE_STEP * (((hash ^ (hash >>> 15)) >>> 0) % HUE_COUNT)) % 360;
}

/**
 * Gives the users of a room distinct hues, if there are enough. On a collision the newer user gets
 * a hue that no known user has, or at least no member of the room. The assignment persists in this
 * browser.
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

/** Restores the hues reassigned in earlier visits. Call once. */
export function restoreHues(): void {
  try {
    for (const [userId, degrees] of JSON.parse(readStorage(KEY) ?? "[]")) {
      overrideHue(userId, degrees);
    }
  } catch {
    // The stored value is truncated, so the hues are assigned again.
  }
}

/** Reassigns a hue through a CSS variable, which updates all of the user's elements. */
function overrideHue(userId: string, degrees: number): void {
  overrides.set(userId, degrees);
  document.documentElement.style.setProperty(nameOf(userId), String(degrees));
}

function nameOf(userId: string): string {
  return `--hue-${userId}`;
}

/**
 * Returns props that give an element a user's colours: `face` (under white text), `name`, `tint` (a
 * bubble) and `rim`, used as in `text-name` or `bg-tint`.
 */
export function userColor(userId: string): { "data-person": ""; style: CSSProperties } {
  const degrees = `var(${nameOf(userId)}, ${defaultHue(userId)})`;
  return { "data-person": "", style: { "--hue": degrees } as CSSProperties };
}
