import { type CodeSpan, codeIn } from "./code";
import { splitLines } from "./lines";
import { ADDRESS_START, urlEnd } from "./links";
import { memoized } from "./memoized";
import type { Range } from "./tree";

/** A part of a message that is meant literally: it contains no mention, emoji shortcode or emphasis. */
export type Span = CodeSpan | (Range & { readonly kind: "address" });

/**
 * Finds the code and the addresses (URLs, email addresses and scoped package names) of a message,
 * in order and in linear time. Everything between them is plain text. The server implements the
 * same rules, and `docs/wire/text.json` holds both to the same results. This module is loaded with
 * the Markdown parser, so startup code must use the plain text test in `parse.ts` instead.
 *
 * @param isTyping whether unclosed backticks open code
 */
export function tokenize(text: string, isTyping = false): readonly Span[] {
  return isTyping ? spansIn(text, true) : cachedSpans(text);
}

/** The parser and the searches for mentions and emoji ask for the same text in turn. */
const cachedSpans = memoized(1, (text) => spansIn(text, false));

function spansIn(text: string, isTyping: boolean): readonly Span[] {
  const lines = splitLines(text);
  const code = codeIn(text, lines, isTyping);
  const spans: Span[] = [...code];
  const firstUnderscore = text.search(/(?<!\w)_/);
  const starts = new RegExp(ADDRESS_START);
  let nextCode = 0;
  let line = 0;
  for (let start = starts.exec(text); start; start = starts.exec(text)) {
    const from = start.index;
    while ((code[nextCode]?.to ?? text.length) <= from) {
      nextCode++;
    }
    while ((lines[line]?.to ?? from) < from) {
      line++;
    }
    if ((code[nextCode]?.from ?? text.length) <= from) {
      continue;
    }
    const begin = starts.lastIndex;
    const isUrl = start[1] !== undefined;
    const to = isUrl
      ? urlEnd(text, begin, {
          endsAtPipe: lines[line]?.isTableRow === true || text[from - 1] === "<",
          mayBeEmphasized: firstUnderscore >= 0 && firstUnderscore < from,
        })
      : begin;
    if (!isUrl || to > begin) {
      spans.push({ kind: "address", from, to });
      starts.lastIndex = to;
    }
  }
  return spans.sort((a, b) => a.from - b.from);
}
