import { sanitizeText } from "../drafts/sanitize";
import { joinContent, type PastedBlock } from "./paste";

/** Unsent input: the typed text, and the tables and long texts that were pasted beside it. */
export interface Draft {
  readonly text: string;
  readonly blocks: readonly PastedBlock[];
}

/** A closed code block. The groups are its quote markers, its fence and its code. */
const CODE_BLOCK = /^((?:> ?)*) {0,3}(`{3,})[\w+#. \t-]*\n([\s\S]*?)^\1 {0,3}\2`*[ \t]*$/gm;

/** The text of a draft as it is stored and sent. */
export function contentOf(draft: Draft): string {
  return sanitizeText(joinContent(draft));
}

/** Does not use the Markdown parser, which may not be loaded when the user presses Enter. */
export function hasEmptyCodeBlock(content: string): boolean {
  return [...content.matchAll(CODE_BLOCK)].some(
    ([, quote = "", , code = ""]) => code.replaceAll(quote.trim(), "").trim() === "",
  );
}

/** The protocol counts Unicode code points; a lone surrogate is one. */
export function codePoints(text: string): number {
  return [...text].length;
}
