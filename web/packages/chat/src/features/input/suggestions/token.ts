import { plainTextTest } from "../../../markdown/parse";
import { mayStartShortcode, shortcodesIn } from "../../../markdown/shortcodes";

/**
 * The autocomplete token at the caret: a user after `@`, a channel after `#`, an emoji after `:`,
 * or a command after `/`.
 */
export interface Token {
  readonly kind: "person" | "channel" | "emoji" | "command";
  readonly from: number;
  readonly to: number;
  /** The text after the trigger character. */
  readonly query: string;
}

const MAX_LENGTH = 40;
/** Japanese text may directly precede the `@`, but the local part of an email address may not. */
const MENTION = /(?<![\p{sc=Latn}\d._+-])[@＠]([^\s@＠]*)$/u;
/** Excludes 件名:予定 and the port :8080, and requires two letters of an alphabet because of :D and :Þ. */
const EMOJI =
  /(?<!\p{L})[:：](?!(?!100$)\d+$)((?:[\p{LC}0-9_+-]{2}|\p{Lo})[\p{L}\p{M}\p{N}_+ー-]*)$/iu;
/** The rest of a text smiley: a nose, as in :-D, or a repeated mouth, as in :DD and :xD. */
const SMILEY = /^(?:[-_](?!1$).*|x?([bcdopsx])\1*|o_o)$/i;

/** Excludes C#, the issue number #12 and the label of a link. */
const CHANNEL = /(?<![\w#＃&/[])[#＃](?!\p{N}+$)([^\s#＃]*)$/u;

/** Matches only at the start of a message. */
const COMMAND = /^[/／]([^\s/／]*)$/;

/** Returns the token at the caret, unless it is in code or in a URL. */
export function tokenAt(text: string, caret: number): Token | null {
  const before = text.slice(Math.max(0, caret - MAX_LENGTH), caret);
  for (const [kind, pattern] of [
    ["command", COMMAND],
    ["person", MENTION],
    ["channel", CHANNEL],
    ["emoji", EMOJI],
  ] as const) {
    const found = pattern.exec(before);
    const query = found?.[1] ?? "";
    const from = caret - (found?.[0].length ?? 0);
    if (
      found &&
      (kind === "command" ? from === 0 : plainTextTest(text, true)(from)) &&
      (kind !== "emoji" || (mayStartShortcode(text, from) && !SMILEY.test(query.normalize("NFKC"))))
    ) {
      return { kind, from, to: caret, query };
    }
  }
  return null;
}

/** Returns the shortcode that ends at the caret, such as `:tada:`. A number needs a space before it. */
export function shortcodeAt(text: string, caret: number): { from: number; name: string } | null {
  const found = shortcodesIn(text, true).find(({ to }) => to === caret);
  return found && (/\P{N}/u.test(found.name) || !text[found.from - 1]?.trim())
    ? { from: found.from, name: found.name }
    : null;
}
