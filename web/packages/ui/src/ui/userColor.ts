import type { CSSProperties } from "react";

/**
 * The user hues, in OKLCH degrees. They are far enough apart to distinguish, and avoid moss (155),
 * which is reserved for delivery and presence.
 */
const FIRST_HUE = 185;
const HUE_STEP = 20;
const HUE_COUNT = 16;

/** Returns a user's hue. It depends only on the ID, so it is the same in all rooms and on all devices. */
export function hueOf(userId: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < userId.length; i++) {
    hash = Math.imul(hash ^ userId.charCodeAt(i), 0x01000193);
  }
  // IDs that differ only in their last digit differ mostly in the hash's upper bits.
  return (FIRST_HUE + HUE_STEP * (((hash ^ (hash >>> 15)) >>> 0) % HUE_COUNT)) % 360;
}

/**
 * Returns props that give an element a user's colours: `face` (under white text), `name`, `tint` (a
 * bubble) and `rim`, used as in `text-name` or `bg-tint`.
 */
export function userColor(userId: string): { "data-person": ""; style: CSSProperties } {
  return { "data-person": "", style: { "--hue": hueOf(userId) } as CSSProperties };
}
