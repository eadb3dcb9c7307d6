import { readStorage, writeStorage } from "@kodama/ui/browser";
import type { Emoji } from "./emoji";

const RECENT_KEY = "kodama.emoji";
const TONE_KEY = "kodama.skinTone";
const COMMON = ["👍️", "🙏", "😊", "👏", "🎉", "👀", "😂", "🍵"];
const MAX_RECENT = 16;

/** The Unicode modifiers from light to dark, after the default of none. */
export const SKIN_TONES = ["", "🏻", "🏼", "🏽", "🏾", "🏿"] as const;

export function withSkinTone({ glyph, lightSkin }: Emoji, tone: string): string {
  return tone && lightSkin ? lightSkin.replaceAll(SKIN_TONES[1], tone) : glyph;
}

export function readSkinTone(): string {
  return SKIN_TONES.find((tone) => tone === readStorage(TONE_KEY)) ?? "";
}

export function saveSkinTone(tone: string): void {
  writeStorage(TONE_KEY, tone || null);
}

/** Returns the glyphs recently used in this browser, without skin tones, padded with popular ones. */
export function readRecent(): readonly string[] {
  const stored = (readStorage(RECENT_KEY) ?? "").split(" ").filter(Boolean);
  return [...new Set([...stored, ...COMMON])].slice(0, MAX_RECENT);
}

export function saveRecent({ glyph }: Emoji): void {
  writeStorage(RECENT_KEY, [...new Set([glyph, ...readRecent()])].join(" "));
}
