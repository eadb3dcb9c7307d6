import type { CodeSpan } from "./code";
import { quotePrefix } from "./lines";
import type { Range } from "./tree";

/**
 * Returns a text of the same length in which the Markdown parser finds exactly the given code: other
 * backticks and the content of the code are replaced, and inline code is on one line.
 */
export function maskCode(source: string, code: readonly CodeSpan[]): string {
  let masked = "";
  for (const span of code) {
    const { from, to, isBlock } = span;
    const start = isBlock ? source.lastIndexOf("\n", from) + 1 : from;
    masked += source.slice(masked.length, start).replaceAll("`", "x");
    masked += isBlock
      ? maskBlock(source.slice(start, to), span.depth)
      : `\`${"x".repeat(to - from - 2)}\``;
  }
  return masked + source.slice(masked.length).replaceAll("`", "x");
}

/** Replaces the characters of some ranges, which may overlap, with a letter. */
export function withMasks(text: string, ranges: readonly Range[]): string {
  let masked = "";
  for (const { from, to } of ranges.toSorted((a, b) => a.from - b.from)) {
    masked = (masked + text.slice(masked.length, from)).padEnd(Math.min(to, text.length), "x");
  }
  return masked + text.slice(masked.length);
}

function maskBlock(block: string, depth: number): string {
  const lines = block.split("\n").map((line) => {
    const { length } = quotePrefix(line, depth);
    return { prefix: line.slice(0, length), content: line.slice(length) };
  });
  const indent = " ".repeat(lines[0]?.content.indexOf("`") ?? 0);
  // A list item can hold the block only if all of its lines are indented.
  const isIndented = lines.every(({ content }) => content === "" || content.startsWith(indent));
  return lines
    .map(({ prefix, content }, index) => {
      if (index === 0) {
        return prefix + (isIndented ? content : content.replace(/^( +)(`+)/, "$2$1"));
      }
      return prefix + (index === lines.length - 1 ? content : content.replace(/\S/g, "x"));
    })
    .join("\n");
}

/** Returns what inline code shows: no backticks, no quote markers, and no padding on both sides. */
export function inlineContent(source: string, { from, to, depth }: CodeSpan): readonly Range[] {
  const typed = source.slice(from, to);
  const ticks = typed.search(/[^`]/);
  let at = from + ticks;
  const parts = typed
    .slice(ticks, -ticks)
    .split(/(?<=\n)/)
    .map((line, index) => {
      const start = at + (index === 0 ? 0 : quotePrefix(line.replace("\n", ""), depth).length);
      at += line.length;
      return { from: start, to: at };
    })
    .filter((part) => part.from < part.to);
  const content = parts.map((part) => source.slice(part.from, part.to)).join("");
  const padding =
    /^[ \n]/.test(content) && /[ \n]$/.test(content) && /[^ \n]/.test(content) ? 1 : 0;
  return parts.map((part, index) => ({
    from: part.from + (index === 0 ? padding : 0),
    to: part.to - (index === parts.length - 1 ? padding : 0),
  }));
}
