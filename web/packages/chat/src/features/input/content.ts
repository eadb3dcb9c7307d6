/** The size limit of a shared note, in UTF-8. */
export const MAX_NOTE_BYTES = 32_768;

/** A closed code block. The groups are its quote markers, its fence and its code. */
const CODE_BLOCK = /^((?:> ?)*) {0,3}(`{3,})[\w+#. \t-]*\n([\s\S]*?)^\1 {0,3}\2`*[ \t]*$/gm;

/** Does not use the Markdown parser, which may not be loaded when the user presses Enter. */
export function hasEmptyCodeBlock(content: string): boolean {
  return [...content.matchAll(CODE_BLOCK)].some(
    ([, quote = "", , code = ""]) => code.replaceAll(quote.trim(), "").trim() === "",
  );
}

/** Whether a text ends inside a code block. Backticks in the middle of a sentence open none. */
export function isCodeBlockOpen(text: string): boolean {
  const parts = text.split(/`{3,}/);
  const before = parts.at(-2) ?? "";
  const startsLine = /^(?: *> )* *$/.test(before.slice(before.lastIndexOf("\n") + 1));
  const isOwnLine = startsLine && (parts.length === 2 || before.includes("\n"));
  return parts.length % 2 === 0 && (isOwnLine || /^ *(?:\n|$)/.test(parts.at(-1) ?? ""));
}

/**
 * Trims surrounding whitespace. Keeps the leading indentation of text with several lines or cells,
 * because it aligns the first one.
 */
export function trimContent(content: string): string {
  const text = content.trimEnd().replace(/^(?:[^\S\n]*\n)+/, "");
  return /[\n\t]\s*\S/.test(text) ? text : text.trim();
}

/** The protocol counts Unicode code points; a lone surrogate is one. */
export function codePoints(text: string): number {
  return [...text].length;
}
