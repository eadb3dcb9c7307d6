import type { ResolvedPos } from "prosemirror-model";
import { nodes } from "../schema";

/** Any character that may be part of Markdown, an address, a mention or an emoji shortcode. */
const SYNTAX = /[^\p{L}\p{N}\p{M} ,.;!?'’、。「」！？]/u;

/**
 * Whether a text that is typed at a position cannot change how a message is parsed: it has no syntax,
 * and ordinary words or the edges of the line separate it from all syntax and formatting.
 */
export function continuesProse($pos: ResolvedPos, text: string): boolean {
  const { parent, parentOffset, nodeBefore, nodeAfter } = $pos;
  const isUnformatted = [nodeBefore, nodeAfter].every(
    (node) => !node || (node.isText && node.marks.length === 0),
  );
  if (parent.type !== nodes.paragraph || !isUnformatted || SYNTAX.test(text)) {
    return false;
  }
  const before = nodeBefore?.text?.split(SYNTAX).at(-1) ?? "";
  const after = nodeAfter?.text?.split(SYNTAX, 1)[0] ?? "";
  return (
    / \p{L}/u.test(before.length === parentOffset ? ` ${before}` : before) &&
    (after.includes(" ") || parentOffset + after.length === parent.content.size)
  );
}
