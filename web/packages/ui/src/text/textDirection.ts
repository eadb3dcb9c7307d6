const RIGHT_TO_LEFT = /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{1e800}-\u{1efff}]/u;
const LETTER_OR_MARK = /[\p{L}\u200e\u200f]/u;

/** The parts of a message that do not show its language. Matching them needs no Markdown parser. */
const NEUTRAL = new RegExp(
  `(${[
    /```.*?```|``.+?``|`[^`\n]+`/, // code
    /(?<![\w.+-])[\w.+-]+(?::\/\/|@|\.[a-z]{2,}\/)[^\s)]*[^\s).,!?]/, // URLs and email addresses
    /(?<!\w)[@＠][\p{L}\p{N}\p{M}._-]+|\[#[^[\]\n]*\]/u, // mentions and channel links
    /:[\w+-]+:|\[[xX]\]|^\/[\w-]+/, // emoji shortcodes, checkboxes and slash commands
  ]
    .map(({ source }) => source)
    .join("|")})`,
  "gsu",
);

/**
 * Returns the `dir` attribute for message text, from its first letter outside mentions, code and
 * addresses. Where the browser would agree, the result is `auto`, so that each line keeps its own
 * direction. `docs/wire/direction.json` holds this and the server's `TextDirection` to the same results.
 *
 * @param shown the displayed text, if it is a summary of the source
 */
export function textDirection(source: string, shown = source): "ltr" | "rtl" | "auto" {
  if (!RIGHT_TO_LEFT.test(shown)) {
    return "auto";
  }
  const direction = ofProse(source);
  const isMisread =
    ofFirstLetter(shown) !== direction ||
    shown
      .split("\n")
      .some((line) => ofProse(line) === direction && ofFirstLetter(line) !== direction);
  return direction && isMisread ? direction : "auto";
}

/** Splits rendered text. The parts at odd indexes need a `<bdi>`, or they could set its direction. */
export function splitAtNeutral(text: string): readonly string[] {
  return RIGHT_TO_LEFT.test(text) ? text.split(NEUTRAL) : [text];
}

function ofProse(text: string) {
  return ofFirstLetter(text.replace(NEUTRAL, " "));
}

function ofFirstLetter(text: string): "ltr" | "rtl" | undefined {
  const letter = LETTER_OR_MARK.exec(text)?.[0];
  return letter === undefined ? undefined : RIGHT_TO_LEFT.test(letter) ? "rtl" : "ltr";
}
