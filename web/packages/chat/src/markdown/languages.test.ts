import { readFileSync } from "node:fs";
import { join } from "node:path";
import { keywordRanges, matchRank, nameComparator } from "@kodama/ui/text";
import { describe, expect, test } from "vitest";
import { parseMarkdown } from "./parser";
import { tokenize } from "./tokenize";
import type { Range } from "./tree";
import { findMentions } from "./usernames";

interface Samples {
  readonly language: string;
  readonly names?: readonly [string, string][];
  readonly mentions?: readonly [string, string][];
  readonly keywords?: readonly [string, string, boolean][];
  readonly links?: readonly string[];
  readonly emphasis?: readonly string[];
  readonly sorted?: readonly string[];
}

const SAMPLES: readonly Samples[] = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../../../../docs/wire/languages.json"), "utf8"),
);

/** Checks that `find` returns the ranges that the sample has in brackets. */
function expectRanges(sample: string, find: (text: string) => readonly Range[]): void {
  const plain = sample.replace(/[[\]]/g, "");
  const marked = find(plain).reduceRight(
    (text, { from, to }) => `${text.slice(0, from)}[${text.slice(from, to)}]${text.slice(to)}`,
    plain,
  );
  expect(marked).toBe(sample);
}

describe.each(SAMPLES)("$language", (samples) => {
  const { language, names = [], mentions = [], links = [], emphasis = [], sorted = [] } = samples;

  test.each(names)("%s finds the name %s", (query, name) => {
    expect(matchRank(name, query)).toBeDefined();
  });

  test.each(mentions)("finds the mentions of %s in %s", (username, sample) => {
    expectRanges(sample, (text) => findMentions(text, [{ userId: "1", username }]));
  });

  test.each(samples.keywords ?? [])("the keyword %s in %s: %s", (keyword, text, matches) => {
    expect(keywordRanges(text, [keyword]).length > 0).toBe(matches);
  });

  test.each(links)("finds the links in %s", (sample) => expectRanges(sample, tokenize));

  test.each(emphasis)("renders the emphasis in %s", (text) => {
    expect(JSON.stringify(parseMarkdown(text).blocks)).not.toMatch(/[*~]/);
  });

  test("sorts names", () => {
    expect(sorted.toReversed().sort(nameComparator(language))).toEqual(sorted);
  });
});
