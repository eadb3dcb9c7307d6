import { parseWithSource } from "./parse";
import type { Marks, ParsedText, Range } from "./tree";

/** What was typed for an element of the page. */
interface SourceText {
  readonly whole: string;
  /** Of a long text, the part that is shown. */
  readonly shown: string;
}

const sources = new WeakMap<Element, SourceText>();
const MESSAGES = "[data-typed]";
/** What the page says among people's words. */
const DECORATION = "[data-aside]";
/** What is shown in place of a part of them, which the attribute has. */
const SOURCE_ATTRIBUTE = "data-for";

export function registerSource(element: Element, typed: SourceText): void {
  sources.set(element, typed);
}

/** Copies messages, and parts of them, as they were typed: with their marks, numbers, blanks and breaks. */
export function installCopyHandler(): void {
  document.addEventListener("copy", (event) => {
    const selection = getSelection();
    if (
      event.defaultPrevented ||
      event.clipboardData === null ||
      selection === null ||
      selection.isCollapsed ||
      (event.target as Element | null)?.closest?.("input, textarea")
    ) {
      return;
    }
    const range = selection.getRangeAt(0);
    const texts = [...document.querySelectorAll(MESSAGES)]
      .filter((element) => range.intersectsNode(element))
      .map((element) => selectedIn(element, range));
    // The browser copies what the page says itself, and what a translator has put in the place of a text.
    if (texts.some((text) => text !== "") && !texts.includes(null)) {
      event.clipboardData.setData("text/plain", texts.filter((text) => text !== "").join("\n"));
      event.clipboardData.setData("text/html", htmlOf(range));
      event.preventDefault();
    }
  });
}

function selectedIn(element: Element, range: globalThis.Range): string | null {
  const typed = sources.get(element);
  if (typed === undefined) {
    return null;
  }
  const reading = parseWithSource(typed.shown);
  const { from, to, length } = shownIn(element, range);
  if (length !== lengthOf(reading.shown)) {
    return null;
  }
  return from === 0 && to === length ? typed.whole : sourceSlice(typed.shown, reading, from, to);
}

/** Which of the characters that an element shows are selected, and how many there are. */
function shownIn(element: Element, range: globalThis.Range) {
  const nodes = document.createTreeWalker(
    element,
    NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT,
    (node) =>
      (node instanceof Element && node.matches(DECORATION)) ||
      node.parentElement?.hasAttribute(SOURCE_ATTRIBUTE)
        ? NodeFilter.FILTER_REJECT
        : NodeFilter.FILTER_ACCEPT,
  );
  let length = 0;
  let from = Number.POSITIVE_INFINITY;
  let to = 0;
  for (let node = nodes.nextNode(); node; node = nodes.nextNode()) {
    const size = sizeOf(node);
    // In an element, these count its children.
    const isText = node instanceof Text;
    const begin = isText && node === range.startContainer ? range.startOffset : 0;
    const end = isText && node === range.endContainer ? range.endOffset : size;
    if (begin < end && range.intersectsNode(node)) {
      from = Math.min(from, length + begin);
      to = length + end;
    }
    length += size;
  }
  return { from: Math.min(from, to), to, length };
}

/** How many characters of the text it shows, or stands for. */
function sizeOf(node: Node): number {
  if (node instanceof Element) {
    return node.nodeName === "BR" ? 1 : (node.getAttribute(SOURCE_ATTRIBUTE)?.length ?? 0);
  }
  return node.nodeValue?.length ?? 0;
}

function lengthOf(parts: readonly Range[]): number {
  return parts.reduce((sum, { from, to }) => sum + to - from, 0);
}

/** What was typed for the characters shown from one to before another. */
export function sourceSlice(source: string, reading: ParsedText, from: number, to: number): string {
  if (from >= to) {
    return "";
  }
  const { shown, marks } = reading;
  let begin = sourceOffsetOf(shown, from);
  let end = sourceOffsetOf(shown, to - 1) + 1;
  if (source.slice(begin, end).includes("\n")) {
    // Whole lines take along what they begin and end with: `- `, `> ` or `|`.
    const before = from === 0 ? 0 : sourceOffsetOf(shown, from - 1) + 1;
    const after = to === lengthOf(shown) ? source.length : sourceOffsetOf(shown, to);
    const lineEnd = source.indexOf("\n", end);
    begin = Math.max(before, source.lastIndexOf("\n", begin - 1) + 1);
    end = Math.min(after, lineEnd < 0 ? source.length : lineEnd);
  }
  for (const { open, close } of [...marks].sort((a, b) => a.close.to - b.close.to)) {
    if (open.from >= begin && close.from === end) {
      end = close.to;
    }
  }
  for (const { open, close } of [...marks].sort((a, b) => b.open.from - a.open.from)) {
    if (close.to <= end && open.to === begin) {
      begin = open.from;
    }
  }
  return without(unpairedMarks(marks, begin, end), source, begin, end);
}

/** Where the character stands that is shown as the one of that number. */
function sourceOffsetOf(shown: readonly Range[], index: number): number {
  let left = index;
  for (const { from, to } of shown) {
    if (left < to - from) {
      return from + left;
    }
    left -= to - from;
  }
  return shown.at(-1)?.to ?? 0;
}

/** Marks within a part whose other half is outside. */
function unpairedMarks(marks: readonly Marks[], begin: number, end: number): readonly Range[] {
  const within = ({ from, to }: Range) => from >= begin && to <= end;
  return marks
    .filter(({ open, close }) => within(open) !== within(close))
    .map(({ open, close }) => (within(open) ? open : close))
    .sort((a, b) => a.from - b.from);
}

function without(parts: readonly Range[], source: string, begin: number, end: number): string {
  let text = "";
  let at = begin;
  for (const { from, to } of parts) {
    text += source.slice(at, from);
    at = to;
  }
  return text + source.slice(at, end);
}

/** For programs that take more than text: structure and links, and nothing of how the page looks. */
function htmlOf(range: globalThis.Range): string {
  const holder = document.createElement("div");
  holder.append(range.cloneContents());
  for (const element of holder.querySelectorAll(`${DECORATION}, button, svg, img`)) {
    element.remove();
  }
  for (const element of holder.querySelectorAll("*")) {
    for (const name of element.getAttributeNames()) {
      if (name !== "href" && name !== "start") {
        element.removeAttribute(name);
      }
    }
  }
  return holder.innerHTML;
}
