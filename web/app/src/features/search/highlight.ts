import type { ParsedText, Range } from "@kodama/chat/markdown";
import type { FileMatch, SearchResult } from "@kodama/client";
import { matchRanges } from "@kodama/ui/text";
import { parseQuery } from "./queryParser";

/** Only this many characters of a text are examined. */
const MAX_SCANNED_LENGTH = 8_000;
/** The context shown before the first match, and on both sides of a gap between two matches. */
const CONTEXT_BEFORE = 36;
const CONTEXT_AFTER = 240;

export interface Fragment {
  readonly text: string;
  readonly isMatch: boolean;
}

/**
 * Builds a one-line snippet of a search result without Markdown syntax: the whole text if it is
 * short, otherwise the context around the matches.
 */
export function highlightedSnippet(
  { content, matches = [] }: Pick<SearchResult, "content" | "matches">,
  read: (text: string) => Pick<ParsedText, "shown">,
): readonly Fragment[] {
  // The parser's offsets refer to the text after line endings are normalized.
  const chars = Array.from(content.slice(0, MAX_SCANNED_LENGTH));
  const typed = chars.map((char, i) => (char !== "\r" ? char : chars[i + 1] === "\n" ? "" : "\n"));
  const ends: number[] = [];
  for (const char of typed) {
    ends.push((ends.at(-1) ?? 0) + char.length);
  }
  const offsetOf = (char: number) => ends[Math.min(char, ends.length) - 1] ?? 0;
  const found = matches.map(([from, to]) => ({ from: offsetOf(from), to: offsetOf(to) }));
  const text = typed.join("");
  return snippetOf(joined(text, read(text).shown, found));
}

/** Like `highlightedSnippet`, for plain text in which the server reports no matches. */
export function highlightedSummary(summary: string, query: string): readonly Fragment[] {
  return snippetOf(highlightedName(summary.slice(0, MAX_SCANNED_LENGTH), query));
}

/** Like `highlightedSnippet`, for the plain text of a file. */
export function highlightedExcerpt({ excerpt, matches }: FileMatch): readonly Fragment[] {
  const whole = (text: string) => ({ shown: [{ from: 0, to: text.length }] });
  return highlightedSnippet({ content: excerpt, matches }, whole);
}

function snippetOf(pieces: readonly Fragment[]): readonly Fragment[] {
  return pieces.map((piece, at) => ({ ...piece, text: shortened(piece, at, pieces.length) }));
}

/** Highlights the query's words in a name, such as a file name. */
export function highlightedName(name: string, query: string): readonly Fragment[] {
  const ranges = parseQuery(query)
    .filter((part) => part.filter === undefined && !part.not)
    .flatMap(({ value }) => matchRanges(name, value))
    .sort(([a], [b]) => a - b);
  return joined(
    name,
    [{ from: 0, to: name.length }],
    ranges.map(([from, to]) => ({ from, to })),
  );
}

/** Splits the visible ranges of a text at match boundaries and joins them on one line. */
function joined(
  text: string,
  shown: readonly Range[],
  matches: readonly Range[],
): readonly Fragment[] {
  const pieces: Fragment[] = [];
  const add = (part: string, isMatch: boolean) => {
    const last = pieces.at(-1);
    const item = part.replace(/\s+/gu, " ");
    const added = last?.text.endsWith(" ") === false ? item : item.trimStart();
    if (last?.isMatch === isMatch) {
      pieces[pieces.length - 1] = { text: last.text + added, isMatch };
    } else if (added !== "") {
      pieces.push({ text: added, isMatch });
    }
  };
  let end = 0;
  for (const { from, to } of shown) {
    if (/[\n|]/.test(text.slice(end, from))) {
      add(" ", false);
    }
    end = from;
    for (const match of matches) {
      if (match.to > end && match.from < to) {
        const begin = Math.max(end, match.from);
        add(text.slice(end, begin), false);
        add(text.slice(begin, Math.min(to, match.to)), true);
        end = Math.min(to, match.to);
      }
    }
    add(text.slice(end, to), false);
    end = to;
  }
  return pieces;
}

function shortened({ text, isMatch }: Fragment, at: number, count: number): string {
  if (isMatch) {
    return text;
  }
  const isFirst = at === 0 && count > 1;
  const isLast = at === count - 1;
  if (isLast) {
    return text.length <= CONTEXT_AFTER + CONTEXT_BEFORE
      ? text
      : `${beginning(text, CONTEXT_AFTER)}…`;
  }
  if (text.length <= (isFirst ? CONTEXT_BEFORE : 2 * CONTEXT_BEFORE) + CONTEXT_BEFORE / 2) {
    return text;
  }
  return `${isFirst ? "" : `${beginning(text, CONTEXT_BEFORE)} `}… ${ending(text, CONTEXT_BEFORE)}`;
}

const words = new Intl.Segmenter(undefined, { granularity: "word" });

/** Returns about `length` characters from the start, ending at a word boundary. */
function beginning(text: string, length: number): string {
  let end = 0;
  for (const { index, segment } of words.segment(text.slice(0, 2 * length))) {
    if (index >= length) {
      break;
    }
    end = index + segment.length;
  }
  return text.slice(0, end).trimEnd();
}

/** Returns about `length` characters from the end, starting at a word boundary. */
function ending(text: string, length: number): string {
  const from = Math.max(0, text.length - 2 * length);
  for (const { index, segment } of words.segment(text.slice(from))) {
    if (from + index >= text.length - length && segment.trim() !== "") {
      return text.slice(from + index);
    }
  }
  return "";
}
