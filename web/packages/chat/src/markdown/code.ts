import type { Line } from "./lines";
import { ESCAPE } from "./markers";
import { UNSPACED_SCRIPTS } from "./scripts";
import type { Range } from "./tree";

/** Inline code or a fenced code block, including its backticks. */
export interface CodeSpan extends Range {
  readonly kind: "code";
  readonly isBlock: boolean;
  /** The number of block quotes around its first line. */
  readonly depth: number;
}

/** A run of backticks outside of code blocks. */
interface Run extends Range {
  readonly depth: number;
  /** Where the code that it opens has to end. Grows while the following lines are read. */
  readonly limit: { to: number };
}

const OPENING_FENCE = /^ {0,3}(`{3,})[ \t]*(?:[\w+#.-]{1,32}[ \t]*)?$/;
const CLOSING_FENCE = /^ {0,3}(`{3,})[ \t]*$/;
/** A blank line or a list item. */
const PARAGRAPH_BREAK = /^[ \t]*(?:$|(?:[-*]|\d{1,9}[.)])[ \t])/;

/**
 * Finds the code in a text. A run of backticks is closed by the next run of the same length: one or two
 * backticks within their paragraph, three or more anywhere before the next code block.
 */
export function codeIn(text: string, lines: readonly Line[], isTyping: boolean): CodeSpan[] {
  const spans: CodeSpan[] = [];
  const opensBlock = blockOpeners(lines);
  let runs: Run[] = [];
  let section = { to: 0 };
  let paragraph = { to: 0 };
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] as Line;
    const { depth, content, to } = line;
    const start = to - content.length;
    if (opensBlock[index]) {
      spans.push(...inlineCode(text, runs, isTyping));
      runs = [];
      section = { to };
      paragraph = { to };
      let last: Line;
      do {
        last = lines[++index] as Line;
      } while (last.depth !== depth || fence(CLOSING_FENCE, last) < fence(OPENING_FENCE, line));
      const end = text.lastIndexOf("`", last.to - 1) + 1;
      spans.push({ kind: "code", from: text.indexOf("`", start), to: end, isBlock: true, depth });
      continue;
    }
    const previous = lines[index - 1] ?? line;
    if (
      depth !== previous.depth ||
      line.isTableRow ||
      previous.isTableRow ||
      PARAGRAPH_BREAK.test(content)
    ) {
      paragraph = { to };
    }
    paragraph.to = to;
    section.to = to;
    for (const { index: at, 0: run } of content.matchAll(/`+/g)) {
      const limit = run.length < 3 ? paragraph : section;
      runs.push({ from: start + at, to: start + at + run.length, depth, limit });
    }
  }
  return [...spans, ...inlineCode(text, runs, isTyping)];
}

/** Returns the number of backticks of a fence, or 0 if the line is not a fence. */
function fence(pattern: RegExp, { content }: Line): number {
  return pattern.exec(content)?.[1]?.length ?? 0;
}

/** Returns for each line whether it is a fence that a later line of the same quote closes. */
function blockOpeners(lines: readonly Line[]): readonly boolean[] {
  const found = new Array<boolean>(lines.length);
  /** By quote depth: the longest closing fence below the current line. */
  const longest: number[] = [];
  for (let index = lines.length - 1; index >= 0; index--) {
    const line = lines[index] as Line;
    longest.length = line.depth + 1;
    const below = longest[line.depth] ?? 0;
    const length = fence(OPENING_FENCE, line);
    found[index] = length > 0 && length <= below;
    longest[line.depth] = Math.max(below, fence(CLOSING_FENCE, line));
  }
  return found;
}

function inlineCode(text: string, runs: readonly Run[], isTyping: boolean): CodeSpan[] {
  const closers = new Map<Run, Run | undefined>();
  const nextByLength = new Map<number, Run>();
  for (const run of runs.toReversed()) {
    closers.set(run, nextByLength.get(run.to - run.from));
    nextByLength.set(run.to - run.from, run);
  }
  const spans: CodeSpan[] = [];
  let end = 0;
  for (const run of runs) {
    const { from, depth, limit } = run;
    const closer = closers.get(run);
    const isClosed = closer !== undefined && closer.to <= limit.to;
    if (from >= end && (isClosed || isTyping) && !isLiteral(text, run)) {
      end = isClosed ? closer.to : limit.to;
      spans.push({ kind: "code", from, to: end, isBlock: false, depth });
    }
  }
  return spans;
}

/**
 * Whether backticks cannot open code: they are escaped, or a single one is an apostrophe (it`s), a
 * unit (5` 6`), quoted ("`") or part of an emoticon (´・ω・`).
 */
function isLiteral(text: string, { from, to }: Range): boolean {
  let backslashes = 0;
  while (text[from - backslashes - 1] === "\\") {
    backslashes++;
  }
  return (
    backslashes % 2 === 1 ||
    text[from - 1] === ESCAPE ||
    (to - from === 1 && (isBesideWord(text, from) || isInEmoticon(text, from)))
  );
}

function isBesideWord(text: string, at: number): boolean {
  const before = text[at - 1] ?? "";
  const after = text[at + 1] ?? "";
  return (
    [before, after].every((char) => /\p{L}/u.test(char) && !UNSPACED_SCRIPTS.test(char)) ||
    [before, after].every((char) => /["'“”「」]/.test(char)) ||
    (/[\p{L}\p{N}]/u.test(before) && /^\s?$/.test(after))
  );
}

function isInEmoticon(text: string, at: number): boolean {
  return (
    /´[^\s`]{0,8}$/.test(text.slice(Math.max(0, at - 9), at)) ||
    /^[^\s`]{0,8}´/.test(text.slice(at + 1, at + 10))
  );
}
