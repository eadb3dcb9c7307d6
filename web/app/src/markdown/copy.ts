import {
  type Marks,
  type ParsedText,
  parseWithSource,
  type Range,
  sources,
  withoutMarkers,
} from "@kodama/chat/markdown";

const MESSAGES = "[data-typed]";
/** Marks interface text inside a message. */
const DECORATION = "[data-aside]";
/** The attribute that holds the source of a substituted element. */
const SOURCE_ATTRIBUTE = "data-for";

/**
 * Makes copying a message, or part of one, yield its source, including Markdown syntax, list
 * numbers, spaces and line breaks.
 */
export function installCopyHandler(): void {
  document.addEventListener("copy", (event) => {
    const selection = getSelection();
    if (
      event.defaultPrevented ||
      event.clipboardData === null ||
      selection === null ||
      selection.isCollapsed ||
      (event.target as Element | null)?.closest?.("input, textarea, [role=textbox]")
    ) {
      return;
    }
    const range = selection.getRangeAt(0);
    const texts = [...document.querySelectorAll(MESSAGES)]
      .filter((element) => range.intersectsNode(element))
      .map((element) => selectedIn(element, range));
    // Leave interface text, and text replaced by browser translation, to the browser.
    if (texts.some((text) => text !== "") && !texts.includes(null)) {
      const source = texts.filter((text) => text !== "").join("\n");
      event.clipboardData.setData("text/plain", withoutMarkers(source));
      event.clipboardData.setData("text/html", htmlOf(range, source));
      event.preventDefault();
    }
  });
}

function selectedIn(element: Element, range: globalThis.Range): string | null {
  const typed = sources.get(element);
  if (typed === undefined) {
    return null;
  }
  const reading = parseWithSource(typed.shown, typed.isNote);
  const { from, to, length } = shownIn(element, range);
  if (length !== lengthOf(reading.shown)) {
    return null;
  }
  return from === 0 && to === length ? typed.whole : sourceSlice(typed.shown, reading, from, to);
}

/** Returns the selected range of an element's visible characters, and their total count. */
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
    // For an element, the range offsets count children rather than characters.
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

/** Returns the number of source characters that a node shows or represents. */
function sizeOf(node: Node): number {
  if (node instanceof Element) {
    return node.nodeName === "BR" ? 1 : (node.getAttribute(SOURCE_ATTRIBUTE)?.length ?? 0);
  }
  return node.nodeValue?.length ?? 0;
}

function lengthOf(parts: readonly Range[]): number {
  return parts.reduce((sum, { from, to }) => sum + to - from, 0);
}

/** Returns the source of a half-open range of visible characters. */
export function sourceSlice(source: string, reading: ParsedText, from: number, to: number): string {
  if (from >= to) {
    return "";
  }
  const { shown, marks } = reading;
  let begin = sourceOffsetOf(shown, from);
  let end = sourceOffsetOf(shown, to - 1) + 1;
  if (source.slice(begin, end).includes("\n")) {
    // Whole lines include their leading and trailing syntax: `- `, `> ` or `|`.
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

/** Maps the index of a visible character to its source offset. */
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

/** Returns the delimiters inside a range whose counterpart is outside it. */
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

/**
 * Returns the selection as HTML for rich text targets, with structure and links but no styling.
 * The composer pastes the source instead of converting the HTML.
 */
function htmlOf(range: globalThis.Range, source: string): string {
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
  holder.setAttribute("data-as-typed", source);
  return holder.outerHTML;
}
