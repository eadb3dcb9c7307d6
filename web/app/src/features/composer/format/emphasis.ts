import { type Emphasis, emphasisIn, FIRST, LAST, PLACEHOLDER } from "../../../markdown/emphasis";
import { tokenize } from "../../../markdown/tokenize";
import type { Range } from "../../../markdown/tree";
import { LINE_PREFIX, linesOf, replace, type Selection, wrap } from "./selection";

type Kind = Emphasis["kind"];

const DELIMITERS = { strong: ["**"], emphasis: ["*", "_"], strike: ["~~"] } as const;

/**
 * Most delimiters count only at a word boundary. Inside a word or a Japanese sentence, a space makes
 * one. It stays when the emphasis is removed, because the user may have typed it.
 */
const PADDINGS = [
  ["", ""],
  [" ", ""],
  ["", " "],
  [" ", " "],
] as const;

/** Adds or removes emphasis. The renderer's own rules decide which delimiters work. */
export function toggleEmphasis(selection: Selection, kind: Kind): Selection {
  const { text, from, to } = selection;
  const existing = find(text, kind).filter(({ open, close }) => open.from < to && from < close.to);
  if (from === to) {
    return toggleAtCaret(selection, kind, existing[0]);
  }
  const isCovered = partsOf(selection).every((part) =>
    existing.some(({ open, close }) => open.from <= part.from && part.to <= close.to),
  );
  const plain = remove(selection, existing);
  if (isCovered) {
    return plain;
  }
  return partsOf(plain)
    .reverse()
    .reduce<Selection>((before, part, index) => {
      const next = { ...part, text: before.text };
      const after = wrap(next, ...delimitersFor(next, kind));
      return index === 0
        ? after
        : { ...after, to: before.to + after.text.length - before.text.length };
    }, plain);
}

/** Starts emphasis for the text that the user types next, or ends it. */
function toggleAtCaret(selection: Selection, kind: Kind, around: Emphasis | undefined): Selection {
  const { text, from } = selection;
  if (around) {
    const { close } = around;
    return /^[*_~]*$/.test(text.slice(from, close.to))
      ? { text, from: close.to, to: close.to }
      : remove(selection, [around]);
  }
  // Delimiters are only recognized around text, so the test uses a sample letter.
  const sample = { text: `${text.slice(0, from)}a${text.slice(from)}`, from, to: from + 1 };
  const open = find(sample.text, kind).find(
    ({ open, close }) => open.to <= from && from < close.from,
  );
  if (!open) {
    return wrap(selection, ...delimitersFor(sample, kind));
  }
  const close = { from: open.close.from - 1, to: open.close.to - 1 };
  const plain = remove(selection, [{ ...open, close }]);
  // The pair is empty, or its text ends with a space or comma, which belongs after the delimiter.
  const [typed] = partsOf({ ...plain, from: plain.from - (from - open.open.to) });
  const ended = typed ? toggleEmphasis({ ...plain, ...typed }, kind).text : plain.text;
  const caret = plain.to + ended.length - plain.text.length;
  return { text: ended, from: caret, to: caret };
}

/** Returns empty delimiters where emphasis is impossible, such as in code. */
function delimitersFor(part: Selection, kind: Kind): readonly [string, string] {
  const count = emphasisIn(masked(part.text), 0).length;
  const candidates = PADDINGS.flatMap(([before, after]) =>
    DELIMITERS[kind].map((mark) => [before + mark, mark + after] as const),
  );
  return (
    candidates.find((pair) => emphasisIn(masked(wrap(part, ...pair).text), 0).length > count) ?? [
      "",
      "",
    ]
  );
}

function remove(selection: Selection, all: readonly Emphasis[]): Selection {
  return all
    .flatMap(({ open, close }) => [open, close])
    .sort((a, b) => b.from - a.from)
    .reduce<Selection>((result, range) => replace(result, range), selection);
}

/** Returns the selected part of each line, without characters that emphasis cannot start or end with. */
function partsOf(selection: Selection): Range[] {
  const text = masked(selection.text);
  const others = emphasisIn(text, 0);
  const content = new RegExp(`(?=${FIRST.source}).*${LAST.source}`, "u");
  return linesOf(selection).flatMap((line) => {
    const start = Math.max(
      selection.from,
      line.from + (LINE_PREFIX.exec(line.line)?.[0].length ?? 0),
    );
    const found = content.exec(text.slice(start, Math.min(selection.to, line.to)));
    if (!found) {
      return [];
    }
    let from = start + found.index;
    let to = from + found[0].length;
    // Pairs must nest, so a part with one delimiter of a pair takes the other too.
    for (const { open, close } of others) {
      if ([open, close].some((mark) => from <= mark.from && mark.to <= to)) {
        from = Math.min(from, Math.max(line.from, open.from));
        to = Math.max(to, Math.min(line.to, close.to));
      }
    }
    return [{ from, to }];
  });
}

function find(text: string, kind: Kind): readonly Emphasis[] {
  return emphasisIn(masked(text), 0).filter((emphasis) => emphasis.kind === kind);
}

/** Hides code and addresses, in which delimiters do not count. */
function masked(text: string): string {
  const units = text.split("");
  for (const { from, to } of tokenize(text)) {
    units.fill(PLACEHOLDER, from, to);
  }
  return units.join("");
}
