/** The filters of a search query. `features/search/parts.ts` parses queries. */
export type Filter = "from" | "in" | "after" | "before" | "has";

export const QUOTE = '"“”„＂';

/** How a filter is written; what has blanks in it stands in quotes, which have none in them. */
export function formatFilter(filter: Filter, value: string): string {
  const [longest = ""] = value
    .split(new RegExp(`[${QUOTE}]`, "u"))
    .map((piece) => piece.trim())
    .sort((a, b) => b.length - a.length);
  return `${filter}:${/\s/u.test(longest) ? `"${longest}"` : longest}`;
}
