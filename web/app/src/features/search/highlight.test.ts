import { loadParser, parseWithSource } from "@kodama/chat/markdown";
import { beforeAll, describe, expect, it, test } from "vitest";
import { highlightedExcerpt, highlightedName, highlightedSnippet } from "./highlight";

/** Returns the snippet with the matches in brackets. */
function shown(content: string, ...matches: [number, number][]): string {
  return highlightedSnippet({ content, matches }, parseWithSource)
    .map(({ text, isMatch }) => (isMatch ? `[${text}]` : text))
    .join("");
}

/** Returns a word's range, in code points. */
function at(content: string, word: string): [number, number] {
  const from = [...content.slice(0, content.indexOf(word))].length;
  return [from, from + [...word].length];
}

beforeAll(loadParser);

describe("a search snippet", () => {
  it("highlights whole characters", () => {
    expect(shown("🌸🌸花見は👨‍👩‍👧と", [2, 4])).toBe("🌸🌸[花見]は👨‍👩‍👧と");
    expect(shown("𠮷野家", [0, 1], [2, 3])).toBe("[𠮷]野[家]");
  });

  it("strips Markdown syntax", () => {
    for (const text of [
      "**花見**です",
      "~~花見~~です",
      "_花見_ です",
      "`花見`です",
      "- 花見です",
    ]) {
      expect(shown(text, at(text, "花見")), text).toBe(
        `${text.startsWith("-") ? "- " : ""}[花見]${text.includes(" です") ? " " : ""}です`,
      );
    }
    const link = "see [the plan](https://example.com/a) now";
    expect(shown(link, at(link, "plan"))).toBe("see the [plan] now");
  });

  it("shows the context around the matches in a long message", () => {
    const filler = "いろいろなことが書いてあります。".repeat(20);
    const text = `${filler}花見の場所${filler}花見の日${filler}`;
    const first = at(text, "花見");
    const second = first[0] + 5 + [...filler].length;
    const seen = shown(text, first, [second, second + 2]);
    expect(seen).toMatch(/^….{10,60}\[花見\]の場所.{10,60}….{10,60}\[花見\]の日.{100,300}…$/u);
    expect(seen.length).toBeLessThan(500);
  });

  it("shows a short message in full, and the start of a long one without matches", () => {
    expect(shown("short", [0, 5])).toBe("[short]");
    expect(shown("just so")).toBe("just so");
    expect(shown("word ".repeat(200))).toMatch(/^word .{200,260}…$/);
  });

  it("is a single line, whatever the line endings", () => {
    expect(shown("one\r\n\r\n🌸 two\nthree", [7, 8], [9, 12])).toBe("one [🌸] [two] three");
    expect(shown("| a | b |\n| --- | --- |\n| c | d |", [26, 27])).toBe("a b [c] d");
  });

  it("tolerates invalid ranges", () => {
    expect(shown("ab", [0, 1], [7, 9], [2, 2])).toBe("[a]b");
  });
});

test.each([
  ["花見の予算.xlsx", "予算 花見", "[花見]の[予算].xlsx"],
  ["Budget 2026.pdf", "-2026 budg in:Sales", "[Budg]et 2026.pdf"],
  ["plan.txt", "has:file", "plan.txt"],
  ["aaa", "aa a", "[aaa]"],
])("the file %j, found by %j, is shown as %j", (name, query, expected) => {
  const pieces = highlightedName(name, query);
  expect(pieces.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join("")).toBe(expected);
});

test("keeps the context before a match that is only slightly too far from the start", () => {
  const excerpt = `${"word ".repeat(12)}plan`;
  const [before] = highlightedExcerpt({ fileId: "1", excerpt, matches: [[60, 64]] });
  expect(before?.text).toBe(`… ${"word ".repeat(7)}`);
});
