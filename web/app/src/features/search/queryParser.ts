import { type Filter, QUOTE } from "./query";

const FILTERS: readonly Filter[] = ["from", "in", "after", "before", "has", "is"];

/** The longest query that the server accepts, in code points. */
export const MAX_QUERY_LENGTH = 1_000;

/** The values of the filters that have a fixed set. */
export const KINDS = {
  has: ["file", "image", "link"],
  is: ["pinned", "saved", "thread"],
} as const;

/** A whitespace-separated token of a query. */
export interface QueryTerm {
  /** The token's range in the text, in UTF-16 code units. */
  readonly from: number;
  readonly to: number;
  /** Whether the token is negated with a minus. */
  readonly not: boolean;
  /** Absent for words. */
  readonly filter?: Filter;
  /** Without quotes. */
  readonly value: string;
  /** Whether the token has a closing quote. */
  readonly isClosed: boolean;
}

/** Matches a filter's name in letters of either width. */
const NAME = FILTERS.join("|").replace(
  /\w/g,
  (char) => `[${char}${String.fromCharCode(char.charCodeAt(0) + 0xfee0)}]`,
);
/** These quotes open a phrase only at the start of a term, because names can contain them. */
const BRACKET = "«»「」";
const TERM = new RegExp(
  `([-－](?=[^\\s\\-－]))?(?:(${NAME})[:：](?:[${QUOTE}]([^${QUOTE}]*)([${QUOTE}])?|([^\\s${QUOTE}]*))` +
    `|[${QUOTE}${BRACKET}]((?<=[${QUOTE}])[^${QUOTE}]*|[^${QUOTE}${BRACKET}]*)([${QUOTE}${BRACKET}])?` +
    `|([^\\s${QUOTE}]+))`,
  "giu",
);

/** Parses a query like the server does, into words, phrases and filters. */
export function parseQuery(text: string): readonly QueryTerm[] {
  return [...text.matchAll(TERM)].map((found) => {
    const [all, minus, name, quoted, quoteEnd, plain, phrase, phraseEnd, word] = found;
    const filter = FILTERS.find((filter) => filter === name?.normalize("NFKC").toLowerCase());
    return {
      from: found.index,
      to: found.index + all.length,
      not: minus !== undefined,
      ...(filter && { filter }),
      value: quoted ?? plain ?? phrase ?? word ?? "",
      isClosed: (quoteEnd ?? phraseEnd) !== undefined,
    };
  });
}

/** Whether a filter has no complete value yet. Searching for it as a word would find nothing. */
function isUnfinished({ filter, value }: QueryTerm): boolean {
  switch (filter) {
    case undefined:
      return false;
    case "has":
    case "is":
      return KINDS[filter].some(
        (kind) => kind !== value.toLowerCase() && kind.startsWith(value.toLowerCase()),
      );
    case "after":
    case "before":
      return /^\d{0,4}[-/.年]?$/u.test(value.normalize("NFKC"));
    default:
      return value.trim() === "";
  }
}

/**
 * Returns the query for the text of the search field. Filters that still lack their value are left
 * out, but only before the first and after the last word: between words they are pasted text. A long
 * text is shortened to fit, and keeps the filters that follow it.
 */
export function toServerQuery(typed: string): string {
  // The server rejects NUL and unpaired surrogates.
  const text = typed.replace(/[\p{Cc}\p{Cs}]/gu, " ");
  const parts = parseQuery(text);
  const words = parts.filter(({ filter }) => !filter);
  const start = words[0]?.from ?? 0;
  const end = words.at(-1)?.to ?? 0;
  const isOutside = ({ from }: QueryTerm) => from < start || from >= end;
  const requested = parts
    .filter((part) => isOutside(part) && isUnfinished(part))
    .reduceRight((rest, { from, to }) => withoutTerm(rest, from, to), text)
    .trim();
  if (!isTooLong(requested)) {
    return requested;
  }
  const filters = parts
    .filter((part) => part.from >= end && !isUnfinished(part))
    .flatMap(({ from, to }) => [...` ${text.slice(from, to)}`]);
  const stored = filters.length < MAX_QUERY_LENGTH / 2 ? filters : [];
  return [...[...requested].slice(0, MAX_QUERY_LENGTH - stored.length), ...stored].join("");
}

/** Whether only the beginning of a text can be searched for. */
export function isTooLong(text: string): boolean {
  return [...text.trim()].length > MAX_QUERY_LENGTH;
}

/** Removes a range from a text and collapses the whitespace around it. */
export function withoutTerm(text: string, from: number, to: number): string {
  const before = text.slice(0, from).trimEnd();
  const after = text.slice(to).trimStart();
  return before === "" || after === "" ? before + after : `${before} ${after}`;
}
