import type { Key } from "@kodama/ui/i18n";
import { type Filter, formatFilter, QUOTE } from "./query";
import { KINDS, type QueryTerm, toServerQuery } from "./queryParser";
import type { SearchView } from "./view";

/** The filters offered as chips. One without a value prompts for it next. */
export const SUGGESTED_FILTERS = [
  { filter: "from", value: undefined, label: "search.filter.from" },
  { filter: "from", value: "me", label: "search.kind.me" },
  { filter: "in", value: undefined, label: "search.filter.in" },
  { filter: "after", value: undefined, label: "search.filter.after" },
  { filter: "before", value: undefined, label: "search.filter.before" },
  { filter: "has", value: "file", label: "search.kind.file" },
  { filter: "has", value: "image", label: "search.kind.image" },
  { filter: "has", value: "link", label: "search.kind.link" },
  { filter: "is", value: "pinned", label: "search.kind.pinned" },
  { filter: "is", value: "saved", label: "search.kind.saved" },
  { filter: "is", value: "thread", label: "search.kind.thread" },
] as const satisfies readonly { filter: Filter; value: string | undefined; label: Key }[];

/** Returns the filter whose value is being typed at the caret. */
export function filterAt(parts: readonly QueryTerm[], caret: number): QueryTerm | undefined {
  const part = parts.find(({ filter, to }) => filter && to === caret);
  return part && !part.isClosed && !isComplete(part) ? part : undefined;
}

/** Whether a filter's value is complete and needs no suggestions. */
export function isComplete({ filter, value }: QueryTerm): boolean {
  switch (filter) {
    case "has":
    case "is":
      return (KINDS[filter] as readonly string[]).includes(value.toLowerCase());
    case "after":
    case "before":
      return /^\d{4}\D\d{1,2}\D\d{1,2}/u.test(value.normalize("NFKC"));
    default:
      return false;
  }
}

/** The date formats that the server accepts. */
const DAY_NAME = /^(today|yesterday|今日|本日|昨日|きのう|きょう|一昨日|おととい)$/u;
const DAY = /^(?:(\d{4})[-/.年])?(\d{1,2})[-/.月](\d{1,2})日?$|^(\d{4})[-/.年](\d{1,2})月?$/u;
const LEAP_YEAR = "2000";

/** Whether the server applies it as a filter. Otherwise it searches for its text. */
function isAccepted(part: QueryTerm): boolean {
  const value = part.value.normalize("NFKC").trim().toLowerCase();
  switch (part.filter) {
    case undefined:
      return false;
    case "has":
    case "is":
      return isComplete(part);
    case "after":
    case "before": {
      const found = DAY.exec(value) ?? [];
      const month = Number(found[2] ?? found[5]) - 1;
      const date = new Date(Number(found[1] ?? LEAP_YEAR), month, Number(found[3] ?? 1));
      return date.getMonth() === month || DAY_NAME.test(value);
    }
    default:
      return value !== "";
  }
}

/**
 * Whether the user has finished typing a filter: whitespace of any width follows, or its quote is
 * closed.
 */
export function isCommitted(part: QueryTerm, text: string): boolean {
  return (
    isAccepted(part) && (isComplete(part) || part.isClosed || /^\s/u.test(text.slice(part.to)))
  );
}

/** Appends a filter to a query. Without a value, the user types it next. */
export function withFilter(text: string, filter: Filter, value?: string): string {
  // An unclosed quote would swallow the filter.
  const isOpen = [...text].filter((char) => QUOTE.includes(char)).length % 2 === 1;
  const before = text.trimEnd() + (isOpen ? '"' : "");
  const added = value === undefined ? `${filter}:` : `${formatFilter(filter, value)} `;
  return before === "" ? added : `${before} ${added}`;
}

/** Returns the query to send. The Files tab adds its filter. */
export function queryOf({ text, tab, type }: SearchView): string {
  const kind = type === "image" ? "image" : "file";
  return toServerQuery(tab === "files" ? withFilter(text, "has", kind) : text);
}

/** Completes a partially typed filter with a value. */
export function withValue(
  text: string,
  { filter, not, from, to }: QueryTerm,
  value: string,
): string {
  const whole = filter ? `${not ? "-" : ""}${formatFilter(filter, value)}` : value;
  return `${text.slice(0, from)}${whole} ${text.slice(to).trimStart()}`;
}

/** Formats a date for a query. */
export function dayOf(date: Date): string {
  const two = (number: number) => String(number).padStart(2, "0");
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
}

/** Common relative dates, most recent first, as days or months ago. */
export const DAYS = [
  { label: "history.today", days: 0, months: 0 },
  { label: "history.yesterday", days: 1, months: 0 },
  { label: "search.day.week", days: 7, months: 0 },
  { label: "search.day.month", days: 0, months: 1 },
  { label: "search.day.year", days: 0, months: 12 },
] as const;

export function daysAgo({ days, months }: (typeof DAYS)[number], now: Date): Date {
  return new Date(now.getFullYear(), now.getMonth() - months, now.getDate() - days);
}
