/** The filters of a search query. `queryParser.ts` parses queries. */
export type Filter = "from" | "in" | "after" | "before" | "has" | "is";

export const QUOTE = '"“”„＂';

/** Formats a filter. A value that contains whitespace is quoted; values cannot contain quotes. */
export function formatFilter(filter: Filter, value: string): string {
  const [longest = ""] = value
    .split(new RegExp(`[${QUOTE}]`, "u"))
    .map((piece) => piece.trim())
    .sort((a, b) => b.length - a.length);
  return `${filter}:${/\s/u.test(longest) ? `"${longest}"` : longest}`;
}
