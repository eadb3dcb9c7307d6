import { describe, expect, it } from "vitest";
import { mergeLines } from "../../src/changes/line-merge.js";

/** In these texts, `|` is a line break. */
function merge(base: string, ours: string, theirs: string) {
  const [a = "", b = "", c = ""] = [base, ours, theirs].map((text) => text.replaceAll("|", "\n"));
  const { text, hasConflict } = mergeLines(a, b, c);
  return [text.replaceAll("\n", "|"), hasConflict];
}

describe("two edits", () => {
  it.each([
    [
      "adjacent checkboxes",
      "- [ ] a|- [ ] b",
      "- [x] a|- [ ] b",
      "- [ ] a|- [x] b",
      "- [x] a|- [x] b",
    ],
    ["equal items", "- [ ] a|- [ ] a", "- [x] a|- [ ] a", "- [ ] a|- [x] a", "- [x] a|- [x] a"],
    ["one checkbox", "- [ ] a|b", "- [x] a|b", "- [x] a|c", "- [x] a|c"],
    ["two appends", "a", "a|b", "a|c", "a|c|b"],
    ["two code blocks", "a", "a|```|b|```", "a|```|c|```", "a|```|c|```|```|b|```"],
    ["adjacent lines", "a|b", "a1|b", "a|b1", "a1|b1"],
    ["an edit and an append", "a|b", "a|b1", "a|b|c", "a|b1|c"],
    ["an insertion above an edit", "a|plan", "a|new|plan B", "a1|plan", "a1|new|plan B"],
    ["a deletion beside an edit", "a|b|c", "a|c", "a|b|c1", "a|c1"],
    ["one line in two places", "a|b|c", "a|TBD|b|c", "a|b|TBD|c", "a|TBD|b|TBD|c"],
    ["other line endings", "a\r|b", "a1|b", "a\r|b\r|c", "a1|b|c"],
  ])("should merge without a conflict: %s", (_, base, ours, theirs, expected) => {
    expect(merge(base, ours, theirs)).toEqual([expected, false]);
  });

  it.each([
    ["both edit it", "a|at 9|b", "a|at 10|b", "a|at 11|b", "a|at 11|at 10|b"],
    ["we delete it", "a|at 9|b", "a|b", "a|at 11|b", "a|at 11|b"],
    ["they delete it", "a|at 9|b", "a|at 10|b", "a|b", "a|at 10|b"],
  ])("should keep each version of a line if %s", (_, base, ours, theirs, expected) => {
    expect(merge(base, ours, theirs)).toEqual([expected, true]);
  });
});

/** Returns a generator of integers below a bound. */
function seeded(seed: number): (bound: number) => number {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

/** A note of unique and blank lines, and two sets of random changes to it. */
function scenario(seed: number, isDisjoint: boolean) {
  const random = seeded(Math.imul(seed, 2_654_435_761));
  const base = Array.from({ length: 1 + random(20) }, (_, n) =>
    random(5) === 0 ? "" : `- [ ] item ${n} of the base`,
  );
  const owners = base.map(() => random(2));
  const [ours = [], theirs = []] = [0, 1].map((side) =>
    base.flatMap((line, n) => {
      const added = random(5) === 0 ? [...(random(2) ? [""] : []), `${side} added ${n}`] : [];
      const mayChange = line !== "" && (!isDisjoint || owners[n] === side);
      const changes = [[line.replace("[ ]", "[x]")], [`${line}, edited by ${side}`], []];
      return [...((mayChange && changes[random(7)]) || [line]), ...added];
    }),
  );
  return { base, ours, theirs };
}

const SEEDS = Array.from({ length: 2_000 }, (_, seed) => seed);
const mergeAll = (base: string[], ours: string[], theirs: string[]) =>
  mergeLines(base.join("\n"), ours.join("\n"), theirs.join("\n")).text.split("\n");
const written = (lines: string[]) => lines.filter(Boolean);

describe("random edits", () => {
  it("should lose no line, restore none and keep the order of each side", () => {
    for (const seed of SEEDS) {
      const { base, ours, theirs } = scenario(seed, seed % 2 === 0);
      const isKept = (line: string) =>
        !base.includes(line) || (ours.includes(line) && theirs.includes(line));
      const expected = new Set(written([...ours, ...theirs]).filter(isKept));
      const merged = written(mergeAll(base, ours, theirs));

      expect(new Set(merged), `seed ${seed}`).toEqual(expected);
      expect(merged, `seed ${seed}`).toHaveLength(expected.size);
      for (const side of [ours, theirs]) {
        expect(
          merged.filter((line) => side.includes(line)),
          `seed ${seed}`,
        ).toEqual(written(side).filter(isKept));
      }
    }
  });

  it("should report a conflict only if both sides changed one line", () => {
    for (const seed of SEEDS) {
      const { base, ours, theirs } = scenario(seed, true);
      const { hasConflict } = mergeLines(base.join("\n"), ours.join("\n"), theirs.join("\n"));
      expect(hasConflict, `seed ${seed}`).toBe(false);
    }
  });

  it("should duplicate nothing if an edit is merged twice", () => {
    for (const seed of SEEDS) {
      const { base, ours, theirs } = scenario(seed, seed % 2 === 0);
      const once = mergeAll(base, ours, theirs);
      expect(written(mergeAll(base, ours, once)), `seed ${seed}`).toEqual(written(once));
    }
  });
});

// A note has at most 16,384 lines. With 6 times as many, a quadratic merge would time out.
it.each<[string, (n: number) => string, (lines: string[]) => string[]]>([
  ["reversed", String, (lines) => lines.reverse()],
  ["all different", String, (lines) => lines.slice(1000).map((line) => `${line}!`)],
  ["two repeated", (n) => `${n % 2}`, (lines) => lines.sort()],
  ["nested", (n) => `${(n >> 1) + (n % 2) * 2}`, (lines) => lines.flatMap((line) => [line, "-"])],
])("should merge 100,000 lines: %s", (_, lineOf, change) => {
  const base = Array.from({ length: 100_000 }, (_, n) => lineOf(n));
  const theirs = change([...base]);
  const merged = mergeAll(base, [...base, "ours"], theirs);
  expect(merged.filter((line) => line !== "ours").join()).toBe(theirs.join());
  expect(merged).toHaveLength(theirs.length + 1);
});
