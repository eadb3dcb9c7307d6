import { tokenize } from "../../../markdown/tokenize";
import type { FormatShortcut } from "../../../ui/shortcuts";
import { toggleEmphasis } from "./emphasis";
import { LINE_PREFIX, linesOf, replace, type Selection, wrap } from "./selection";

export type Format = FormatShortcut | "checklist";

/** Adds a format's Markdown to the selection, or removes it if it is already there. */
export function toggleFormat(selection: Selection, format: Format): Selection {
  switch (format) {
    case "bold":
      return toggleEmphasis(selection, "strong");
    case "italic":
      return toggleEmphasis(selection, "emphasis");
    case "strike":
      return toggleEmphasis(selection, "strike");
    case "code":
    case "codeBlock":
      return removeCode(selection) ?? addCode(selection, format === "codeBlock");
    case "link":
      return addLink(selection);
    case "quote":
      return toggleQuote(selection);
    case "bullets":
      return toggleList(selection, /^[-*] $/, () => "- ");
    case "numbers":
      return toggleList(selection, /^\d/, (index) => `${index + 1}. `);
    case "checklist":
      return toggleList(selection, /] $/, () => "- [ ] ");
  }
}

function addCode(selection: Selection, isBlock: boolean): Selection {
  const { text, from, to } = selection;
  const code = text.slice(from, to);
  const longest = Math.max(0, ...(code.match(/`+/g) ?? []).map(({ length }) => length));
  if (isBlock || code.includes("\n")) {
    const fence = "`".repeat(Math.max(3, longest + 1));
    const gap = (at: number) => ((text[at] ?? "\n") === "\n" ? "" : "\n");
    return wrap(selection, `${gap(from - 1)}${fence}\n`, `\n${fence}${gap(to)}`);
  }
  const ticks = "`".repeat(longest + 1);
  const gap = longest > 0 ? " " : "";
  return wrap(selection, ticks + gap, gap + ticks);
}

/** Returns undefined outside code. A caret at the end of inline code only leaves it. */
function removeCode(selection: Selection): Selection | undefined {
  const { text, from, to } = selection;
  const span = tokenize(text).find(
    (span) =>
      span.kind === "code" &&
      span.from <= from &&
      to <= span.to &&
      span.from < to &&
      from < span.to,
  );
  if (span?.kind !== "code") {
    const pair = { from: from - 1, to: to + 1 };
    return text.slice(pair.from, pair.to) === "``" ? replace(selection, pair) : undefined;
  }
  const code = text.slice(span.from, span.to);
  const start = span.from + (span.isBlock ? code.indexOf("\n") + 1 : code.search(/[^`]/));
  const end = Math.max(
    start,
    span.from + (span.isBlock ? code.lastIndexOf("\n") : code.search(/`+$/)),
  );
  if (from === end && !span.isBlock) {
    return { text, from: span.to, to: span.to };
  }
  return replace(replace(selection, { from: end, to: span.to }), { from: span.from, to: start });
}

/** Selects the part of the link that the user still has to fill in. */
function addLink(selection: Selection): Selection {
  const { text, from, to } = selection;
  if (/^https?:\/\/\S+$/.test(text.slice(from, to))) {
    return { ...wrap(selection, "[](", ")"), from: from + 1, to: from + 1 };
  }
  const link = wrap(selection, "[", "](https://)");
  return from === to
    ? link
    : { ...link, from: link.to + "](".length, to: link.to + "](https://".length };
}

function toggleQuote(selection: Selection): Selection {
  const lines = linesOf(selection);
  const isQuoted = lines.every(({ line }) => line.startsWith("> "));
  return lines.reduceRight(
    (result, { from, line }) =>
      replace(result, { from, to: line.startsWith("> ") ? from + 2 : from }, isQuoted ? "" : "> "),
    selection,
  );
}

function toggleList(
  selection: Selection,
  pattern: RegExp,
  markerAt: (index: number) => string,
): Selection {
  const markers = linesOf(selection).map(({ from, line }) => {
    const [prefix = "", indent = "", marker = ""] = LINE_PREFIX.exec(line) ?? [];
    return { from: from + indent.length, to: from + prefix.length, marker };
  });
  const isList = markers.every(({ marker }) => pattern.test(marker));
  // Numbers continue those of the previous line.
  const previous = Number(
    /(?:^|\n) *(\d{1,8})[.)] .*\n *$/.exec(selection.text.slice(0, markers[0]?.from))?.[1] ?? 0,
  );
  return markers.reduceRight((result, range, index) => {
    const staysChecked = !isList && /x/i.test(range.marker) && pattern.test(range.marker);
    return staysChecked ? result : replace(result, range, isList ? "" : markerAt(previous + index));
  }, selection);
}
