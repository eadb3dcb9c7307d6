import type { FoundMessage } from "@kodama/client";
import type { Range, Reading } from "../../markdown/tree";
import { placesOf } from "../../text/fold";
import { partsOf } from "./queryParser";

/** Longer texts are looked through up to here. */
const MOST = 8_000;
/** How much is shown before the first match, and on both sides of a gap between two. */
const AROUND = 36;
const AFTER = 240;

export interface Piece {
  readonly text: string;
  readonly isMatch: boolean;
}

/**
 * What to show of a found message in one line, without the marks of its text: all of a short one,
 * otherwise what is around the matches.
 */
export function passage(
  { content, matches = [] }: Pick<FoundMessage, "content" | "matches">,
  read: (text: string) => Pick<Reading, "shown">,
): readonly Piece[] {
  // The places of a text that is read are those after this.
  const letters = Array.from(content.slice(0, MOST));
  const typed = letters.map((letter, i) =>
    letter !== "\r" ? letter : letters[i + 1] === "\n" ? "" : "\n",
  );
  const ends: number[] = [];
  for (const letter of typed) {
    ends.push((ends.at(-1) ?? 0) + letter.length);
  }
  const place = (letter: number) => ends[Math.min(letter, ends.length) - 1] ?? 0;
  const found = matches.map(([from, to]) => ({ from: place(from), to: place(to) }));
  const text = typed.join("");
  const pieces = joined(text, read(text).shown, found);
  return pieces.map((piece, at) => ({ ...piece, text: shortened(piece, at, pieces.length) }));
}

/** A name, such as a file's, with what was looked for in it. */
export function named(name: string, query: string): readonly Piece[] {
  const places = partsOf(query)
    .filter((part) => part.filter === undefined && !part.not)
    .flatMap(({ value }) => placesOf(name, value))
    .sort(([a], [b]) => a - b);
  return joined(
    name,
    [{ from: 0, to: name.length }],
    places.map(([from, to]) => ({ from, to })),
  );
}

/** What is shown of a text, cut where a match begins or ends; on one line. */
function joined(
  text: string,
  shown: readonly Range[],
  matches: readonly Range[],
): readonly Piece[] {
  const pieces: Piece[] = [];
  const add = (part: string, isMatch: boolean) => {
    const last = pieces.at(-1);
    const one = part.replace(/\s+/gu, " ");
    const added = last?.text.endsWith(" ") === false ? one : one.trimStart();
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

function shortened({ text, isMatch }: Piece, at: number, count: number): string {
  if (isMatch) {
    return text;
  }
  const isFirst = at === 0 && count > 1;
  const isLast = at === count - 1;
  if (isLast) {
    return text.length <= AFTER + AROUND ? text : `${beginning(text, AFTER)}…`;
  }
  if (text.length <= (isFirst ? AROUND : 2 * AROUND) + AROUND / 2) {
    return text;
  }
  return `${isFirst ? "" : `${beginning(text, AROUND)} `}… ${ending(text, AROUND)}`;
}

const words = new Intl.Segmenter(undefined, { granularity: "word" });

/** About that many letters, up to the end of a word. */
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

/** The same from the beginning of a word. */
function ending(text: string, length: number): string {
  const from = text.length - 2 * length;
  for (const { index, segment } of words.segment(text.slice(from))) {
    if (index >= length && segment.trim() !== "") {
      return text.slice(from + index);
    }
  }
  return "";
}
