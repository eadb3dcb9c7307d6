import { expect, test } from "vitest";
import {
  DAYS,
  dayOf,
  daysAgo,
  filterAt,
  isCommitted,
  queryOf,
  withFilter,
  withValue,
} from "./filters";
import { parseQuery } from "./queryParser";
import { DEFAULT_VIEW } from "./view";

const writing = (text: string, caret = text.length) => filterAt(parseQuery(text), caret)?.filter;

test("a filter suggests values while it is being typed", () => {
  expect(writing("花見 from:")).toBe("from");
  expect(writing("from:mei")).toBe("from");
  expect(writing("from:mei ")).toBeUndefined();
  expect(writing("from: 花見", 5)).toBe("from");
  expect(writing("has:im")).toBe("has");
  expect(writing("has:image")).toBeUndefined();
  expect(writing("after:2026-12")).toBe("after");
  expect(writing("after:2026-12-01")).toBeUndefined();
  expect(writing('in:"春 花見"')).toBeUndefined();
  expect(writing("花見")).toBeUndefined();
});

test("a filter becomes a chip once it is complete, with spaces of any width", () => {
  const countCommitted = (text: string) =>
    parseQuery(text).filter((part) => isCommitted(part, text)).length;
  expect(
    ["from:mei 花見", "from：mei　花見", 'in:"春 花見"', "has:image"].map(countCommitted),
  ).toEqual([1, 1, 1, 1]);
  expect(["from:mei", 'in:"春 花', "花見 京都"].map(countCommitted)).toEqual([0, 0, 0]);
});

test("only what the server applies as a filter becomes a chip", () => {
  const isChip = (text: string) =>
    parseQuery(`${text} x`).some((part) => isCommitted(part, `${text} x`));
  const filters = ["after:2026-12", "after:2/29", "before:昨日", "after:2026年12月1日", "in:a"];
  const words = ["From:", "has:none", "after:5s", "after:2026-02-30", "after:2026-12-01T10:00"];
  expect(filters.filter(isChip)).toEqual(filters);
  expect(words.filter(isChip)).toEqual([]);
});

test("new filters are appended to the query", () => {
  expect(withFilter("", "from")).toBe("from:");
  expect(withFilter("花見 ", "in", "春 花見")).toBe('花見 in:"春 花見" ');
  expect(withFilter("花見", "has", "file")).toBe("花見 has:file ");
  expect(withFilter('module "a/b', "has", "file")).toBe('module "a/b" has:file ');
});

test("a selected value replaces the partial one", () => {
  const text = "-from:me 花見";
  const [part] = parseQuery(text);
  expect(part && withValue(text, part, "mei")).toBe("-from:mei 花見");
  const [open] = parseQuery('in:"春');
  expect(open && withValue('in:"春', open, "春 花見")).toBe('in:"春 花見" ');
});

test("relative dates use calendar days", () => {
  const now = new Date(2026, 2, 1, 23, 59);
  expect(DAYS.map((day) => dayOf(daysAgo(day, now)))).toEqual([
    "2026-03-01",
    "2026-02-28",
    "2026-02-22",
    "2026-02-01",
    "2025-03-01",
  ]);
});

test.each([
  ["plan is:", "is", "plan"],
  ["plan is:pin", "is", "plan"],
  ["plan -is:Pinned", undefined, "plan -is:Pinned"],
  ["ｉｓ：saved is:thread", undefined, "ｉｓ：saved is:thread"],
  ["this:saved", undefined, "this:saved"],
  ["plan from:me ", undefined, "plan from:me"],
])("%s suggests values for %s and searches for %s", (text, filter, query) => {
  expect(writing(text)).toBe(filter);
  expect(queryOf({ ...DEFAULT_VIEW, text })).toBe(query);
});

test("the Files tab adds its filter, also after an open quote", () => {
  const files = { ...DEFAULT_VIEW, tab: "files" } as const;
  expect(queryOf(files)).toBe("has:file");
  expect(queryOf({ ...files, text: '"the plan', type: "image" })).toBe('"the plan" has:image');
});
