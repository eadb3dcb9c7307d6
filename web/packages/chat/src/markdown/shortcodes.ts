import { plainTextTest } from "./parse";
import type { Range } from "./tree";

/** An emoji name with its colons, such as `:tada:`. */
export interface Shortcode extends Range {
  readonly name: string;
}

/** What makes the next colon a separator, as in `a:b:c`, `std::thread`, `/:id` and `[[:space:]]`. */
const SEPARATED = /(?:[\p{LC}\p{N}:：/\\\]})=$%@#&+-]|[\w[\]]\[)$/u;

/** Whether the colon at an offset can start a shortcode. Japanese text may precede it directly. */
export function mayStartShortcode(text: string, at: number): boolean {
  return !SEPARATED.test(text.slice(Math.max(0, at - 2), at));
}

/** Finds the shortcodes outside of code and addresses, whether or not an emoji has the name. */
export function shortcodesIn(text: string, isTyping = false): readonly Shortcode[] {
  const found: Shortcode[] = [];
  const pattern = /[:：](?=([\p{L}\p{M}\p{N}_+'-]{1,100})[:：](?!(?<=\d.)\d))/gu;
  const isPlain = plainTextTest(text, isTyping);
  for (const { index: from, 1: name = "" } of text.matchAll(pattern)) {
    const end = found.at(-1)?.to ?? 0;
    if ((from === end || (from > end && mayStartShortcode(text, from))) && isPlain(from)) {
      found.push({ from, to: from + name.length + 2, name });
    }
  }
  return found;
}
